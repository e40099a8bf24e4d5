using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Counts the copies that a local collection gathers, and subtracts them together at the end of its block.</summary>
internal static class LocalCollectionEdit
{
    public static SourceEdit? Edit(Fault fault, CopyPlace place, Account account)
    {
        var insertions =
            from use in LocalUses.All(fault).Append(fault.Value).Distinct()
            where
                use?.Parent
                    is ArgumentSyntax
                    {
                        Parent: ArgumentListSyntax { Arguments.Count: 1, Parent: InvocationExpressionSyntax }
                    }
            let call = (InvocationExpressionSyntax)use.Parent!.Parent!.Parent!
            where
                CopyScope.LocalCollectionOf(fault, call) is not null
                && fault.SymbolOf(call) is IMethodSymbol { ReturnsVoid: true }
            select call;

        // The rules show a change of a size that has [MemoryBytes].
        var mayChange = PlainSizes.Has(place.Type) && PlainSizes.CanChange(place.Type);
        if (insertions.ToList() is not [var insertion] || mayChange || place.MayBeNull)
            return null;
        var batch = CopyScope.LocalCollectionOf(fault, insertion)!;
        if (
            fault.NodeAt(batch.Locations[0])
            is not VariableDeclaratorSyntax
            {
                Initializer.Value: var first,
                Parent.Parent: LocalDeclarationStatementSyntax { Parent: BlockSyntax } declaration
            }
        )
            return null;

        // The collection holds exactly what was counted if each copy goes straight into it, and nothing else changes it.
        var holdsWhatWasCounted =
            CopyScope.From(fault, place).FirstOrDefault() == insertion.Parent
            && StoreValues.IsNewAndEmpty(fault, first)
            && Substitution.UsesOf(fault, batch).All(use => insertion.Contains(use) || StoreUses.OnlyReads(fault, use));
        if (!holdsWhatWasCounted)
            return null;
        var each = NewNames.For("counted", insertion);
        return place
            .Write([account.Add(SizeOf(place.Name))])
            .WrapInTry(
                [.. EarlyRelease.Following(declaration)],
                Block($"foreach (var {each} in {batch.Name})", account.Subtract(SizeOf(each)))
            );

        string SizeOf(string copy) => CopyUpdates.NumberOf(fault, copy, place.Type, mayBeNull: false)!;
    }
}
