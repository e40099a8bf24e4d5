using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Counters;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Borrows;

/// <summary>Takes a copy in place of borrowed memory. The proposal has the key of the one that counts that copy in a second step.</summary>
internal static class MemoryCopy
{
    public static IEnumerable<FixProposal> Proposals(Fault fault)
    {
        // Code may write to the cache through any other borrow, and a copy would hide that.
        if (fault.Value is not { } borrow || fault.TypeOf(borrow) is not { MetadataName: "ReadOnlyMemory`1" } type)
            return [];
        var (title, key) = StoredCopy.AllOf(fault) switch
        {
            [{ Change: var change }] when !ComparesElements(fault, change) => (
                $"Keep a counted copy in '{change.Store.Name}'",
                StoredCount.Key
            ),
            []
                when fault.Node.FirstAncestorOrSelf<AwaitExpressionSyntax>() is not null
                    && Accounts.For(fault, type, store: null).Count > 0 => (
                "Hold a counted copy across the 'await'",
                ScopedCount.Key
            ),
            _ => default((string?, string)),
        };
        var edit = new SourceEdit(fault.Source).Replace(borrow, Expressions.AsOperand($"{borrow}") + ".ToArray()");
        return title is null ? [] : [new(title, key, [edit]) { MayTakeSeveral = true }];
    }

    /// <summary>Two borrows of the same bytes are equal, but two copies are not.</summary>
    private static bool ComparesElements(Fault fault, CollectionChange insertion) =>
        insertion
            .Store.HeldType()
            .AllInterfaces.Prepend(insertion.Store.HeldType())
            .Any(type => type.MetadataName == "ISet`1")
        || Expressions
            .UsesOf(fault, insertion.Store)
            .Select(use => use.Parent?.Parent)
            .OfType<InvocationExpressionSyntax>()
            .Where(call => !fault.Changes.Exists(change => change.Inserts && change.Node.Contains(call)))
            .SelectMany(call => call.ArgumentList.Arguments.Where(argument => argument.RefKindKeyword.RawKind == 0))
            .Any(argument =>
                SymbolEqualityComparer.Default.Equals(
                    fault.Source.Model.GetTypeInfo(argument.Expression, fault.CancellationToken).ConvertedType,
                    insertion.ValueType
                )
            );
}
