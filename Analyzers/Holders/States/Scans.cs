using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells a loop that gathers as many entries as it is asked for from one that keeps a few, such as a path in a B-tree.</summary>
internal static class Scans
{
    /// <param name="wait">The step at an <c>await</c>.</param>
    /// <param name="collection">The local object that has the bytes there. A buffer has a finding of its own.</param>
    public static bool Fill(Step wait, Node collection) =>
        wait.Scope is SourceScope { Source.ChecksLocalBuffers: true, Storage: null }
        && !collection.Shape.IsBuffer
        && RepeatsAfterInsertion(wait, collection)
        && !IsTestedInLoop(collection)
        && !MayFindNextInEntry(wait, collection);

    /// <summary>False for <c>found.Add(page); break;</c></summary>
    private static bool RepeatsAfterInsertion(Step wait, Node collection)
    {
        var (function, waiting) = (collection.Function, wait.Node.Sink!.Syntax);
        var insertion = wait
            .History.SkipWhile(step => step.Node != collection || step.Fact.Write is null)
            .TakeWhile(step => step.Fact.Write is not null)
            .Last();
        return (insertion.Edge?.Syntax ?? insertion.Call?.Syntax) is { } code
            && LocalBuffers.Repeats(function, waiting, collection)
            && function.Control.CanFollowEffect(code, waiting, without: [collection.Syntax]);
    }

    /// <summary><c>while (batch.Count &lt; 8)</c></summary>
    private static bool IsTestedInLoop(Node collection) =>
        collection.Function.Code.Definitions.Tests.Exists(test =>
            LocalBuffers.Repeats(collection.Function, test.Syntax, collection)
            && collection.Function.Code.InputsOf(test).Exists(input => input.Syntax == collection.Syntax)
        );

    /// <summary><c>page = await cache.GetAsync(page.Child);</c>, or a key that a branch of the loop chooses.</summary>
    private static bool MayFindNextInEntry(Step wait, Node collection)
    {
        var (function, code) = (collection.Function, collection.Function.Code);
        var lookup = wait.History.Select(step => step.Fact.Acquisition).Last(got => got?.Function == function)!.Syntax;
        return code.OperationOf(lookup) is { } call
            && call.ChildOperations.SelectMany(argument => code.InputsOf(argument))
                .Any(input => input.Syntax == lookup || input.Syntax == collection.Syntax || IsChosenByBranch(input));

        bool IsChosenByBranch(IOperation input) =>
            Definitions.VariableOf(input) is { } variable
            && code.Definitions.ChangesOf(variable)
                .Where(change => LocalBuffers.Repeats(function, change, collection))
                .SelectMany(change => change.Ancestors())
                .Any(outer => outer is IfStatementSyntax or SwitchStatementSyntax && !outer.Contains(lookup));
    }
}
