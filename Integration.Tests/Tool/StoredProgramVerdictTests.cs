using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Tests;

/// <summary>Compares the verdicts of <c>memtrace check</c> with the source and the comments of a stored program.</summary>
public sealed class StoredProgramVerdictTests
{
    /// <summary>The rules whose findings are always about a copy from some place, or about the content of an owned field.</summary>
    private static readonly string[] s_copyRules =
    [
        "MT1001",
        "MT1002",
        "MT1003",
        "MT1004",
        "MT1005",
        "MT1006",
        "MT1008",
        "MT2001",
        "MT2002",
        "MT2004",
        "MT2006",
        "MT2007",
        "MT3001",
    ];

    /// <summary>The programs with a doubt about a borrow, an owned field or a trace, whose places are all clean by themselves.</summary>
    private static readonly string[] s_withDoubtAboutNoPlace =
    [
        "Amounts/ElementsWithCopies/PeerIsRemovedWithItsWindow.Faulty",
        "Amounts/TracesBesideCollections/ElementIsQueuedAgainAndSubtracted.Faulty",
        "Borrows/Wrappers/KeptFromPublicWrapper.Faulty",
        "Borrows/Wrappers/ReadFromPublicWrapper.Correct",
        "Ownership/FieldsWithoutAttributes/WrapperWithLeaveOpen.Correct",
        "Ownership/LeaseCarriers/EmptyBatchIsDropped.Correct",
        "Ownership/Leases/InElements_BesideACountedQueue.Correct",
        "Releasing/Proof/AWorkerEmptiesTheFieldBeforeTheDisposal",
        "Releasing/Proof/FlagOfTheInnerStructSkipsItsDisposal.Correct",
    ];

    /// <summary>The programs with a fault in an amount or in the owner of an owner, whose places are all clean by themselves.</summary>
    private static readonly string[] s_withFaultAtNoPlace =
    [
        "Borrows/Callees/OtherTypeLosesItsCopyOfPayload.Correct",
        "Borrows/Callees/OtherTypeLosesItsCopyOfPayload.Faulty",
        "Calls/HelpersCheckedAlone/SendLoopWithRetries.Faulty",
        "Ownership/LeaseCarriers/BatchOfItemsSkipped.Faulty",
        "Ownership/LeasedBytes/HelpersBufferAfterAFailure.Faulty",
    ];

    [Theory]
    [MemberData(nameof(ProgramTests.Names), MemberType = typeof(ProgramTests))]
    public void EachPlace_HasOneVerdict(string name)
    {
        var program = StoredProgram.Named(name);
        var (compilation, options) = (program.Compile(), program.AnalyzerOptions);
        var coverage = ProjectCoverage.Of(compilation, options, errors: [])!;
        var tree = compilation.SyntaxTrees.Single(file => file.FilePath == program.Path);

        // The model of the analysis has bound the bodies already.
        var token = TestContext.Current.CancellationToken;
        var model = SharedAnalysis.Of(compilation, options).Project(token)!.Context(token).ModelOf(tree);
        Assert.All(TrackedUses.In(model), use => Assert.Single(coverage.Copies, place => place.Site.Span == use.Span));
        Assert.DoesNotContain(coverage.Copies, place => place is { Gap: not null, Findings: [] });
        AssertAgreesWithComments(
            program,
            coverage,
            SharedAnalysis
                .Of(compilation, options)
                .Holders(token)
                .In(_ => true, token)
                .Select(finding => FindingDiagnostic.Create(finding))
        );
    }

    /// <summary>The findings of holders belong to no place that acquires a copy.</summary>
    private static void AssertAgreesWithComments(
        StoredProgram program,
        ProjectCoverage coverage,
        IEnumerable<Diagnostic> holders
    )
    {
        var expected = ExpectedFindings
            .In(program.PaddedSource)
            .Where(comment => !SetupRules.Ids.Any(comment.StartsWith))
            .Except(holders.Select(Describe))
            .ToHashSet();
        List<JudgedPlace> places = [.. coverage.Copies, .. coverage.Counters];

        var verdicts = coverage.Copies.Select(place => VerdictOf(place, program)).ToList();
        if (expected.Count == 0)
            Assert.All(verdicts, verdict => Assert.Equal(PlaceVerdict.Clean, verdict));
        if (expected.All(comment => comment.StartsWith("MT5001", StringComparison.Ordinal)))
            Assert.DoesNotContain(PlaceVerdict.Faulty, verdicts);
        if (verdicts.Count > 0 && expected.Any(comment => s_copyRules.Any(comment.StartsWith)))
            Assert.NotEqual(s_withFaultAtNoPlace.Contains(program.Name), verdicts.Contains(PlaceVerdict.Faulty));
        if (verdicts.Count > 0 && expected.Any(comment => comment.StartsWith("MT5001", StringComparison.Ordinal)))
            Assert.Equal(
                s_withDoubtAboutNoPlace.Contains(program.Name),
                places.TrueForAll(place => VerdictOf(place, program) == PlaceVerdict.Clean)
            );
    }

    /// <summary>The verdict without the findings that the program has no comments for.</summary>
    private static PlaceVerdict VerdictOf(JudgedPlace place, StoredProgram program) =>
        (place with { Findings = [.. place.Findings.Where(finding => !program.Ignores(finding))] }).Verdict;

    private static string Describe(Diagnostic finding) =>
        $"{finding.Id} in line {finding.Location.GetLineSpan().StartLinePosition.Line + 1}";
}
