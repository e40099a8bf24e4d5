using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Programs;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>In the programs, <c>// uncounted</c> and <c>// undecided</c> give the state of the holder on that line.</summary>
public sealed class HolderProgramTests
{
    private static readonly string Folder = Path.Combine(Repository.Folder, "Analyzers.Tests", "Holders", "Programs");

    internal static readonly Dictionary<string, StoredProgram> Programs = Directory
        .GetFiles(Folder)
        .Order(StringComparer.Ordinal)
        .SelectMany(path => StoredProgram.Read(path, Folder))
        .ToDictionary(program => program.Name);

    public static TheoryData<string> Names => [.. Programs.Values.Sample().Select(program => program.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Program_HasTheHoldersInItsComments(string name)
    {
        var program = Programs[name];
        var expected = (
            from line in program.PaddedSource.Split('\n').Index()
            from state in new[] { HolderState.Uncounted, HolderState.Undecided }
            where line.Item.EndsWith($"// {state}", StringComparison.OrdinalIgnoreCase)
            select (Line: line.Index, State: state)
        ).ToList();

        var open = HolderRun
            .In(HolderRun.Project("App", program.PaddedSource))
            .Where(holder => holder.State >= HolderState.Undecided);

        Assert.Equal(
            expected,
            open.Select(holder => (holder.Location.GetLineSpan().StartLinePosition.Line, holder.State))
        );
        var findings = await program.AnalyzeAsync();
        if (expected.Exists(holder => holder.State == HolderState.Uncounted))
            Assert.Contains(findings, finding =>
                finding.DefaultSeverity == Microsoft.CodeAnalysis.DiagnosticSeverity.Warning
            );
    }

    [Theory, LongTest]
    [MemberData(nameof(Names))]
    public void GrowingOnly_KeepsEachHolderThatCanGrow_AndAddsNone(string name)
    {
        var source = Programs[name].PaddedSource;
        var growing = source
            .Replace("LendsMemory]", "LendsMemory(GrowingOnly = true)]")
            .Replace("LendsMemory,", "LendsMemory(GrowingOnly = true),");
        var (exact, left) = (
            HolderRun.In(HolderRun.Project("App", source)),
            HolderRun.In(HolderRun.Project("App", growing))
        );

        Assert.Subset(
            LinesOf(left, store => store.Verdict.State >= HolderState.Undecided),
            LinesOf(exact, store => store is { CanGrow: true, Verdict.State: >= HolderState.Undecided })
        );
        Assert.Subset(
            LinesOf(exact, store => store.Verdict.State is HolderState.Uncounted or HolderState.LeftToPaths),
            LinesOf(left, store => store.Verdict.State == HolderState.Uncounted)
        );
    }

    private static HashSet<int> LinesOf(IEnumerable<Holder> holders, Func<HolderStore, bool> isWanted) =>
        [
            .. holders
                .Where(holder => holder.Stores.Any(isWanted))
                .Select(holder => holder.Location.GetLineSpan().StartLinePosition.Line),
        ];
}
