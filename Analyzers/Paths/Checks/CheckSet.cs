using MemTrace.Analyzers.Paths.Execution;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>The checks of one exploration. A new family of rules is a new <see cref="Check"/> in this list.</summary>
internal sealed class CheckSet
{
    public KeptCopyCheck KeptCopies { get; } = new();

    public ReportCheck Reports { get; } = new();

    public ChargeCheck Charges { get; } = new();

    public AmountCheck Amounts { get; } = new();

    public PlainCopyCheck PlainCopies { get; } = new();

    public TraceCheck Traces { get; } = new();

    public OwnerCheck Owners { get; } = new();

    public SummaryCheck Summary { get; } = new();

    public ContractCheck Contracts { get; } = new();

    /// <summary>The checks that only observe come first, because the others may exempt a copy.</summary>
    public Check[] InOrder() =>
        [
            KeptCopies,
            new QueueCheck(),
            new ForeignValueCheck(),
            new PlainNumberCheck(),
            Charges,
            new OverheadCheck(),
            new OverlappingCounts(),
            new PayloadCountCheck(),
            new BorrowCheck(),
            new ViewCheck(),
            new ResizeCheck(),
            new ReleaseCheck(),
            Reports,
            new BackgroundUseCheck(),
            Traces,
            PlainCopies,
            Amounts,
            Owners,
            Summary,
            Contracts,
        ];
}
