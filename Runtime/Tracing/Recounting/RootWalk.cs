using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The policy of a recount: it walks through everything behind some roots, and finds the holder of each object.</summary>
/// <param name="walk">The search.</param>
/// <param name="roots">The results of <see cref="StaticRoot.Resolve"/>.</param>
internal sealed class RootWalk(HeapWalker walk, IReadOnlyList<object> roots)
{
    // One finds that there are doubles, and one the holders behind them.
    private const int MaxRepeatedPasses = 2;

    /// <summary>Null for a recount in a test, because parallel tests share them.</summary>
    public ImpliedRoots? Implied { get; init; }

    /// <summary>The buffers that belong to a certain count.</summary>
    public CoveredBuffers? Covered { get; init; }

    /// <summary>Distinct objects, of which <see cref="Reached"/> tells whether the roots hold them.</summary>
    public IEnumerable<object> Sought { get; init; } = [];

    public HashSet<object> Reached { get; private set; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>If it is set, the walk fills <see cref="Census"/> in place of the rows of the result.</summary>
    public CensusRequest? Request { get; init; }

    /// <summary>What the walk for a census reads after the roots.</summary>
    public ProcessRoots? Process { get; init; }

    /// <summary>Further roots, which name no row.</summary>
    public object[] LateRoots { get; init; } = [];

    public Census Census { get; private set; } = new();

    /// <returns>Null if the walk has given up.</returns>
    public HeldMemory? Run()
    {
        HeldMemory held = new(roots.Count, []) { ReadAt = DateTimeOffset.UtcNow };
        if (!RuntimeFeature.IsDynamicCodeSupported)
            return held with { Failure = Sample.NeedsDynamicCode };

        return walk.TryRun(() => held = Attempt(held)) ? held : null;
    }

    private HeldMemory Attempt(HeldMemory start)
    {
        var survey = new Survey(walk, Request);
        RowPass pass = RunPass(survey, mayEndEarly: true);
        if (pass.HasEndedEarly && walk.TryBeginPass())
            pass = RunPass(survey, mayEndEarly: false);

        long besideEntryCaches = survey.Regions.Bytes;
        survey.AllowEntryCaches();
        for (
            int count = 0;
            count < MaxRepeatedPasses && survey.IsOutdated && walk.MayGoOn && walk.TryBeginPass();
            count++
        )
            pass = RunPass(survey, mayEndEarly: false);

        HeldMemory held = start with
        {
            Holders = Request is not null ? [] : RowBuilder.Build(survey.Regions.All, pass.Services),
            BytesBesideEntryCaches = besideEntryCaches,
            UnreportedCopies = pass.UnreportedCopies,
            SkippedObjects = walk.SkippedObjects,
            LacksStaticFields = Implied?.LacksStatics == true,
            Failure = FindFailure(survey),
        };
        Reached = new(Sought.Where(value => !walk.Mark(value)), ReferenceEqualityComparer.Instance);
        if (Process is not null && walk.TryBeginPass())
            pass = RunThroughProcess(survey);
        if (Request is not null)
            Census = RowBuilder.TakeCensus(survey.Regions, pass.Services);
        return held;
    }

    // The roots come first, so they have the rows of a recount, whatever else the process has. What cannot be read beyond them
    // makes nothing incomplete, because it is in the rest of the heap.
    private RowPass RunThroughProcess(Survey survey)
    {
        var search = new ProcessSearch(walk, survey.Regions, Request!) { HasDoubles = survey.HasDoubles };
        RowPass pass = RunPass(survey, mayEndEarly: false, search);
        Array.ForEach(Process!.All, search.AddRoot);
        search.Run();
        return pass;
    }

    private RowPass RunPass(Survey survey, bool mayEndEarly, ProcessSearch? successor = null)
    {
        var pass = new RowPass(walk, survey, Covered, mayEndEarly) { Successor = successor };
        pass.Run(roots, LateRoots, Implied);
        return pass;
    }

    private string? FindFailure(Survey survey) =>
        walk.HasTooManyObjects
            ? FormattableString.Invariant($"The roots have more than {walk.Options.MaxObjects:N0} objects.")
        : walk.SkippedObjects > 0 ? Sample.HasSkippedObjects
        : roots
            .OfType<StaticRoot>()
            .Concat(Implied?.Statics ?? [])
            .Select(root => root.Failure)
            .Concat(survey.Types.All.Select(type => type.Facts.Failure))
            .FirstOrDefault(failure => failure is not null);
}
