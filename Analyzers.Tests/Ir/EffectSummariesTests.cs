using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Ir;

public class EffectSummariesTests
{
    private readonly TestFunction _code = new(2);
    private readonly EffectSummaries _summaries = new();

    [Fact]
    public void Returning_the_length_is_only_a_use() =>
        Assert.True(_summaries.OnlyUses(_code.Build(_code.Emit(OpCode.Length, [0])), 0));

    [Fact]
    public void Returning_a_slice_is_more_than_a_use() =>
        Assert.False(_summaries.OnlyUses(_code.Build(_code.Emit(OpCode.Share, [0])), 0));

    [Fact]
    public void An_alias_from_an_earlier_iteration_counts()
    {
        var head = _code.Mark(new());
        _code.Box(Field.Value, 1);
        _code.Move(1, 0);
        _code.Jump(head);
        Assert.False(_summaries.OnlyUses(_code.Build(), 0));
    }

    [Fact]
    public void The_effects_of_a_callee_count_for_the_matching_argument()
    {
        var callee = new TestFunction(2);
        callee.Report(0);
        _code.Call(callee.Build(), 1, 0);
        var caller = _code.Build();
        Assert.True(_summaries.OnlyUses(caller, 0));
        Assert.False(_summaries.OnlyUses(caller, 1));
        Assert.True(Reports(caller));
    }

    [Fact]
    public void A_recursive_function_gets_an_answer()
    {
        Function? function = null;
        _code.Emit(OpCode.Call, [0, 1], new InlineCallee("self", () => function!));
        function = _code.Build();
        Assert.False(_summaries.OnlyUses(function, 0));
        Assert.False(Reports(function));
    }

    private static bool Reports(Function function) =>
        EffectSummaries.Contains(function, instruction => instruction.Op == OpCode.Report, _ => false);
}
