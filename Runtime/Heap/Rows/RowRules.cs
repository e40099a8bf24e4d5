namespace MemTrace;

/// <summary>Decides, for one pass, whether an object stays in the region that has reached it, or else when and where it is walked.</summary>
/// <remarks>It is asked only about objects that are not <see cref="RowType.IsPlain"/>. Not thread-safe.</remarks>
internal sealed class RowRules(Survey survey, TurnQueue turns)
{
    private readonly RegionTable _regions = survey.Regions;

    /// <summary>The copies that the entry caches of this pass have, and that are not reported.</summary>
    public long UnreportedCopies { get; private set; }

    public ContainerServices Services { get; } = new();

    /// <summary>Whether the object stays unmarked, because this reference is not the best one to it. It may then wait for a late turn.</summary>
    public bool TryDecline(object value, TypeFacts type, Site site)
    {
        Services.NoteReference(value, type, site);
        if (Postpone(type, site) is { } later)
        {
            turns.Add(value, later, isMarked: false);
            return true;
        }

        bool isEvictionCallback = type.Role == ObjectRole.Delegate && site.Region.Kind == RegionKind.EntryCache;
        return isEvictionCallback;
    }

    /// <summary>Whether an object that has just been marked has left the region, to wait for its own turn.</summary>
    public bool TryMove(object value, RowType type, Site site)
    {
        bool isEntryCachePart = type.Facts.Role is ObjectRole.EntryCache or ObjectRole.PayloadTable or ObjectRole.Copy;
        if (isEntryCachePart && !survey.EntersEntryCaches)
        {
            // A copy has only what its cache has dropped, also if no root has that cache.
            if (value is CachedEntries copy)
                survey.EntryCacheParts.Add(copy.Ledger);
            survey.EntryCacheParts.Add(value);
            return true;
        }

        Placement? later = Place(value, type, site);
        Services.NoteRow(value, type.Facts, later?.Region ?? site.Region);
        if (later is not { } place)
            return false;

        if (place.Turn == Turn.Containers)
            survey.FirstContainer ??= value;
        if (turns.HasBegun)
            RememberIfFirst(value, type.Facts, site, place);
        turns.Add(value, place, isMarked: true);
        return true;
    }

    /// <summary>The region of a double's own objects. A double inside another is a part of that one.</summary>
    public Region RegionOfDouble(string name, Region above) =>
        above.Kind == RegionKind.Double ? above : _regions.Named(name, RegionKind.Double);

    public bool IsDouble(TypeFacts type) => survey.HasDoubles && type.DoubleName is not null;

    private Placement? Postpone(TypeFacts type, Site site)
    {
        // A container has the program's collections beside its own tables. A field of the program gets them first.
        if (type.Role == ObjectRole.Storage && site.Region.Kind is RegionKind.Container or RegionKind.Services)
        {
            bool isItsTurn = turns.Current == Turn.Rest && site.Region.Kind == RegionKind.Services;
            return isItsTurn ? null : new(Turn.Rest, RegionOfService(type, site.Region));
        }

        if (!TestDoubles.IsTestAsClosure(type, site.Parent) || site.Region.Kind == RegionKind.Double)
            return null;

        survey.NoteDouble();
        return survey.HasDoubles
            ? new(Turn.Doubles, RegionOfDouble(HolderNames.OfClass(type.Type), site.Region))
            : null;
    }

    private Placement? Place(object value, RowType type, Site site)
    {
        // The task of a method that has returned has only its result.
        if (type.Facts.Role is ObjectRole.Await or ObjectRole.Waiters && value is Task { IsCompleted: true })
            return null;
        if (IsDouble(type.Facts))
            return new(Turn.Holders, site.Region);

        // An earlier pass has judged the first holders, and it saw the references to them.
        if (type.Facts.Holder is not null && !(turns.HasBegun && IsDataOfDouble(type.Facts, site)))
        {
            if (
                type.IsLongLived
                && type.TryAddHolder(site.Region.Field is { IsCollection: true } ? site.Region.Owner : null)
            )
                return new(Turn.Holders, site.Region);
            if (type.IsShard)
                return new(Turn.Caches, site.Region);
        }

        bool lacksAField =
            site.Region is { Kind: RegionKind.Services or RegionKind.Container } or { Name: null, Parent: null };
        if (type.Facts.CaptureName is { } name && lacksAField && type.TryAddHolder(collectionOwner: null))
            return new(Turn.Fields, _regions.Add(new(name, site.Region, RegionKind.Program) { Owner = type }));

        return PlaceByRole(value, type.Facts, site.Region);
    }

