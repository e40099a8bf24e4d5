using System.Net;
using System.Net.Sockets;

namespace RaftStore;

/// <summary>Three nodes on free loopback ports. Disposing it ends their processes and deletes their files.</summary>
internal sealed class LocalCluster : IDisposable
{
    private const int Size = 3;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("raft-store-");

    public LocalCluster()
    {
        int[] ports = FindFreePorts(2 * Size);
        Nodes = [.. Enumerable.Range(0, Size).Select(CreateNode)];

        NodeProcess CreateNode(int at)
        {
            string name = $"node-{at + 1}";
            return new(
                new NodeSettings(
                    name,
                    Path.Combine(_folder.FullName, name),
                    ports[Size + at],
                    ports[at],
                    ports[..Size],
                    LimitBytes: null
                )
            );
        }
    }

    public IReadOnlyList<NodeProcess> Nodes { get; }

    public Task StartAsync(long? limitBytes, CancellationToken token) =>
        Task.WhenAll(Nodes.Select(node => node.StartAsync(limitBytes, token)));

    public Task StopAsync(CancellationToken token) => Task.WhenAll(Nodes.Select(node => node.StopAsync(token)));

    public Task<NodeStatus[]> GetStatusAsync(CancellationToken token) =>
        Task.WhenAll(Nodes.Select(node => node.GetStatusAsync(token)));

    public async Task<NodeProcess> FindLeaderAsync(CancellationToken token)
    {
        int leader = -1;
        await Wait.UntilAsync(
            "a leader is elected",
            async () =>
            {
                leader = Array.FindIndex(await GetStatusAsync(token), status => status.IsLeader);
                return leader >= 0;
            },
            token
        );
        return Nodes[leader];
    }

    /// <summary>Waits until every node has committed what any node has committed now.</summary>
    public async Task CatchUpAsync(CancellationToken token)
    {
        long index = (await GetStatusAsync(token)).Max(status => status.CommittedIndex);
        await Wait.UntilAsync(
            $"all nodes commit entry {index}",
            async () =>
            {
                if ((await GetStatusAsync(token)).All(status => status.CommittedIndex >= index))
                    return true;

                // After a transfer has timed out, DotNext may not reach a follower before its next snapshot. Empty writes bring that about.
                NodeProcess leader = await FindLeaderAsync(token);
                await Task.WhenAll(Enumerable.Range(0, 64).Select(_ => leader.TryWriteAsync("filler", 1, [], token)));
                return false;
            },
            token
        );
    }

    public void Dispose()
    {
        foreach (NodeProcess node in Nodes)
            node.Dispose();
        _folder.Delete(recursive: true);
    }

    // Each port stays bound until all are found, so that they differ.
    private static int[] FindFreePorts(int count)
    {
        if (count == 0)
            return [];

        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return [((IPEndPoint)listener.LocalEndpoint).Port, .. FindFreePorts(count - 1)];
    }
}
