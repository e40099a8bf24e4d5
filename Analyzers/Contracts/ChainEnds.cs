using System.Collections.Immutable;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// The fields that are null only while a chain is empty, <c>_tail</c> beside <c>_head</c>, told by the syntax of their type: whoever writes the head writes them too,
/// and nobody else clears them.
/// </summary>
internal static class ChainEnds
{
    public static ImmutableArray<ISymbol> Of(ISymbol head)
    {
        var writers = WritesOf(head).Select(MemberOf).Distinct().ToArray();
        return [.. head.ContainingType.Stores.Where(end => !SymbolEqualityComparer.Default.Equals(end, head) && SymbolEqualityComparer.Default.Equals(end.HeldType(), head.HeldType()) && GoesAlong(WritesOf(end)))];

        bool GoesAlong(Write[] writes) =>
            writes.Any(write => !IsCleared(write) && writers.Contains(MemberOf(write))) && writes.Where(IsCleared).All(write => writers.Contains(MemberOf(write))) &&
            writers.All(writer => writer is MethodDeclarationSyntax { Identifier.ValueText: "Dispose" or "DisposeAsync" } || writes.Any(write => MemberOf(write) == writer));
    }

    private static Write[] WritesOf(ISymbol field) => [.. Writes.Of(field.ContainingType, field.Name, CancellationToken.None).Where(write => write.Kind != WriteKind.Declared)];

    private static bool IsCleared(Write write) => write.Value is { } value && FlagWrites.IsDefault(value, null);

    private static MemberDeclarationSyntax? MemberOf(Write write) => write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>();
}
