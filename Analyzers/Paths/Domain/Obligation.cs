using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>The duties that come with one copy, and where things happened to it.</summary>
internal sealed record Obligation(Origin Origin, CopyLayout Layout)
{
    public CopyFlags Flags { get; init; }
    public PlaceFlags Places { get; init; }
    public AmountFlags Amounts { get; init; }

    /// <summary>The portion that an owned field takes over, if one still held the copy when it was last seen.</summary>
    public Portion? KeptPortion { get; init; }

    /// <summary>That field.</summary>
    public Acquisition? KeptBy { get; init; }

    /// <summary>What need not happen, because tests showed that there are no such bytes. It outlives those facts.</summary>
    public Progress Waived { get; init; }

    /// <summary>Replaced whenever the size changes.</summary>
    public Value Version { get; init; } = Value.Zero;

    /// <summary>A reported number that was probably meant for this copy, and what is wrong with it.</summary>
    public SuspectAmount? WrongAmount { get; init; }

    /// <summary>Where it was overwritten in a field or removed from a collection.</summary>
    public Site? RemovedAt { get; init; }

    /// <summary>Where it was last reported, released, transferred or stored.</summary>
    public Site? LastEvent { get; init; }

    /// <summary>A call that started work which uses the copy, and that nobody has waited for.</summary>
    public Site? LaterUse { get; init; }

    /// <summary>The path up to the acquisition.</summary>
    public Trail? Start { get; init; }

    /// <summary>Where and how a borrow from it is kept.</summary>
    public Retention? Kept { get; init; }

    /// <summary>The object that copied payload was written to, or that was made from it.</summary>
    public Symbol? Destination { get; init; }

    /// <summary>For copied payload, the name of the member that has lent the bytes. Only messages use it.</summary>
    public string? CopiedFrom { get; init; }

    /// <summary>A field that holds it and does not own it.</summary>
    public Field? StoredIn { get; init; }

    /// <summary>The store that has put it into an owned collection, and that collection. Null once it is taken out.</summary>
    public (Site Store, Field Queue)? Queued { get; init; }

    /// <summary>What it was reported to, if that is known.</summary>
    public TraceId? Trace { get; init; }

    /// <summary>A new object holds it, and has the counter that counts it. If that object is dropped, both end together.</summary>
    public bool IsBesideItsCounter { get; init; }

    /// <summary>Set while the trace does not have its current size.</summary>
    public Resize? Resize { get; init; }

    /// <summary>The last amount that was added or subtracted for a plain copy. For a charge, it is what the trace still has.</summary>
    public CountedAmount? LastAmount { get; init; }

    /// <summary>An amount that was added for a plain copy which was counted already, and that is not subtracted yet.</summary>
    public CountedAmount? ExtraAmount { get; init; }

    /// <summary>The amount that has added its size, also if that is in a callee.</summary>
    public Site? AddedAt { get; init; }

    /// <summary>Where its size was added a second time. That is right if a holder has the copy when one of the counts ends.</summary>
    public Site? SecondCount { get; init; }

    /// <summary>The constants that were added with its size, less those that were subtracted with it. Null if that is not known.</summary>
    public double? Overhead { get; init; }

    /// <summary>The first variable that has held the content of a field on this path.</summary>
    public string? Variable { get; init; }

    /// <summary>The first variable that has held a new copy on this path, and the origin that the copy had then.</summary>
    public (Origin Origin, string Name)? Local { get; init; }

    /// <summary>That variable, unless it is in a callee that has returned the copy. One call may give several copies, each to its own variable.</summary>
    public string? LocalName => Local?.Origin.Site == Origin.Site ? Local?.Name : null;

    public bool IsBorrow => Origin.Source.Loan == Loan.Borrow;
    public bool IsCharge => Origin.Source.Loan == Loan.Charge;

    public bool IsPayload => Origin.Source.Loan is Loan.Payload or Loan.Parsed;
    public bool NeedsRelease => Layout.NeedsRelease || Has(AmountFlags.NeedsNumber);

    /// <summary>The portions that a report of the copy is about. For a copy that arrives reported, any report is one too many.</summary>
    public Portion Reportable => Origin.Source.Portion == Portion.None ? Portion.All : Origin.Source.Portion;

    /// <summary>It was in an owned field before the analyzed member was called.</summary>
    public bool IsContent => Origin.Source.Kind == AcquisitionKind.Field;

