using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>How far one exploration goes. All limits count steps or objects, never time.</summary>
internal sealed record ExecutionOptions
{
    /// <summary>Every call may throw.</summary>
    public bool AllExceptions { get; init; }

    /// <summary>The analyzed object starts at its constructor, so nothing about its state is assumed.</summary>
    public bool IsHistory { get; init; }

    /// <summary>Collections and helpers that have nothing to do with copies are not followed. Their results are unknown.</summary>
    public bool IsCoarse { get; init; }

    /// <summary>How many states with equal obligations stay apart where paths meet.</summary>
    public int StatesPerJoin { get; init; } = 2;

    /// <summary>How many copies of one origin may exist at once.</summary>
    public int CopiesPerOrigin { get; init; } = 2;

    /// <summary>The budget, to which a few steps are added for each instruction that is entered.</summary>
    public int Steps { get; init; } = 30_000;

    /// <summary>The only source of copies to follow. Null for all of them.</summary>
    public Acquisition? Focus { get; init; }

    /// <summary>Comparisons with a limit that an earlier exploration never reached. Now a count of two reaches it.</summary>
    public Dictionary<Site, double> Limits { get; init; } = [];

    /// <summary>Whether a callee must be followed even if it gets no copy, for example because it returns one.</summary>
    public Func<Callee, bool> AffectsCaller { get; init; } = _ => false;

    /// <summary>What the analyzed class does with the byte counts of a type of copy.</summary>
    public Func<IrType, SizeUses> SizeUses { get; init; } = _ => Ir.SizeUses.None;

    public EffectSummaries Summaries { get; init; } = new();

    public CancellationToken Cancellation { get; init; }
}
