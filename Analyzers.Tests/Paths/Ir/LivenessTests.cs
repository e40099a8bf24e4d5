using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Paths.Ir;

public class LivenessTests
{
    private readonly TestFunction _code = new(2);

    [Fact]
    public void A_register_lives_from_its_write_to_its_last_read()
    {
        _code.Move(1, 0);
        var liveness = _code.Build(result: 1).Liveness;
        Assert.Equal([0], liveness.At(0));
        Assert.Equal([1], liveness.At(1));
    }

    [Fact]
    public void A_write_on_one_branch_leaves_the_old_value_live()
    {
        _code.If(0, () => _code.Move(1, 0));
        var liveness = _code.Build(result: 1).Liveness;
        Assert.Equal([0, 1], liveness.At(0));
        Assert.True(liveness.IsJoin(2));
        Assert.False(liveness.IsLoopHead(2));
    }

    [Fact]
    public void A_register_stays_live_for_the_next_iteration()
    {
        var head = _code.Mark(new());
        _code.If(0, () => _code.Jump(head));
        var liveness = _code.Build().Liveness;
        Assert.Equal([0], liveness.At(1));
        Assert.True(liveness.IsLoopHead(0));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void What_a_handler_reads_is_live_only_where_code_can_throw(bool canThrow)
    {
        _code.Try(() => _code.Emit(canThrow ? OpCode.Invoke : OpCode.Length, [0]), _ => _code.Report(1));
        Assert.Equal(canThrow, _code.Build().Liveness.IsLive(register: 1, position: 0));
    }
}
