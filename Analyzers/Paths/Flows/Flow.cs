using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Flows;

/// <summary>Where a value may go in a function and its callees. For a parameter, this is its inferred contract.</summary>
internal sealed class Flow
{
    public static readonly Flow None = new();

    private bool? _hasOnlyRented;

    /// <summary>What happens to the value, or to a collection, task or view that stands for it.</summary>
    public Effect Whole { get; set; }

    /// <summary>What happens to its entries, its sizes and the copies in its fields.</summary>
    public Effect Parts { get; set; }

    /// <summary>Whether its length is reported or released. That alone does not show that it is a copy, or who owns it.</summary>
    public Effect Length { get; set; }

    /// <summary>The portions that may be reported.</summary>
    public Portion Reported { get; set; }

    /// <summary>The fields that it is stored in, as <see cref="Field.Member"/>.</summary>
    public HashSet<object> Fields { get; } = [];

    /// <summary>The fields that get one of its parts, or an object that only refers to it.</summary>
    public HashSet<object> FieldsOfParts { get; } = [];

    /// <summary>The parameters through which the caller can reach it afterwards, and how they are related to it.</summary>
    public Dictionary<int, Relation> Holders { get; } = [];

    /// <summary>The owned fields of the value that may get a new copy.</summary>
    public HashSet<Field> Refilled { get; } = [];

    /// <summary>It may be the content of an owned field, and not a new copy.</summary>
    public bool TakesContent { get; set; }

    /// <summary>The functions in which something happens to it.</summary>
    public HashSet<Function> Functions { get; } = [];

    /// <summary>How many instructions there are to run to see these effects.</summary>
    public int Weight =>
        Functions.Where(function => function.Kind != FunctionKind.Synthetic).Sum(function => function.Code.Length);

    /// <summary>Whether all copies in these functions are rented buffers. Ask only once the flow is solved.</summary>
    public bool HasOnlyRented =>
        _hasOnlyRented ??=
            Sources.All(source => source.IsRented) && Code.All(instruction => instruction.Op != OpCode.Report);

    /// <summary>The calls and the owned fields from which these functions get copies.</summary>
    public IEnumerable<Acquisition> Sources =>
        Code.Select(step => step.Data.Value as Acquisition ?? (step.Data.Value as Field)?.Owned).OfType<Acquisition>();

    /// <summary>Nothing happens to it that the caller would have to know.</summary>
    public bool OnlyBorrows => !Has(~Effect.Borrows);

    /// <summary>Something happens to the copies in its fields.</summary>
    public bool AffectsContent =>
        (Whole & (Effect.Changes | Effect.Disposes | Effect.Empties | Effect.CallsOverride)) != 0
        || ((Parts | Length) & ~Effect.Borrows) != 0;

    /// <summary>Whether an owner that holds a copy may be in another state afterwards. One that is refilled is as full as it was.</summary>
    public bool ChangesFullOwner
    {
        get
        {
            var isPassedOnOrEmptied = (Whole & ~(Effect.Borrows | Effect.Changes | Effect.Fills)) != 0;
            var touchesContent =
                (Whole & Effect.Changes) != 0 || ((Parts | Length) & ~(Effect.Borrows | Effect.Measures)) != 0;
            return isPassedOnOrEmptied || (touchesContent && (Whole & Effect.Fills) == 0);
        }
    }

    /// <summary>It grows whenever the flow does.</summary>
    public long Extent =>
        (long)Whole
        + (long)Parts
        + (long)Length
        + (long)Reported
        + Refilled.Count
        + Functions.Count
        + Fields.Count
        + FieldsOfParts.Count
        + Holders.Values.Sum(relation => (int)relation);

    private IEnumerable<Instruction> Code => Functions.SelectMany(function => function.Code);

    /// <summary>Whether any of the effects happens to the value or to a part.</summary>
    public bool Has(Effect effects) => ((Whole | Parts | Length) & effects) != 0;
}

/// <summary>What the value of a register has to do with the value that is followed.</summary>
[Flags]
internal enum Relation
{
    None = 0,

    /// <summary>It is that value, or stands for it.</summary>
    Whole = 1,

    /// <summary>It was read from that value, or refers to it without owning it.</summary>
    Part = 2,

    /// <summary>It is a length, or a member that may give one. That matters only if it is reported or released.</summary>
    Length = 4,
}
