using System.Collections.Immutable;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>What a path knows about one object. There are no summary objects.</summary>
internal sealed record HeapObject
{
    public static readonly HeapObject Empty = new();

    /// <summary>What a slice or wrapper stands for.</summary>
    public static readonly Field Target = new("<target>");

    /// <summary>The exception of a task that has failed.</summary>
    public static readonly Field Failure = new("<exception>");

    /// <summary>The fields that were read or written, ordered by id.</summary>
    public ImmutableArray<(Field Field, Value Value)> Fields { get; init; } = [];

    /// <summary>The elements of a list, or the bound arguments of a delegate. Null until the elements are chosen.</summary>
    public ImmutableArray<Value>? Items { get; init; }

    /// <summary>What the other fields and the elements are when they are first read.</summary>
    public Unread Unread { get; init; }

    /// <summary>Why the fields and elements that were not read yet are unknown.</summary>
    public Doubt? Doubt { get; init; }

    /// <summary>Set if code that is not followed can use the object at any time.</summary>
    public Doubt? Escape { get; init; }

    /// <summary>It is a new owner that somebody else has become responsible for.</summary>
    public bool IsTransferred { get; init; }

    /// <summary>Where this new owner went to code that may keep or empty it.</summary>
    public Doubt? OwnerDoubt { get; init; }

    /// <summary>Set if other code has got the value. That code may subtract its size.</summary>
    public Recipient? Recipient { get; init; }

    /// <summary>It is a view that may show only a part of its <see cref="Target"/>.</summary>
    public bool IsSlice { get; init; }

    /// <summary>The values whose bytes were copied into it. An amount for those may be meant for this copy of them.</summary>
    public ImmutableArray<Symbol> Originals { get; init; } = [];

    public Behavior? Behavior { get; init; }

    /// <summary>What has happened to the bytes of a copy or entry.</summary>
    public Progress Progress { get; init; }

    public Obligation? Obligation { get; init; }

    /// <summary>It is a collection whose elements are known.</summary>
    public bool IsList => Items is not null && Behavior is null;

    /// <summary>Code that gets it may run it, advance it, or throw by awaiting it. An exception by itself is only data.</summary>
    public bool IsRunnable => Behavior is not (null or Thrown) || this[Failure] is not null;

    /// <summary>It computes its elements as it is enumerated.</summary>
    public bool IsLazy => Behavior is Iterator or CopySource { Layout.IsLazy: true };

    /// <summary>It stands for the variable behind a <c>ref</c> or <c>out</c> argument.</summary>
    public bool IsReferenceCell => Fields is [{ Field.Kind: FieldKind.Reference }];

    public Value? this[Field field]
    {
        get
        {
            foreach (var entry in Fields)
            {
                if (entry.Field.Id == field.Id)
                    return entry.Value;
            }

            return null;
        }
    }

    /// <summary>Sets a field, or forgets it if the value is null.</summary>
    public HeapObject With(Field field, Value? value)
    {
        var at = 0;
        while (at < Fields.Length && Fields[at].Field.Id < field.Id)
            at++;
        var isKnown = at < Fields.Length && Fields[at].Field.Id == field.Id;
        if (value is null)
            return isKnown ? this with { Fields = Fields.RemoveAt(at) } : this;

        // A callee writes a ref argument as it writes any variable. The cell keeps its kind and type.
        field = isKnown && IsReferenceCell ? Fields[at].Field : field;
        return this with { Fields = isKnown ? Fields.SetItem(at, (field, value)) : Fields.Insert(at, (field, value)) };
    }

    public HeapObject WithItems(ImmutableArray<Value> items) =>
        With(Field.Count, Value.Of(items.Length)) with
        {
            Items = items,
        };

    public HeapObject WithoutItems(Doubt? doubt) =>
        With(Field.Count, null) with
        {
            Items = null,
            Unread = Unread.Input,
            Doubt = doubt,
        };
}

/// <summary>Other code that has got some bytes, or their size.</summary>
/// <param name="Doubt">Why it is not known what that code does. Null if the value is stored, which transfers the subtraction.</param>
internal sealed record Recipient(Doubt? Doubt)
{
    public static readonly Recipient Storage = new(Doubt: null);
}

internal enum Unread
{
    /// <summary>Free inputs. Owned fields hold copies.</summary>
    Full,

    /// <summary>Free inputs. Other code is responsible for the owned fields.</summary>
    Input,

    /// <summary>Zero or null.</summary>
    Default,
}
