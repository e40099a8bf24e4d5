namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>A field or property. Fields with the same <see cref="Id"/> are the same field.</summary>
internal sealed class Field(string name, IrType? type = null)
{
    /// <summary>The content of a captured or <c>ref</c> variable, and the value of a pair.</summary>
    public static readonly Field Value = new("Value");

    /// <summary>The same as <see cref="Value"/>, for a captured variable that keeps its first value.</summary>
    public static readonly Field FixedValue = new(Value.Name) { Kind = FieldKind.ReadOnly };

    public static readonly Field Key = new("Key");
    public static readonly Field Result = new("Result");
    public static readonly Field Current = new("Current");

    /// <summary>The length of a list.</summary>
    public static readonly Field Count = new("<count>") { Words = "the number of elements" };

    /// <summary>The source of a borrow that a method returned.</summary>
    public static readonly Field Lent = new("<lent>") { Lends = true };

    /// <summary>Leads from a buffer to a view of its bytes, and from a library object that keeps such a view to that view.</summary>
    public static readonly Field Viewed = new("<viewed>") { Kind = FieldKind.ReadOnly };

    public string Name { get; } = name;

    /// <summary>The field in a message. Those of the engine and the models have names that the user's code does not contain.</summary>
    public string Words { get; init; } = "a part of another value";

    /// <summary>The compiler's symbol. Null for a field of a model or of the .NET libraries.</summary>
    public object? Member { get; init; }

    /// <summary>It is a part of a tuple, a plain record or a library object. Its value goes wherever the object goes.</summary>
    public bool IsTransparent => Member is null || IsInPlainRecord;

    public bool IsInPlainRecord { get; init; }

    /// <summary>It is a field of a struct, so whoever has that struct has its content.</summary>
    public bool IsInStruct { get; init; }

    /// <summary>What becomes of an owner that is stored here, if the field is not <see cref="Owned"/>.</summary>
    public Custody Custody { get; set; }

    /// <summary>It stands for an item of a list whose items are not tracked.</summary>
    public bool IsItem { get; init; }

    public bool IsCounter { get; init; }

    /// <summary>It leads from a number, or from the bytes that it measures, to the charge for that number.</summary>
    public bool IsCharge { get; init; }

    /// <summary>It is a number that its type only writes and shows to others, so it steers nothing there.</summary>
    public bool IsStatistic { get; init; }

    /// <summary>Its type has a disposal, so it is likely meant to own what it holds.</summary>
    public bool IsInDisposable { get; init; }

    /// <summary>Its value is a borrow.</summary>
    public bool Lends { get; init; }

    /// <summary>The <see cref="Id"/>s of the program's fields that its getter reads. Null if it has no getter in source.</summary>
    public Lazy<HashSet<ulong>>? Reads { get; init; }

    /// <summary>How its objects are made. Empty if it may get an object from elsewhere.</summary>
    public Lazy<List<Creation>>? Creations { get; init; }

    /// <summary>
    /// It comes from the name, so that models can name a field, and an override is the property that it overrides. A member that only
    /// has the name of one in a base class gets its own.
    /// </summary>
    public ulong Id { get; init; } = Constants.Hash(name);

    public IrType? Type { get; } = type;

    public bool IsDictionary => Type?.Element?.Has(TypeTraits.Pair) == true;

    /// <summary>The type of the elements of a collection, without their keys.</summary>
    public IrType? ValueType => IsDictionary ? Type!.Element!.Declared(Value).Type : Type?.Element;

    public FieldKind Kind { get; init; }

    /// <summary>Its possible values, if these are fewer than those of its type.</summary>
    public Interval Range { get; init; } = Interval.All;

    /// <summary>What the field holds if it is owned, by an attribute or by inference.</summary>
    public Acquisition? Owned { get; set; }

    /// <summary>The content of a <c>ref</c> or <c>out</c> argument.</summary>
    public static Field Variable(IrType? type) => new(Value.Name, type) { Kind = FieldKind.Reference };

    /// <summary>Whether it is computed from another member of its object, or from the same fields as that one.</summary>
    public bool DependsOn(Field other) =>
        Reads?.Value is { } reads && Id != other.Id && reads.Overlaps(other.Reads?.Value ?? [other.Id]);

    public override string ToString() => Name;
}

/// <summary>The exact type of a new object, and whether it is a buffer that cannot grow.</summary>
internal sealed record Creation(IrType Type, bool HasFixedSize);

internal enum FieldKind
{
    Mutable,
    ReadOnly,

    /// <summary>Its type decides the value, so it is not a free input.</summary>
    Preset,

    /// <summary>A property with a getter that is not followed.</summary>
    Computed,

    /// <summary>It can change between two reads.</summary>
    Volatile,

    /// <summary>The content of a <c>ref</c> or <c>out</c> argument.</summary>
    Reference,
}

internal enum Custody
{
    /// <summary>It is not known. Other code may take the owner out.</summary>
    Unknown,

    /// <summary>The project releases the content of the field.</summary>
    Released,

    /// <summary>Nothing releases it, and no other project could.</summary>
    Lost,
}
