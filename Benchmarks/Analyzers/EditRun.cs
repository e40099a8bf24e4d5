using System.Diagnostics;
using MemTrace.Analyzers.Benchmarks.Contenders;
using MemTrace.Analyzers.Benchmarks.Measuring;
using MemTrace.Analyzers.Benchmarks.Sources;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Benchmarks;

/// <summary>Measures the time from an edit to the diagnostics of the edited file, as in an editor that is warm.</summary>
internal static class EditRun
{
    private const int Edits = 21;

    // The JIT needs time, not only calls, to optimize the analyzers.
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(10);

    public static async Task<int> RunAsync(TextWriter output)
    {
        output.WriteLine(
            $"| edited file (median of {Edits} edits) | compiler, ms | inside our actions, ms | with the analyzer host, ms | findings |"
        );
        output.WriteLine("|---|---:|---:|---:|---:|");
        await MeasureAsync(output, "1,200 lines, every method takes a copy", [GeneratedSource.Dense(1_200)], file: 0);
        await MeasureAsync(
            output,
            "the same, half typed",
            [GeneratedSource.Dense(1_200), ""],
            file: 0,
            statement: "_ = missing"
        );

        // About one file in ten takes a copy. The first one does, and the second does not.
        await MeasureAsync(output, "unrelated file in 200,000 lines", GeneratedSource.Create(200_000, 100), file: 1);
        return 0;
    }

    private static async Task MeasureAsync(
        TextWriter output,
        string name,
        IReadOnlyList<string> texts,
        int file,
        string statement = "_ = "
    )
    {
        var compilation = new SourceSet(name, texts, referencesRuntime: true).Compile();
        var original = compilation.SyntaxTrees[file];
        var body = original.GetRoot().DescendantNodes().OfType<BlockSyntax>().First();
        var samples = new List<(double Compiler, double Inside, double Hosted, int Findings)>();
        await CompilerRun.Driver(compilation, Contender.Of("MemTrace")).GetAnalyzerDiagnosticsAsync();
        var running = Stopwatch.StartNew();
        for (var edit = 0; samples.Count < Edits; edit++)
        {
            var tree = original.WithChangedText(
                original.GetText().Replace(body.SpanStart + 1, 0, $"{statement}{edit};")
            );
            compilation = compilation.ReplaceSyntaxTree(compilation.SyntaxTrees[file], tree);
            var model = compilation.GetSemanticModel(tree);

            var clock = Stopwatch.StartNew();
            model.GetDiagnostics();
            var compiler = clock.Elapsed.TotalMilliseconds;

            clock.Restart();
            var result = await CompilerRun
                .Driver(compilation, Contender.Of("MemTrace"))
                .GetAnalysisResultAsync(model, filterSpan: null, CancellationToken.None);
            var hosted = clock.Elapsed.TotalMilliseconds;
            var inside = result.AnalyzerTelemetryInfo.Values.Sum(telemetry =>
                telemetry.ExecutionTime.TotalMilliseconds
            );
            if (running.Elapsed > WarmUp)
                samples.Add((compiler, inside, hosted, CompilerRun.CountOf(result.GetAllDiagnostics())));
        }

        output.WriteLine(
            $"| {name} | {Median(samples.Select(sample => sample.Compiler)):N1} | {Median(samples.Select(sample => sample.Inside)):N1} "
                + $"| {Median(samples.Select(sample => sample.Hosted)):N1} | {samples[^1].Findings} |"
        );
    }

    private static double Median(IEnumerable<double> times) => times.Order().ElementAt(Edits / 2);
}
