using System.Collections.Immutable;

namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>Which registers may still be read at each instruction, and where paths meet.</summary>
internal sealed class Liveness
{
    private readonly Rows<int> _live;
    private readonly Rows<int> _predecessors;
    private readonly ImmutableArray<Instruction> _code;
    private bool[]? _reachable;

    public Liveness(ImmutableArray<Instruction> code, Registers registers)
    {
        _code = code;
        _predecessors = FindPredecessors();
        _live = FindLive(registers);
    }

    /// <summary>The registers that are live before an instruction, in ascending order.</summary>
    public ReadOnlySpan<int> At(int position) => _live[position];

    public bool IsLive(int register, int position) => _live[position].IndexOf(register) >= 0;

    public ReadOnlySpan<int> Predecessors(int position) => _predecessors[position];

    /// <summary>False for code that no jump leads to, such as the end of a method after <c>while (true)</c>.</summary>
    public bool HasWayIn(int position) => (_reachable ??= FindReachable())[position];

    public bool IsLoopHead(int position) => _predecessors[position] is [.., var last] && last >= position;

    public bool IsJoin(int position) => _predecessors[position].Length > (position == 0 ? 0 : 1);

    private Rows<int> FindPredecessors()
    {
        var edges = new List<(int To, int From)>(_code.Length);
        for (var position = 0; position < _code.Length; position++)
        {
            var instruction = _code[position];
            if (instruction.FallsThrough)
                edges.Add((position + 1, position));
            if (instruction.Target is { } target)
                edges.Add((target.Position, position));
            if (instruction is { CanThrow: true, Region.Handler: { } handler })
                edges.Add((handler.Position, position));
        }

        return new(edges);
    }

    /// <summary>Walks back from each read of a register to its writes.</summary>
    private Rows<int> FindLive(Registers registers)
    {
        var live = new List<(int Position, int Register)>(4 * _code.Length);
        var (pending, lastWalk) = (new Stack<int>(), new int?[_code.Length]);
        for (var register = 0; register < registers.ReadLimit; register++)
        {
            foreach (var (read, _) in registers.Readers(register))
                pending.Push(read);
            while (pending.Count > 0)
            {
                var position = pending.Pop();
                if (lastWalk[position] == register)
                    continue;
                lastWalk[position] = register;
                live.Add((position, register));
                foreach (var previous in _predecessors[position])
                {
                    if (_code[previous].Result != register)
                        pending.Push(previous);
                }
            }
        }

        return new(live);
    }

    private bool[] FindReachable()
    {
        var reachable = new bool[_code.Length];
        reachable[0] = true;
        for (var position = 1; position < reachable.Length; position++)
        {
            foreach (var previous in _predecessors[position])
                reachable[position] |=
                    (previous >= position || reachable[previous]) && !IsExitOfEndlessLoop(previous, position);
        }

        return reachable;
    }

    private bool IsExitOfEndlessLoop(int from, int to) =>
        to != from + 1
        && _code[from] is { Op: OpCode.Branch, Region.IsLoopCondition: true, Args: [var condition] }
        && _code[from - 1] is { Op: OpCode.Const, Data: 1.0 } always
        && always.Result == condition;
}
