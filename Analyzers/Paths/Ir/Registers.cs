using System.Collections.Immutable;

namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>The instructions that write and read each register of a function.</summary>
internal sealed class Registers
{
    private readonly ImmutableArray<Instruction> _code;
    private readonly Rows<int> _writers;
    private readonly Rows<(int Position, int Argument)> _readers;

    public Registers(ImmutableArray<Instruction> code)
    {
        var (writes, reads) = (new List<(int, int)>(code.Length), new List<(int, (int, int))>(code.Length));
        for (var position = 0; position < code.Length; position++)
        {
            var (result, args) = (code[position].Result, code[position].Args);
            if (result >= 0)
                writes.Add((result, position));
            for (var argument = 0; argument < args.Length; argument++)
                reads.Add((args[argument], (position, argument)));
        }

        (_code, _writers, _readers) = (code, new(writes), new(reads));
    }

    /// <summary>No instruction reads this register or a higher one.</summary>
    public int ReadLimit => _readers.Count;

    /// <summary>Positions. A parameter has none unless it is assigned.</summary>
    public ReadOnlySpan<int> Writers(int register) => _writers[register];

    public ReadOnlySpan<(int Position, int Argument)> Readers(int register) => _readers[register];

    /// <summary>Whether a register has the cell for a <c>ref</c> argument or a captured variable.</summary>
    public bool IsCell(int register) => Sources(register) is [{ Op: OpCode.New, Type: null }];

    /// <summary>Whether anything but a move reads a register, or a register that it is moved to.</summary>
    public bool IsRead(int register)
    {
        List<int> aliases = [register];
        for (var i = 0; i < aliases.Count; i++)
        {
            foreach (var (position, _) in Readers(aliases[i]))
            {
                if (_code[position].Op != OpCode.Move)
                    return true;
                if (!aliases.Contains(_code[position].Result))
                    aliases.Add(_code[position].Result);
            }
        }

        return false;
    }

    /// <summary>The instructions that compute the values of a register, through any number of moves.</summary>
    public List<Instruction> Sources(int register)
    {
        var sources = new List<Instruction>(1);
        foreach (var alias in MovedInto(register))
        {
            foreach (var position in Writers(alias))
            {
                if (!IsMove(_code[position]))
                    sources.Add(_code[position]);
            }
        }

        return sources;
    }

    /// <summary>A register, and those whose values are moved into it.</summary>
    public List<int> MovedInto(int register)
    {
        List<int> aliases = [register];
        for (var i = 0; i < aliases.Count; i++)
        {
            foreach (var position in Writers(aliases[i]))
            {
                if (IsMove(_code[position]) && !aliases.Contains(_code[position].Args[0]))
                    aliases.Add(_code[position].Args[0]);
            }
        }

        return aliases;
    }

    private static bool IsMove(Instruction instruction) => instruction.Op is OpCode.Move or OpCode.Clone;
}
