using System.Net;

namespace RaftStore;

/// <summary>
/// Clients that each write their own keys, one request at a time. A write applies only on top of the version before it, so
/// a later write cannot hide a lost one.
/// </summary>
internal sealed class ClientLoad(LocalCluster cluster)
{
    private const int Clients = 32;
    private const int Keys = 128;

    // The last acknowledged version of each key. Only the key's client writes it.
    private readonly long[] _versions = new long[Keys];

    public long Acknowledged => _versions.Sum();

    /// <summary>Writes while <paramref name="action"/> runs. The writes that are then under way stay unacknowledged.</summary>
    public async Task RunDuringAsync(Func<Task> action)
    {
        using var stop = new CancellationTokenSource();
        Task clients = Task.WhenAll(Enumerable.Range(0, Clients).Select(client => RunClientAsync(client, stop.Token)));
        try
        {
            await action();
        }
        finally
        {
            await stop.CancelAsync();
            await clients;
        }
    }

    /// <summary>Counts the acknowledged writes that any node lacks. Nodes have until the deadline to apply them.</summary>
    public async Task<long> CountLostAsync(CancellationToken token)
    {
        await cluster.CatchUpAsync(token);
        long lost = 0;
        try
        {
            await Wait.UntilAsync("all nodes answer", async () => (lost = await CountMissingAsync(token)) == 0, token);
            return 0;
        }
        catch (TimeoutException) when (lost > 0)
        {
            return lost;
        }
    }

    private async Task<long> CountMissingAsync(CancellationToken token)
    {
        long missing = 0;
        for (int key = 0; key < Keys; key++)
        {
            long[] stored = await Task.WhenAll(cluster.Nodes.Select(node => ReadIntactVersionAsync(node, key, token)));
            missing += Math.Max(0, _versions[key] - stored.Min());
        }

        return missing;
    }

    private static async Task<long> ReadIntactVersionAsync(NodeProcess node, int key, CancellationToken token)
    {
        using HttpResponseMessage response = await node.Http.GetAsync($"/keys/load-{key}", token);
        if (response.StatusCode == HttpStatusCode.NotFound)
            return 0;

        Item? item = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Item>(token);
        return item is not null && item.Value.SequenceEqual(ValueOf(key, item.Version)) ? item.Version : 0;
    }

    private async Task RunClientAsync(int client, CancellationToken stop)
    {
        for (int key = client, node = 0; !stop.IsCancellationRequested; )
        {
            long version = _versions[key] + 1;
            if (await cluster.Nodes[node].TryWriteAsync($"load-{key}", version, ValueOf(key, version), stop))
            {
                _versions[key] = version;
                key = (key + Clients) % Keys;
            }
            else
            {
                node = (node + 1) % cluster.Nodes.Count;
                await Task.Delay(100, CancellationToken.None);
            }
        }
    }

    private static byte[] ValueOf(int key, long version)
    {
        var random = new Random((int)(version * Keys + key));
        byte[] value = new byte[random.Next(1024, WriteHeader.MaxValueBytes + 1)];
        random.NextBytes(value);
        return value;
    }
}
