using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells whether a run can take a path around a count. Each branch goes both ways, unless its test may agree with another.</summary>
internal sealed class BypassProof(FlowFunction function, Chain chain)
{
    private readonly ExpressionReader _code = function.Code;

    public bool IsFeasible(List<Branch> branches)
    {
        var tests = branches
            .GroupBy(branch => branch.Test.Syntax, (_, same) => same.OrderBy(branch => branch.AvoidsCode).Last())
            .ToList();
        var pairs = (
            from choice in tests
            where choice.AvoidsCode
            from other in tests
            where other != choice
            select (choice, other)
        ).ToList();

        var mayAgree =
            pairs.Exists(pair => SourcesOf(pair.choice).Intersect(SourcesOf(pair.other)).Any())
            || tests.Exists(test => ReadsFlag(test) || (test.AvoidsCode && (ReadsState(test) || IsAboutOnePart(test))))
            || HasTestElsewhere();

        // Without a test, only an exception can lead around the count.
        return !mayAgree && tests.Exists(test => test.AvoidsCode);
    }

    /// <summary>Whether no test can tell what a call has returned, by its outputs, a flag or a field.</summary>
    public bool AreIndependentOf(SyntaxNode call, List<Branch> branches) =>
        !branches.Exists(test =>
            InputsOf(test).Exists(input => input.Syntax == call) || ReadsFlag(test) || ReadsState(test)
        );

    /// <summary>A variable that is set in several places can tell which branch was taken before.</summary>
    private bool ReadsFlag(Branch branch) =>
        InputsOf(branch)
            .Exists(input =>
                Definitions.VariableOf(input) is { } variable
                && _code.Definitions.Of(variable).Count(one => !one.IsBlank) > 1
            );

    /// <summary><c>if (!_pages.ContainsKey(id))</c>, <c>if (_isTracing)</c>: a field can tell what an earlier or a later call counts.</summary>
    private bool ReadsState(Branch branch) =>
        InputsOf(branch)
            .Exists(input =>
                input switch
                {
                    IInstanceReferenceOperation
                    or IMemberReferenceOperation { Instance: null, ConstantValue.HasValue: false } => true,
                    IParameterReferenceOperation read => !SymbolEqualityComparer.Default.Equals(
                        read.Parameter.ContainingSymbol,
                        function.Symbol
                    ),
                    _ => false,
                }
            );

    /// <summary>A loop that counts the parts of a batch skips one, or ends, when there is nothing to count.</summary>
    private bool IsAboutOnePart(Branch branch) =>
        function.Control.CanRepeat(branch.Point, without: chain.Links.Select(link => link.Syntax));

    /// <summary>Arguments and results can tie a test of this function to one of another function on the chain.</summary>
    private bool HasTestElsewhere() =>
        chain.Frames.Any(frame => frame.Function != function && frame.Function.GuardsOf(frame.Syntax) is not []);

    private IEnumerable<object> SourcesOf(Branch branch) =>
        InputsOf(branch)
            .Select(input => GivesPayload(input) ? input.Syntax : (object?)Definitions.VariableOf(input))
            .OfType<object>();

    private List<IOperation> InputsOf(Branch branch) => _code.InputsOf(branch.Test, GivesPayload);

    /// <summary>The bytes are new to the function, whatever cache and key they come from.</summary>
    private bool GivesPayload(IOperation input) =>
        chain.Start is SourceScope
        && chain.Links.Any(link =>
            link.Role is LinkRole.Start or LinkRole.Return
            && link.Syntax == input.Syntax
            && link.Step.Fact.Write is null
        );
}
