using System.Collections.Immutable;

namespace MemTrace.Analyzers.Ir;

/// <summary>A list of instructions. The arguments arrive in the first registers.</summary>
internal sealed class Function(string name, FunctionKind kind, int parameterCount, ImmutableArray<Instruction> code)
{
    public string Name { get; } = name;

    public FunctionKind Kind { get; } = kind;

    public int ParameterCount { get; } = parameterCount;

    public ImmutableArray<Instruction> Code { get; } = code;

    public bool IsAsync { get; init; }

    public bool IsIterator { get; init; }

    public Liveness Liveness => field ??= new Liveness(Code);

    public Registers Registers => field ??= new Registers(Code);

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
