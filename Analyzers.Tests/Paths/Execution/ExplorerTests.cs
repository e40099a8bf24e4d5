using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Paths.Execution;

public class ExplorerTests
{
    private readonly TestFunction _code = new();
    private readonly int _copy;

    public ExplorerTests() => _copy = _code.Acquire();

    [Fact]
    public void A_test_of_an_input_goes_both_ways()
    {
        _code.If(_code.Input(), () => _code.Report(_copy), written: new TestSite(7));
        var seen = _code.Explore();
        var loss = Assert.Single(seen.Violations);
        Assert.Equal(
            (ViolationKind.Unreported, TrailStep.False, 7),
            (loss.Kind, loss.Trail!.Step, loss.Trail.Site.Position)
        );
        Assert.Single(seen.Copies.Ends, end => end.IsClean);
        Assert.Null(seen.Start.Doubt);
    }

    [Fact]
    public void A_test_of_an_unknown_value_is_inexact()
    {
        _code.If(_code.Emit(OpCode.Unknown, [], Remedy.UseVariable.For("no model")), () => _code.Report(_copy));
        Assert.Equal("no model", _code.Explore().Start.Doubt?.Reason);
    }

    [Fact]
    public void Repeated_tests_agree()
    {
        var flag = _code.Input();
        _code.If(flag, () => _code.Report(_copy));
        _code.If(_code.Not(flag), () => _code.Report(_copy));
        AssertClean(_code.Explore());
    }

    [Fact]
    public void A_callee_can_report_again_through_a_field()
    {
        var callee = new TestFunction(1);
        callee.Report(callee.Load(0, Field.Value));
        _code.Report(_copy);
        _code.Call(callee.Build(), _code.Box(Field.Value, _copy));
        Assert.Equal(ViolationKind.ReportedTwice, Assert.Single(_code.Explore().Violations).Kind);
    }

    [Fact]
    public void An_exception_reaches_the_handler_of_the_caller()
    {
        var callee = new TestFunction();
        callee.Do(OpCode.Throw, [callee.Emit(OpCode.New, [])]);
        _code.Try(() => _code.Call(callee.Build()), _ => _code.Report(_copy));
        AssertClean(_code.Explore());
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public void A_call_throws_only_if_exceptions_are_expected(bool allExceptions, int losses)
    {
        _code.Emit(OpCode.Call, [], new OpaqueCallee("Send", CalleeKind.External));
        _code.Report(_copy);
        Assert.Equal(losses, _code.Explore(new() { AllExceptions = allExceptions }).Violations.Count);
    }

    [Fact]
    public void Independent_branches_do_not_multiply_the_paths()
    {
        for (var i = 0; i < 40; i++)
            _code.If(_code.Input(), () => _code.Const(1));
        _code.Report(_copy);
        AssertClean(_code.Explore());
    }

    [Fact]
    public void Widening_ends_a_counting_loop()
    {
        CountThenReport();
        var seen = _code.Explore();
        Assert.True(seen.Effort.Took(Shortcuts.Widened));
        AssertClean(seen);
    }

    [Fact]
    public void The_budget_ends_a_loop_that_is_not_widened()
    {
        CountThenReport();
        var seen = _code.Explore(new() { StatesPerJoin = int.MaxValue, Steps = 100 });
        Assert.True(seen.Effort.RanOutOfBudget);
        Assert.Empty(seen.Violations);
    }

    [Fact]
    public void Cancellation_stops_the_exploration() =>
        Assert.Throws<OperationCanceledException>(() => _code.Explore(new() { Cancellation = new(canceled: true) }));

    private static void AssertClean(Exploration seen)
    {
        Assert.False(seen.Effort.RanOutOfBudget);
        Assert.Empty(seen.Violations);
        Assert.Empty(seen.Copies.Abandoned);
        Assert.Contains(seen.Copies.Ends, end => end.IsClean);
    }

    private void CountThenReport()
    {
        var count = _code.Const(0);
        var head = _code.Mark(new());
        _code.Move(count, _code.Emit(OpCode.Add, [count, _code.Const(1)]));
        _code.Unless(_code.Input(), head);
        _code.Report(_copy);
    }
}
