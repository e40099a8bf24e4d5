using System.Globalization;
using MemTrace.Analyzers.Benchmarks;

// Usage: --quick [lines [rounds]]    ratios on all sources, generated ones of 50,000 lines unless told otherwise; the least of two rounds
//        --ratio [lines [rounds]]    ours against CA2000 alone, round by round; 200,000 lines and five rounds
//        --growth                    how our cost grows with lines, marked calls and the length of one method
//        --edit                      the time from an edit to the diagnostics of that file, beside the compiler's
//        otherwise                   BenchmarkDotNet's own options
CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
if (args is ["--quick", ..])
    return QuickRun.Run(Console.Out, Number(1, 50_000), Number(2, 2));
if (args is ["--ratio", ..])
    return RatioRun.Run(Console.Out, Number(1, 200_000), Number(2, 5));
if (args is ["--growth"])
    return GrowthRun.Run(Console.Out);
if (args is ["--edit"])
    return await EditRun.RunAsync(Console.Out);
BenchmarkDotNet.Running.BenchmarkSwitcher.FromAssembly(typeof(CompileBenchmarks).Assembly).Run(args);
return 0;

int Number(int position, int otherwise) => args.Length > position ? int.Parse(args[position], CultureInfo.InvariantCulture) : otherwise;
