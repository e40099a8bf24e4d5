using System.Collections.Immutable;

namespace MemTrace.Analyzers.Ir;

/// <summary>The instructions that write and read each register of a function.</summary>
internal sealed class Registers
{
    private readonly ImmutableArray<Instruction> _code;
    private readonly int[]?[] _writers;
    private readonly (int Position, int Argument)[]?[] _readers;

    public Registers(ImmutableArray<Instruction> code)
    {
        var count = 1 + code.Max(instruction => instruction.Args.Aggregate(instruction.Result, Math.Max));
        (_code, _writers, _readers) = (code, new int[count][], new (int, int)[count][]);
        var (writes, reads) = (new int[count], new int[count]);
        foreach (var instruction in code)
        {
            if (instruction.Result >= 0)
                writes[instruction.Result]++;
            foreach (var register in instruction.Args)
                reads[register]++;
        }

        // Each row is filled from its end, so that the counts say where the next entry goes.
        for (var position = code.Length - 1; position >= 0; position--)
        {
            var (result, args) = (code[position].Result, code[position].Args);
            if (result >= 0)
                Prepend(ref _writers[result], ref writes[result], position);
            for (var argument = args.Length - 1; argument >= 0; argument--)
                Prepend(ref _readers[args[argument]], ref reads[args[argument]], (position, argument));
        }

        static void Prepend<T>(ref T[]? row, ref int free, T entry) => (row ??= new T[free])[--free] = entry;
    }

    /// <summary>Positions. A parameter has none unless it is assigned.</summary>
    public int[] Writers(int register) => At(_writers, register);

    public (int Position, int Argument)[] Readers(int register) => At(_readers, register);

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

    private static T[] At<T>(T[]?[] table, int register) =>
        (register >= 0 && register < table.Length ? table[register] : null) ?? [];
}
