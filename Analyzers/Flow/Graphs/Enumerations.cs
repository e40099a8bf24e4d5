using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Whether code that only borrows a lazy sequence makes its elements, told by its syntax.</summary>
internal static class Enumerations
{
    /// <summary>The method has a loop over the parameter, or collects it, as soon as it is called.</summary>
    public static bool GoThrough(IMethodSymbol method, int ordinal, CancellationToken cancellationToken) =>
        method is { IsVirtual: false, IsOverride: false, DeclaringSyntaxReferences: [var declared] } && method.Parameters.ElementAtOrDefault(ordinal) is { } sequence &&
        declared.GetSyntax(cancellationToken) is var source && !source.DescendantNodes().Any(node => node is YieldStatementSyntax) && Locals.NamesIn(source, sequence.Name).Any(IsEnumerated);

    private static bool IsEnumerated(IdentifierNameSyntax sequence) => sequence.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>() is null && sequence.Parent is
        CommonForEachStatementSyntax or SpreadElementSyntax or
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ToList" or "ToArray" or "ToListAsync" or "ToArrayAsync" or "ToDictionary" or "ToHashSet" or "ToImmutableArray" or "ToImmutableList" or "Count" or "Sum" };
}
