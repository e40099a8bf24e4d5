using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Numbers that an owner keeps beside what it owns: <c>_batches.Add(batch); _bytes += batch.TotalBytes;</c>.</summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, ISymbol?> _totals = new(SymbolEqualityComparer.Default);

    /// <summary>The bytes of what an owned field holds, where the member always is their sum.</summary>
    private Value? TotalIn(Value? instance, ISymbol member, IOperation at)
    {
        if (!Value.This.Equals(instance) || member is not { Field: { IsStatic: false } field } number || !IsNumeric(field.Type))
            return null;
        if (!_totals.TryGetValue(number, out var counted))
        {
            counted = OwnedFieldsOf(number.ContainingType).Select(Storing).FirstOrDefault(owned => !owned.IsStatic && IsTotalOf(number, owned));
            _totals.Add(number, counted);
        }

        return counted is not null && ReadMember(instance, counted, counted.HeldType(), at) is ReferenceValue held && MeasureOf(held) is { } bytes ? BytesOf(held, MemoryPortion.All, bytes, at) : null;

        ISymbol? MeasureOf(Value value) => CopiesIn(value).FirstOrDefault()?.Site.Type.GetMembers().FirstOrDefault(m => Contracts.For(m).Bytes == MemoryPortion.All);
    }

    /// <summary>Where the field gets something its bytes are added, and nothing else is.</summary>
    private bool IsTotalOf(ISymbol number, ISymbol owned)
    {
        var additions = new List<SyntaxNode>();
        foreach (var write in Writes.Of(number.ContainingType, number.Name, Context.CancellationToken).Where(write => write.Kind == WriteKind.Assigned))
        {
            if (FlagWrites.IsDefault(write.Value!, null) || write.Node.Increment is { IsUp: false })
                continue;
            if ((write.Node.Increment?.Amount ?? write.Value!).Meant is not MemberAccessExpressionSyntax size || Contracts.For(Context.Graphs.ModelOf(size.SyntaxTree).GetSymbolInfo(size, Context.CancellationToken).Symbol).Bytes != MemoryPortion.All ||
                !(MemberNames.WrittenIn(size.Expression) is { } measured && (measured == owned.Name || IsStoredBeside(write.Node, measured, owned.Name))))
            {
                return false;
            }

            additions.Add(write.Node);
        }

        return additions.Count > 0 &&
               number.ContainingType.DeclaringSyntaxReferences.SelectMany(reference => reference.GetSyntax(Context.CancellationToken).DescendantNodes()).Where(node => StoredIn(node, owned.Name) is not null)
                   .All(store => additions.Any(addition => addition.FirstAncestorOrSelf<MemberDeclarationSyntax>() == store.FirstAncestorOrSelf<MemberDeclarationSyntax>()));
    }

    private static bool IsStoredBeside(SyntaxNode write, string copy, string owned) =>
        write.FirstAncestorOrSelf<BlockSyntax>()?.DescendantNodes().Any(node => StoredIn(node, owned) is { } stored && (MemberNames.WrittenIn(stored) == copy || (stored is IdentifierNameSyntax name && MemberNames.WrittenIn(Locals.ValueOf(name)) == copy))) == true;

    /// <summary>What the code puts into the field, or into the collection there.</summary>
    private static ExpressionSyntax? StoredIn(SyntaxNode node, string owned) => node switch
    {
        AssignmentExpressionSyntax write when MemberNames.WrittenIn(write.Left) == owned && !FlagWrites.IsDefault(write.Right, null) => write.Right,
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add" or "Enqueue" or "Push" or "AddLast" or "AddFirst" } into, ArgumentList.Arguments: [.., var item] }
            when MemberNames.WrittenIn(into.Expression) == owned => item.Expression,
        _ => null,
    };
}
