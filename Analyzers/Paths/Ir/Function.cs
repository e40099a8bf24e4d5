using System.Collections.Immutable;

namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>A list of instructions. The arguments arrive in the first registers.</summary>
internal sealed class Function(string name, FunctionKind kind, int parameterCount, ImmutableArray<Instruction> code)
{
    public string Name { get; } = name;

    public FunctionKind Kind { get; } = kind;

    public int ParameterCount { get; } = parameterCount;

    public ImmutableArray<Instruction> Code { get; } = code;

    public bool IsAsync { get; init; }

    public bool IsIterator { get; init; }

    public Liveness Liveness => field ??= new Liveness(Code, Registers);

    public Registers Registers => field ??= new Registers(Code);

    public bool CanReturn => Returns.Any();

    /// <summary>Whether it returns what a field holds, and leaves that there.</summary>
    public bool OnlyReturnsField =>
        !Code.Any(instruction => instruction.Op == OpCode.Store)
        && Returns
            .SelectMany(exit => Registers.Sources(exit.Args[0]))
            .All(source => source is { Op: OpCode.Const } or { Op: OpCode.Load, Data: Field { Member: not null } })
        && Code.Any(instruction => instruction.Op == OpCode.Load);

    private IEnumerable<Instruction> Returns =>
        Code.Where((exit, position) => exit.Op == OpCode.Return && Liveness.HasWayIn(position));

    /// <summary>The constants that a register may have. Null stands for any other value.</summary>
    public IEnumerable<double?> ConstantsIn(int register) =>
        Registers.MovedInto(register).Exists(source => source < ParameterCount)
            ? [null]
            : Registers
                .Sources(register)
                .Select(source => source.Op == OpCode.Const ? source.Get<double>() : (double?)null);

    public override string ToString() => Name;
}

internal enum FunctionKind
{
    Member,

    /// <summary>A lambda or local function.</summary>
    Nested,

    /// <summary>Code that the user did not write, such as a model.</summary>
    Synthetic,
}
