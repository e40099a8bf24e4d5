using MemTrace.Analyzers.Paths.Flows;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Paths.Flows;

public class FlowTableTests
{
    private readonly TestFunction _code = new(2);
    private readonly FlowTable _flows = new(new NoProject());

    [Fact]
    public void Returning_the_length_only_borrows() =>
        Assert.True(Of(_code.Build(_code.Emit(OpCode.Length, [0])), 0).OnlyBorrows);

    [Fact]
    public void Returning_a_slice_returns_the_value() =>
        Assert.Equal(Effect.Returns, Of(_code.Build(_code.Emit(OpCode.Share, [0])), 0).Whole);

    [Fact]
    public void An_alias_from_an_earlier_iteration_counts()
    {
        var head = _code.Mark(new());
        _code.Report(1);
        _code.Move(1, 0);
        _code.Jump(head);
        Assert.Equal(Effect.Reports, Of(_code.Build(), 0).Whole);
    }

    [Fact]
    public void The_effects_of_a_callee_count_for_the_matching_argument()
    {
        var callee = new TestFunction(2);
        callee.Report(0);
        _code.Call(callee.Build(), 1, 0);
        var caller = _code.Build();
        Assert.True(Of(caller, 0).OnlyBorrows);
        Assert.Equal(Effect.Reports, Of(caller, 1).Whole);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void A_cycle_of_calls_has_the_same_flows_whichever_is_asked_first(int first, int second)
    {
        Function? function = null;
        _code.Emit(OpCode.Call, [1, 0], new InlineCallee("self", () => function!));
        _code.Report(0);
        function = _code.Build();
        Assert.Equal(Effect.Reports, Of(function, first).Whole);
        Assert.Equal(Effect.Reports, Of(function, second).Whole);
    }

    private Flow Of(Function function, int parameter) => _flows.Of(function, new FlowStart.Parameter(parameter));

    private sealed class NoProject : IFlowFacts
    {
        public bool HasReports => true;

        public bool HasLenders => true;

        public bool MayHoldCopies(Field field) => false;

        public bool MayMeasureObject(Instruction read) => false;

        public bool IsOwned(Field field) => false;

        public bool IsOwner(IrType type) => false;

        public bool FillsItself(IrType type) => false;

        public bool HandlesCopies(Callee callee) => true;

        public bool MayGive(Callee callee, FlowStart start) => true;

        public bool IsEvent(Instruction instruction) => false;

        public bool MayUse(Callee callee, int argument) => true;
    }
}
