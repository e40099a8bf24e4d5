namespace MemTrace.Tests.Heap;

/// <summary>Heaps in which many objects wait to be read at once, or each one takes a turn of its own.</summary>
internal static class LargeShapes
{
    /// <summary>Each function takes the number of links.</summary>
    public static Dictionary<string, Func<int, object>> All { get; } =
        new()
        {
            ["methods that await each other"] = count =>
                Enumerable.Range(0, count).Aggregate(new TaskCompletionSource().Task, (last, _) => AwaitAsync(last)),
            ["methods that await one task"] = Waiters,
            ["list with payloads"] = count =>
                Enumerable
                    .Range(0, count)
                    .Aggregate(new Node(), (next, _) => new Node { Left = new object[1], Right = next }),
            ["random graph"] = RandomGraph,
        };

    private static async Task AwaitAsync(Task task) => await task.ConfigureAwait(false);

    private static Task Waiters(int count)
    {
        Task gate = new TaskCompletionSource().Task;
        for (int at = 0; at < count; at++)
            _ = AwaitAsync(gate);
        return gate;
    }

    private static Node RandomGraph(int count)
    {
        var random = new Random(1);
        Node[] nodes = [.. Enumerable.Range(0, count).Select(_ => new Node())];
        foreach (Node node in nodes)
            (node.Left, node.Right) = (nodes[random.Next(count)], nodes[random.Next(count)]);
        return nodes[0];
    }

    private sealed class Node
    {
        public object? Left { get; set; }

        public object? Right { get; set; }
    }
}