    // What a fake stores or a mock returns may be the only object of its class, and is data all the same. A service that only a
    // double reaches has a collection, or the double can call it: through a delegate, or an interface of the program.
    private static bool IsDataOfDouble(TypeFacts type, Site site)
    {
        if (site.Region.Kind != RegionKind.Double)
            return false;

        bool mayBeCalled = site.IsInCallback || (type.Holder!.HasOwnInterface && !site.IsElement);
        return !type.IsOfProgram || !(type.Holder!.Shape.HasCollection || mayBeCalled);
    }

    private Placement? PlaceByRole(object value, TypeFacts type, Region region)
    {
        switch (type.Role)
        {
            case ObjectRole.Await:
                return new(Turn.Awaits, _regions.Named(type.AwaitName!));
            case ObjectRole.Waiters:
                return new(region.Kind == RegionKind.Double ? Turn.Doubles : Turn.Rest, region);
            case ObjectRole.Pool:
                return new(Turn.Rest, _regions.PartOf(region, RegionKind.Pool));
            case ObjectRole.Container
                when region.Kind is not (RegionKind.Container or RegionKind.EntryCache or RegionKind.Pool):
                return new(Turn.Containers, _regions.PartOf(region, RegionKind.Container));
            case ObjectRole.Storage when type.IsService && region is { Kind: RegionKind.Program, IsBehindField: false }:
                return new(region.Turn, _regions.BehindField(region, type));
            case ObjectRole.Service when region.Kind is RegionKind.Program:
                return new(Turn.Services, _regions.BehindField(region, type));
            case ObjectRole.Service when region.Kind is RegionKind.Container or RegionKind.Double:
                return new(Turn.Services, RegionOfService(type, region));
            case ObjectRole.EntryCache:
                UnreportedCopies += ((CopyLedger)value).UnreportedCopies;
                return new(Turn.EntryCaches, _regions.Named(HolderNames.EntryCaches, RegionKind.EntryCache));
            case ObjectRole.Copy:
                return new(Turn.Copies, _regions.Named(HolderNames.Copies, RegionKind.EntryCache));
            case ObjectRole.PayloadTable:
                return new(Turn.PayloadTables, _regions.Named(HolderNames.EntryCaches, RegionKind.EntryCache));
            default:
                return null;
        }
    }

    // What a container has may name a row. What that has in turn is a part of it.
    private Region RegionOfService(TypeFacts type, Region above) =>
        _regions.PartOf(above, RegionKind.Services, above.Kind == RegionKind.Container ? type.ServiceName : null);

    private void RememberIfFirst(object value, TypeFacts type, Site site, Placement place)
    {
        bool isHolder = place.Turn is Turn.Holders or Turn.Caches or Turn.Awaits && !IsDouble(type);
        if (isHolder && type.Holder is { IsCache: true })
            survey.AddFirstHolder(value, site.Region, isLate: turns.Latest > Turn.Caches);
        else if (isHolder && turns.Latest == Turn.Doubles)
            survey.AddFirstHolder(value, site.Region, isLate: true);
    }
}

/// <summary>Where a pass has found a reference.</summary>
/// <param name="Region">The region that is being walked.</param>
/// <param name="Parent">The type of the object that has the reference. Null at the start of a region.</param>
internal readonly record struct Site(Region Region, TypeFacts? Parent)
{
    /// <summary>Whether the reference is in an array, or in a node of a library's collection.</summary>
    public bool IsElement => Parent is { IsArray: true } or { Role: ObjectRole.Storage };

    /// <summary>Whether it is the target of a delegate, or a lambda of the program has captured it.</summary>
    public bool IsInCallback =>
        Parent is { Role: ObjectRole.Delegate }
        || (Parent is { IsOfProgram: true } && HolderNames.IsGenerated(Parent.Type));
}
