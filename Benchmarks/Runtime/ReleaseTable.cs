using System.Diagnostics;
using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace MemTrace.Benchmarks;

/// <summary>The processor time of a recount and of a passing growth test, against those of an earlier release.</summary>
internal static class ReleaseTable
{
    /// <summary>The command with which this program starts itself, for the first test of a process.</summary>
    public const string GrowthCommand = "growth-of-a-new-process";

    private const int HostRecountsInARound = 60;

    /// <param name="release">The <c>MemTrace.dll</c> of that release.</param>
    public static void Print(string release)
    {
        string[] paths = [release, typeof(MemoryTrace).Assembly.Location];
        Console.WriteLine("| Call | The release, ms | This build, ms | This build ÷ the release |");
        Console.WriteLine("|---|---:|---:|---:|");

        TimeSpan[][][] processes = Rounds.Run(paths, TimeGrowthInANewProcess);
        PrintRow("The first growth test of a small host", Array.ConvertAll(processes, round => Column(round, 0)));
        PrintRow("Its second", Array.ConvertAll(processes, round => Column(round, 1)));

        LoadedRuntime[] runtimes = Array.ConvertAll(paths, path => new LoadedRuntime(path));
        using (WebApplication host = StartHost())
            PrintRecounts("A small host", host.Services, HostRecountsInARound, runtimes);
        foreach ((string name, (int objects, Func<int, object> create)) in GrowthTable.Heaps)
            PrintRecounts(name, create(objects), GrowthTable.CallsInARound(objects), runtimes);

        static TimeSpan[] Column(TimeSpan[][] round, int test) => Array.ConvertAll(round, times => times[test]);
    }

    /// <summary>Prints the times of two growth tests, one on each line.</summary>
    public static void PrintGrowthTimes(string path)
    {
        var runtime = new LoadedRuntime(path);
        using WebApplication host = StartHost();
        for (int test = 0; test < 2; test++)
            Console.WriteLine(Rounds.CpuTimeOf(() => runtime.PassGrowthTest(host.Services), calls: 1));
    }

    private static TimeSpan[] TimeGrowthInANewProcess(string path)
    {
        string[] arguments = ["exec", typeof(ReleaseTable).Assembly.Location, GrowthCommand, path];
        using Process child = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true }
        )!;
        string[] lines = child.StandardOutput.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        child.WaitForExit();
        return child.ExitCode == 0
            ? Array.ConvertAll(lines, line => TimeSpan.Parse(line, CultureInfo.InvariantCulture))
            : throw new InvalidOperationException($"The growth test has failed with {path}.");
    }

    private static void PrintRecounts(string heap, object root, int calls, LoadedRuntime[] runtimes)
    {
        // The first rounds compile the readers, and let the JIT optimize the walk.
        Rounds.Run(runtimes, Time);
        PrintRow($"A recount: {heap}", Rounds.Run(runtimes, Time));

        TimeSpan Time(LoadedRuntime runtime) => Rounds.CpuTimeOf(() => runtime.Recount(root), calls);
    }

    private static void PrintRow(string call, TimeSpan[][] rounds) =>
        Console.WriteLine(
            $"| {call} | {rounds.Median(round => round[0].TotalMilliseconds):N1} "
                + $"| {rounds.Median(round => round[1].TotalMilliseconds):N1} | {rounds.Ratio(round => round[1] / round[0])} |"
        );

    // It has served requests, and the JIT has had time to finish with those.
    private static WebApplication StartHost()
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddControllers();
        WebApplication host = builder.Build();
        host.Urls.Add("http://127.0.0.1:0");
        host.MapGet("/", () => 1);
        host.StartAsync().GetAwaiter().GetResult();

        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        for (int request = 0; request < 200; request++)
            client.GetStringAsync(new Uri(host.Urls.First())).GetAwaiter().GetResult();
        Thread.Sleep(TimeSpan.FromSeconds(2));
        return host;
    }
}
