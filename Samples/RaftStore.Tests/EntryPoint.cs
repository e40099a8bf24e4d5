using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace RaftStore.Tests;

/// <summary>This program is the test runner, the soak, and each node that those two start.</summary>
internal static class EntryPoint
{
    private static Task<int> Main(string[] args) =>
        args switch
        {
            [NodeSettings.Command, string settings] => TestNode.RunAsync(NodeSettings.Parse(settings)),

            // 'dotnet run' puts the runner's filter for long tests first.
            [.., "soak"] => SoakAsync(),
            _ when args.Any(argument => argument is "-automated" or "@@") => ConsoleRunner.Run(args),
            _ => TestPlatformTestFramework.RunAsync(args, SelfRegisteredExtensions.AddSelfRegisteredExtensions),
        };

    private static async Task<int> SoakAsync()
    {
        using var stop = new CancellationTokenSource();
        Console.CancelKeyPress += (_, press) =>
        {
            press.Cancel = true;
            stop.Cancel();
        };
        try
        {
            using var cluster = new LocalCluster();
            var run = new FaultRun(cluster, Console.WriteLine, stop.Token);
            await run.RunAsync(MemoryBudget.DefaultBytes, Enum.GetValues<Fault>(), TimeSpan.FromMinutes(4));
            await run.RunAsync(MemoryBudget.MinBytes, Enum.GetValues<Fault>(), TimeSpan.FromMinutes(1));
            return 0;
        }
        catch (Exception exception)
        {
            // An unhandled exception would end the process before the cluster is disposed.
            Console.Error.WriteLine(stop.IsCancellationRequested ? "Canceled." : exception);
            return 1;
        }
    }
}
