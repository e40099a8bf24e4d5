namespace RaftStore;

internal static class Demo
{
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
        await load.RunDuringAsync(() => Task.Delay(duration, token));
        long lost = await load.CountLostAsync(token);
        Console.WriteLine($"{load.Acknowledged:N0} writes acknowledged, {lost:N0} lost.");
        Console.WriteLine(Figures.Describe(await cluster.GetStatusAsync(token)));
        if (stay)
        {
            Console.WriteLine("Press Ctrl+C to stop the nodes.");
            await Task.Delay(Timeout.Infinite, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await cluster.StopAsync(CancellationToken.None);
        Console.WriteLine("All nodes have stopped, and their traces are zero.");
        return lost == 0 ? 0 : 1;
    }
}