    /// <summary>It was the value of such a field, and not one of several in a collection or an object.</summary>
    public bool IsSingleContent => IsContent && Origin.Source.Layout is CopyLayout;

    /// <summary>No attribute calls this object a copy. What its members allow after its disposal is their own business.</summary>
    public bool IsOnlyOwner => Layout.Disposal == Disposal.Completes && (IsContent || Origin.Source.IsNewOwner);

    /// <summary>Whether this path stored the copy, returned it or passed it to an owner. Staying in its field does not count.</summary>
    public bool IsKept =>
        Has(PlaceFlags.OutlivesCall | PlaceFlags.InExistingObject)
        || Has(CopyFlags.Transferred)
        || (KeptPortion is not null && !IsContent);

    /// <summary>Other code has the copy, and no contract makes that code release it.</summary>
    public bool IsKeptWithoutOwner => IsKept && KeptPortion is null && !Has(CopyFlags.Transferred);

    /// <summary>Where to show that it was lost.</summary>
    public Site LossSite => RemovedAt ?? Origin.Site;

    /// <summary>All sets of flags in one number, for comparisons.</summary>
    public ulong FlagsBut(PlaceFlags ignored) => (ulong)Flags | (ulong)(Places & ~ignored) << 16 | (ulong)Amounts << 32;

    public bool Has(CopyFlags flags) => (Flags & flags) != 0;

    public bool Has(PlaceFlags flags) => (Places & flags) != 0;

    public bool Has(AmountFlags flags) => (Amounts & flags) != 0;

    public Obligation With(CopyFlags flags) => this with { Flags = Flags | flags };

    public Obligation With(PlaceFlags flags) => this with { Places = Places | flags };

    public Obligation With(AmountFlags flags) => this with { Amounts = Amounts | flags };

    public Obligation Without(CopyFlags flags) => this with { Flags = Flags & ~flags };

    public Obligation Without(PlaceFlags flags) => this with { Places = Places & ~flags };

    public Obligation Without(AmountFlags flags) => this with { Amounts = Amounts & ~flags };
}

/// <summary>A reported number, and what is wrong with it.</summary>
internal sealed record SuspectAmount(Site Site, string Reason, AmountFault Fault);

internal enum AmountFault
{
    Estimate,
    OtherCopy,
    WrongSign,
}

/// <summary>Where a borrow is stored or returned, and that in words.</summary>
internal sealed record Retention(Site Site, string How)
{
    /// <summary>The site is a call of another type's code, and this is the place in that code.</summary>
    public Site? InCallee { get; init; }

    public bool IsStore { get; init; }

    /// <summary>The field that it is stored in, if that is known.</summary>
    public Field? Field { get; init; }
}

/// <summary>The call that changed the size of a reported copy, and the amount that the trace has for it.</summary>
internal sealed record Resize(Site Site, Value Charged);

/// <summary>What a trace has got for one copy. A release has a negative amount. The trace is null for a static method.</summary>
internal sealed record CountedAmount(TraceId? Trace, Value Amount)
{
    /// <inheritdoc cref="Accounting.CanBeSubtracted"/>
    public bool CanBeSubtracted { get; init; }

    /// <summary>A callee has counted it. That may have been for another buffer, into which it has put the same bytes.</summary>
    public bool IsByCallee { get; init; }

    /// <summary>It is a multiple of the size, and no other function of it.</summary>
    public bool IsLinear => Amount.Terms.All(term => term.Symbol.Source == SymbolSource.Size);
}

/// <summary>Where a copy comes from.</summary>
/// <param name="Source">The acquisition.</param>
/// <param name="Site">The acquisition as its current owner sees it. This is a call if private code returned the copy.</param>
/// <param name="Depth">The depth of the frame that has that site.</param>
internal sealed record Origin(Acquisition Source, Site Site, int Depth)
{
    /// <summary>The call into another type under which payload was copied. The check of that type knows nothing of this copy.</summary>
    public Site? ForeignCall { get; init; }
}

/// <summary>What has happened to some bytes.</summary>
[Flags]
internal enum Progress
{
    None = 0,

    /// <summary>One bit for each <see cref="Portion"/>.</summary>
    Reported = 3,

    /// <summary>Released as a number. One bit for each portion.</summary>
    Subtracted = 12,
    Released = 16,
    Counted = Reported | Subtracted,
    All = Counted | Released,
}
