namespace MemTrace;

/// <summary>What one recount has found out about a class. Not thread-safe.</summary>
internal sealed class RowType(TypeFacts facts, bool isSkipped)
{
    public TypeFacts Facts { get; } = facts;

    /// <summary>Whether its objects are neither counted nor entered.</summary>
    public bool IsSkipped { get; } = isSkipped;

    /// <summary>Null unless it is a collection, and the recount takes a census.</summary>
    public SpareCapacity? Spare { get; init; }

    /// <summary>Whether a census keeps some of its objects.</summary>
    public bool IsSampled { get; init; }

    /// <summary>Whether its objects always belong to the region that reaches them first, as most do.</summary>
    public bool IsPlain { get; } = !isSkipped && facts is { Role: ObjectRole.Plain, Holder: null, DoubleName: null };

    /// <summary>True until the objects that were met show that the class is data.</summary>
    public bool IsLongLived { get; private set; } = facts.Holder is not null || facts.Role == ObjectRole.Closure;

    /// <summary>Whether it is an annotated cache that has its bytes first, also with too many objects to name a row.</summary>
    public bool IsShard { get; } =
        facts is { Role: ObjectRole.Plain, Holder: { IsCache: true, Shape.HasCollection: true } };

    /// <summary>How many of its objects this pass has taken for long-lived.</summary>
    public int Holders { get; private set; }

    /// <summary>Whether an annotated cache has reached one of its objects.</summary>
    public bool IsInCache { get; set; }

    public TypeTally? LastTally { get; set; }

    /// <summary>Counts a new object, and returns whether the class is still long-lived.</summary>
    /// <param name="collectionOwner">The class whose collection has the object, if any.</param>
    public bool TryAddHolder(RowType? collectionOwner)
    {
        bool isTreeNode = collectionOwner?.Facts.Type.IsAssignableFrom(Facts.Type) == true;
        if (isTreeNode)
            collectionOwner!.IsLongLived = false;
        IsLongLived &= !isTreeNode && Holders < (Facts.Holder?.Shape.MaxObjects ?? ClassShape.MaxWithCollection);
        Holders += IsLongLived ? 1 : 0;
        return IsLongLived;
    }

    public void BeginPass() => Holders = 0;
}
