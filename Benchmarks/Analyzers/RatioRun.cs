using MemTrace.Analyzers.Benchmarks.Contenders;
using MemTrace.Analyzers.Benchmarks.Measuring;
using MemTrace.Analyzers.Benchmarks.Sources;

namespace MemTrace.Analyzers.Benchmarks;

/// <summary>Ours against CA2000 alone, on the source with 100 marked calls: every round is shown, since a collection that falls into our few actions doubles their time.</summary>
internal static class RatioRun
{
    /// <param name="output">Where the table goes.</param>
    /// <param name="lines">Lines of the generated compilation.</param>
    /// <param name="rounds">How often both are measured, in turns.</param>
    public static int Run(TextWriter output, int lines, int rounds)
    {
        var (ours, theirs) = (Contender.Of("MemTrace"), Contender.Of("CA2000"));
        var warmUp = new SourceSet("Warm-up", GeneratedSource.Create(10_000, 100), referencesRuntime: true);
        new Comparison(warmUp, [ours, theirs]).Run(rounds: 2, warmUp: true);

        var source = new SourceSet("100 marked calls", GeneratedSource.Create(lines, 100), referencesRuntime: true);
        output.WriteLine("| to compile, ms | inside our actions, ms | of compile time | inside those of CA2000, ms | times ours |");
        output.WriteLine("|---:|---:|---:|---:|---:|");
        for (var round = 0; round < rounds; round++)
        {
            var compiling = CompilerRun.Measure(() => CompilerRun.Emit(source)).Processor;
            var (inOurs, inTheirs) = (CompilerRun.Inside(source, ours), CompilerRun.Inside(source, theirs));
            output.WriteLine($"| {compiling:N0} | {inOurs:N0} | {inOurs / compiling:P1} | {inTheirs:N0} | {inTheirs / inOurs:N1} |");
        }

        return 0;
    }
}
