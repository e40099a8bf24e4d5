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

    /// <summary>Whether to fill <see cref="Census"/>, in place of the rows of the result.</summary>
    public bool TakesCensus { get; init; }

    /// <inheritdoc cref="RowBuilder.TakeCensus"/>
    public IReadOnlyList<CensusEntry> Census { get; private set; } = [];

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
        var survey = new Survey(walk, TakesCensus);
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
            Holders = TakesCensus ? [] : RowBuilder.Build(survey.Regions.All, pass.Services),
            BytesBesideEntryCaches = besideEntryCaches,
            UnreportedCopies = pass.UnreportedCopies,
            SkippedObjects = walk.SkippedObjects,
            LacksStaticFields = Implied?.LacksStatics == true,
            Failure = FindFailure(survey),
        };
        Reached = new(Sought.Where(value => !walk.Mark(value)), ReferenceEqualityComparer.Instance);
        Census = TakesCensus ? RowBuilder.TakeCensus(survey.Regions.All, pass.Services) : [];
        return held;
    }

    private RowPass RunPass(Survey survey, bool mayEndEarly)
    {
        var pass = new RowPass(walk, survey, Covered, mayEndEarly);
        pass.Run(roots, Implied);
        return pass;
    }

    private string? FindFailure(Survey survey) =>
        walk.HasTooManyObjects
            ? FormattableString.Invariant($"The roots have more than {walk.Options.MaxObjects:N0} objects.")
            : roots
                .OfType<StaticRoot>()
                .Concat(Implied?.Statics ?? [])
                .Select(root => root.Failure)
                .Concat(survey.Types.All.Select(type => type.Facts.Failure))
                .FirstOrDefault(failure => failure is not null);
}
