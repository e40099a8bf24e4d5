using System.Collections.Immutable;

namespace MemTrace.Analyzers.Ir;

/// <summary>The instructions that write and read each register of a function.</summary>
internal sealed class Registers(ImmutableArray<Instruction> code)
{
    /// <summary>Positions. A parameter has none unless it is assigned.</summary>
    public ILookup<int, int> Writers { get; } =
        Enumerable.Range(0, code.Length).ToLookup(position => code[position].Result);

    public ILookup<int, (int Position, int Argument)> Readers { get; } =
        code.SelectMany(
                (instruction, position) =>
                    instruction.Args.Select((register, argument) => (register, Use: (position, argument)))
            )
            .ToLookup(read => read.register, read => read.Use);

    /// <summary>Whether a register has the cell for a <c>ref</c> argument or a captured variable.</summary>
    public bool IsCell(int register) => Sources(register) is [{ Op: OpCode.New, Type: null }];

    /// <summary>Whether anything but a move reads a register, or a register that it is moved to.</summary>
    public bool IsRead(int register)
    {
        List<int> aliases = [register];
        for (var i = 0; i < aliases.Count; i++)
        {
            var readers = Readers[aliases[i]].Select(reader => code[reader.Position]).ToList();
            if (readers.Exists(reader => reader.Op != OpCode.Move))
                return true;
            aliases.AddRange(readers.Select(move => move.Result).Except(aliases).ToList());
        }

        return false;
    }

    /// <summary>The instructions that compute the values of a register, through any number of moves.</summary>
    public List<Instruction> Sources(int register) =>
        [.. MovedInto(register).SelectMany(WritersOf).Where(writer => !IsMove(writer))];

    /// <summary>A register, and those whose values are moved into it.</summary>
    public List<int> MovedInto(int register)
    {
        List<int> aliases = [register];
        for (var i = 0; i < aliases.Count; i++)
        {
            foreach (var writer in WritersOf(aliases[i]))
            {
                if (IsMove(writer) && !aliases.Contains(writer.Args[0]))
                    aliases.Add(writer.Args[0]);
            }
        }

        return aliases;
    }

    private static bool IsMove(Instruction instruction) => instruction.Op is OpCode.Move or OpCode.Clone;

    private IEnumerable<Instruction> WritersOf(int register) => Writers[register].Select(position => code[position]);
}
