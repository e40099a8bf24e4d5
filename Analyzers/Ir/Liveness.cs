using System.Collections.Immutable;

namespace MemTrace.Analyzers.Ir;

/// <summary>Which registers may still be read at each instruction, and where paths meet.</summary>
internal sealed class Liveness
{
    private readonly List<int>[] _live;
    private readonly List<int>[] _predecessors;
    private readonly ImmutableArray<Instruction> _code;
    private bool[]? _reachable;

    public Liveness(ImmutableArray<Instruction> code)
    {
        _code = code;
        _live = [.. code.Select(_ => new List<int>())];
        _predecessors = [.. code.Select(_ => new List<int>(1))];
        var reads = new List<(int Register, int Position)>();
        for (var position = 0; position < code.Length; position++)
        {
            var instruction = code[position];
            if (instruction.FallsThrough)
                _predecessors[position + 1].Add(position);
            if (instruction.Target is { } target)
                _predecessors[target.Position].Add(position);
            if (instruction is { CanThrow: true, Region.Handler: { } handler })
                _predecessors[handler.Position].Add(position);
            foreach (var register in instruction.Args)
                reads.Add((register, position));
        }

        // Registers are handled in order, so the last entry of a list tells whether the walk has been there.
        reads.Sort();
        var pending = new Stack<int>();
        foreach (var (register, read) in reads)
        {
            pending.Push(read);
            while (pending.Count > 0)
            {
                var position = pending.Pop();
                if (_live[position] is [.., var last] && last == register)
                    continue;
                _live[position].Add(register);
                foreach (var previous in _predecessors[position])
                {
                    if (code[previous].Result != register)
                        pending.Push(previous);
                }
            }
        }
    }

    /// <summary>The registers that are live before an instruction, in ascending order.</summary>
    public List<int> At(int position) => _live[position];

    public List<int> Predecessors(int position) => _predecessors[position];

    /// <summary>False for code that no jump leads to, such as the end of a method after <c>while (true)</c>.</summary>
    public bool HasWayIn(int position) => (_reachable ??= FindReachable())[position];

    public bool IsLoopHead(int position) => _predecessors[position] is [.., var last] && last >= position;

    public bool IsJoin(int position) => _predecessors[position].Count > (position == 0 ? 0 : 1);

    private bool[] FindReachable()
    {
        var reachable = new bool[_code.Length];
        for (var position = 0; position < reachable.Length; position++)
            reachable[position] =
                position == 0
                || _predecessors[position]
                    .Exists(previous =>
                        (previous >= position || reachable[previous]) && !IsExitOfEndlessLoop(previous, position)
                    );
        return reachable;
    }

    private bool IsExitOfEndlessLoop(int from, int to) =>
        to != from + 1
        && _code[from] is { Op: OpCode.Branch, Region.IsLoopCondition: true, Args: [var condition] }
        && _code[from - 1] is { Op: OpCode.Const, Data: 1.0 } always
        && always.Result == condition;
}
