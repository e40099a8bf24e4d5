using System.Collections.Immutable;

namespace MemTrace.Analyzers.Ir;

/// <summary>Which registers may still be read at each instruction, and where paths meet.</summary>
internal sealed class Liveness
{
    private readonly List<int>[] _live;
    private readonly List<int>[] _predecessors;

    public Liveness(ImmutableArray<Instruction> code)
    {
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

    public bool IsLoopHead(int position) => _predecessors[position] is [.., var last] && last >= position;

    public bool IsJoin(int position) => _predecessors[position].Count > (position == 0 ? 0 : 1);
}
