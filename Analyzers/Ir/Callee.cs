namespace MemTrace.Analyzers.Ir;

/// <summary>The target of a call. Its body is lowered only if somebody asks for it.</summary>
internal abstract class Callee(string name, CalleeKind kind)
{
    public string Name { get; } = name;

    /// <summary>The callee in a message.</summary>
    public string Words { get; init; } = $"'{name}'";

    public CalleeKind Kind { get; } = kind;

    public CalleeTraits Traits { get; init; }

    /// <summary>The property to read if the call is a getter that is not followed.</summary>
    public Field? Property { get; init; }

    public Interval ResultRange { get; init; } = Interval.All;

    public bool IsLibrary => Kind == CalleeKind.Library;

    public virtual Function? Body => null;

    public bool Has(CalleeTraits traits) => (Traits & traits) != 0;

    /// <summary>The override or implementation that runs for an object of this type.</summary>
    public virtual Callee Resolve(IrType receiver) => this;

    /// <summary>Whether it may access a field of its own type, directly or through other members.</summary>
    public virtual bool MayAccess(Field field) => true;

    public override string ToString() => Name;
}

/// <summary>A model, a lambda, or a function that lowering makes up. It is always followed.</summary>
internal sealed class InlineCallee(string name, Func<Function> body) : Callee(name, CalleeKind.Inline)
{
    private readonly Lazy<Function> _body = new(body, LazyThreadSafetyMode.PublicationOnly);

    public override Function Body => _body.Value;
}

/// <summary>Code whose body is never looked at.</summary>
internal sealed class OpaqueCallee(string name, CalleeKind kind) : Callee(name, kind);

internal enum CalleeKind
{
    Inline,

    /// <summary>It needs no attributes, so its body decides.</summary>
    Private,

    /// <summary>It only borrows what its attributes do not mention.</summary>
    Public,

    /// <summary>A member of the .NET libraries that has no model.</summary>
    Library,
}

[Flags]
internal enum CalleeTraits
{
    None = 0,

    /// <summary>It changes nothing.</summary>
    Pure = 1,
    NeverThrows = 2,
    Instance = 4,
    Constructor = 8,
    Virtual = 16,

    /// <summary>Short enough to follow for its result alone.</summary>
    Small = 32,

    /// <summary>It has attributes, and separate instructions carry their effects.</summary>
    Annotated = 64,

    /// <summary>A library member that may keep or move the values that it gets.</summary>
    Stores = 128,

    /// <summary>Equal arguments give equal results.</summary>
    Stable = 256,

    /// <summary>A disposal in another assembly. It may call an override, and whether it can throw depends on the object.</summary>
    CallsBack = 512,

    /// <summary>Its parameter types do not let it change its arguments.</summary>
    ReadsArguments = 1024,

    /// <summary>A test of its result is inexact.</summary>
    Unknown = 2048,

    /// <summary>It blocks until other work is done.</summary>
    Waits = 4096,

    /// <summary>A model of a collection or query.</summary>
    Collection = 8192,

    /// <summary>It is small, and its text has a <c>throw</c> or ends the process.</summary>
    Throws = 16384,

    /// <summary>A constructor whose object refers to the bytes that it gets.</summary>
    Wraps = 32768,
}
