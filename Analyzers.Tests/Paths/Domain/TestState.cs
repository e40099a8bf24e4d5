using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Paths.Domain;

internal static class TestState
{
    private static readonly Function ReadsTwoRegisters = Build();

    /// <summary>A state in which only the first two registers are live.</summary>
    public static State With(params Value[] registers)
    {
        var state = new State(new(ReadsTwoRegisters, null));
        foreach (var (register, value) in registers.Index())
            state.Frame.Registers[register] = value;
        return state;
    }

    public static Symbol AddCopy(this State state, int register, Progress progress = Progress.None)
    {
        var (copy, source) = (new Symbol(SymbolSource.Copy, TestFunction.Source.Layout.Type), TestFunction.Source);
        state.Heap[copy] = new()
        {
            Obligation = new(new(source, source.Site, 0), (CopyLayout)source.Layout),
            Progress = progress,
        };
        state.Copies = state.Copies.Add(copy);
        state.Frame.Registers[register] = copy;
        return copy;
    }

    public static (ulong Essence, ulong Whole) Of(this Fingerprint print, State state)
    {
        print.Read(state);
        print.Complete();
        return (print.Essence, print.Whole);
    }

    private static Function Build()
    {
        var code = new TestFunction(3);
        return code.Build(code.Emit(OpCode.Equal, [0, 1]));
    }
}
