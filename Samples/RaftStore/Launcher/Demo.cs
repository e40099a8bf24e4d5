using System.Diagnostics;

namespace RaftStore;

internal static class Demo
{
    private static readonly TimeSpan s_progressInterval = TimeSpan.FromSeconds(2);

    public static async Task<int> RunAsync(TimeSpan duration, long limitBytes, bool stay, CancellationToken token)
    {
        using var cluster = new LocalCluster();
        await cluster.StartAsync(limitBytes, token);
        NodeProcess leader = await cluster.FindLeaderAsync(token);
        foreach (NodeProcess node in cluster.Nodes)
            Console.WriteLine(
                $"{node.Name}  {new Uri(node.Http.BaseAddress!, NodeHost.PagePath)}{(node == leader ? "  (leader)" : "")}"
            );

        Console.WriteLine($"Writing for {duration.TotalSeconds} s. Open a page to watch that node's memory.");
        var load = new ClientLoad(cluster);
        await load.RunDuringAsync(() => PrintProgressAsync(cluster, load, duration, token));
        long lost = await load.CountLostAsync(token);
        Console.WriteLine($"{load.Acknowledged:N0} writes acknowledged, {lost:N0} lost.");
        Console.WriteLine(Figures.Describe(await cluster.GetStatusAsync(token)));
        leader = await cluster.FindLeaderAsync(token);
        Console.WriteLine($"\nThe leader's trace, in bytes:\n{await leader.Http.GetStringAsync("/trace", token)}");
        if (stay)
        {
            Console.WriteLine("Press Ctrl+C to stop the nodes.");
            await Task.Delay(Timeout.Infinite, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await cluster.StopAsync(CancellationToken.None);
        Console.WriteLine("All nodes have stopped, and their traces are zero.");
        return lost == 0 ? 0 : 1;
    }

    private static async Task PrintProgressAsync(
        LocalCluster cluster,
        ClientLoad load,
        TimeSpan duration,
        CancellationToken token
    )
    {
        var clock = Stopwatch.StartNew();
        for (TimeSpan due = TimeSpan.Zero; due < duration; )
        {
            (TimeSpan start, long before) = (clock.Elapsed, load.Acknowledged);
            due = due + s_progressInterval < duration ? due + s_progressInterval : duration;
            await Task.Delay(due > start ? due - start : TimeSpan.Zero, token);
            NodeStatus[] nodes = await cluster.GetStatusAsync(token);
            double rate = (load.Acknowledged - before) / (clock.Elapsed - start).TotalSeconds;
            string traces = string.Join(", ", nodes.Select(node => Figures.Size(node.TraceBytes)));
            Console.WriteLine($"{due.TotalSeconds, 4} s {rate, 7:N0} writes/s. Traces: {traces}");
        }
    }
}
