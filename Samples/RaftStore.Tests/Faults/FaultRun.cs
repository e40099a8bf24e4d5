using System.Diagnostics;

namespace RaftStore.Tests;

/// <summary>Injects faults under load. After each, it stops the load and checks the data and the memory of every node.</summary>
internal sealed class FaultRun(LocalCluster cluster, Action<string> print, CancellationToken token)
{
    private const int WritesPerFault = 200;

    private readonly ClientLoad _load = new(cluster);

    // The last status of each process that has run with the current limit.
    private readonly List<NodeStatus> _ended = [];
    private long _limitBytes;

    /// <summary>Starts the nodes on their existing files, repeats the faults for the duration, and stops the nodes.</summary>
    public async Task RunAsync(long limitBytes, Fault[] faults, TimeSpan duration = default)
    {
        _limitBytes = limitBytes;
        _ended.Clear();
        var clock = Stopwatch.StartNew();
        await cluster.StartAsync(limitBytes, token);
        for (int done = 0; done < faults.Length || clock.Elapsed < duration; done++)
        {
            Fault fault = faults[done % faults.Length];
            if (OperatingSystem.IsWindows() && fault is Fault.PauseFollower or Fault.PauseLeader)
                continue;

            await _load.RunDuringAsync(() => InjectAsync(fault));
            long lost = await _load.CountLostAsync(token);
            long[] drifts = await Task.WhenAll(cluster.Nodes.Select(DriftAsync));
            print(
                $"{clock.Elapsed:mm\\:ss} {fault, -13} {_load.Acknowledged, 8:N0} acknowledged, {lost} lost, drift {drifts.Max()} bytes"
            );
            Assert.Equal((0, 0), (lost, drifts.Max()));
            Assert.All(_ended.Concat(await cluster.GetStatusAsync(token)), status =>
                Assert.InRange(status.PeakTraceBytes, 1, limitBytes)
            );
        }

        _ended.AddRange(await cluster.GetStatusAsync(token));
        Assert.Contains(_ended, status => status.Hits > 0);
        await cluster.StopAsync(token);
        print($"Limit {Figures.Size(limitBytes)}. {Figures.Describe(_ended)} All traces are zero after shutdown.");
    }

    private async Task InjectAsync(Fault fault)
    {
        await WaitForWritesAsync(WritesPerFault);
        NodeProcess leader = await cluster.FindLeaderAsync(token);
        NodeProcess follower = cluster.Nodes.First(node => node != leader);
        await (
            fault switch
            {
                // The follower misses enough to need a snapshot.
                Fault.KillFollower => KillAsync(follower, StoreStateMachine.SnapshotInterval),
                Fault.KillLeader => KillAsync(leader, WritesPerFault),
                Fault.PauseFollower => PauseAsync(follower),
                Fault.PauseLeader => PauseAsync(leader),
                Fault.SlowAppliers => SlowAppliersAsync(),
                _ => StallApplierAsync(follower),
            }
        );
        await WaitForWritesAsync(WritesPerFault);
    }

    private async Task KillAsync(NodeProcess node, int missedWrites)
    {
        _ended.Add(await node.GetStatusAsync(token));
        node.Kill();
        await WaitForWritesAsync(missedWrites);
        await node.StartAsync(_limitBytes, token);
    }

    private async Task PauseAsync(NodeProcess node)
    {
        await node.Process.SignalAsync("STOP");
        await WaitForWritesAsync(WritesPerFault);
        await node.Process.SignalAsync("CONT");
    }

    private async Task SlowAppliersAsync()
    {
        await Task.WhenAll(cluster.Nodes.Select(node => SetApplyDelayAsync(node, 3)));
        await WaitForWritesAsync(WritesPerFault);
        await Task.WhenAll(cluster.Nodes.Select(node => SetApplyDelayAsync(node, 0)));
    }

    private async Task StallApplierAsync(NodeProcess node)
    {
        await SetApplyDelayAsync(node, int.MaxValue);
        // More is written than fits the limit, unless the stalled node is elected and so stops all writes.
        long target = _load.Acknowledged + Math.Max(WritesPerFault, _limitBytes / 4096);
        await Wait.UntilAsync(
            "the stalled node falls behind",
            async () => _load.Acknowledged >= target || (await node.GetStatusAsync(token)).IsLeader,
            token
        );
        await SetApplyDelayAsync(node, 0);
    }

    // A node is quiet when it has no reservation or copy, and two recounts in a row are the same.
    private async Task<long> DriftAsync(NodeProcess node)
    {
        Recount? last = null;
        await Wait.UntilAsync(
            $"{node.Name} releases all copies and reservations",
            async () =>
            {
                Recount? before = last;
                last = await node.Http.GetFromJsonAsync<Recount>("/recount", token);
                return last is { ReservedBytes: 0, Copies: 0, UnreportedCopies: 0 } && last == before;
            },
            token
        );
        return Math.Abs(last!.TraceBytes - last.HeapBytes);
    }

    private async Task SetApplyDelayAsync(NodeProcess node, int milliseconds)
    {
        using HttpResponseMessage response = await node.Http.PutAsync($"/apply-delay/{milliseconds}", null, token);
        response.EnsureSuccessStatusCode();
    }

    private Task WaitForWritesAsync(int count)
    {
        long target = _load.Acknowledged + count;
        return Wait.UntilAsync(
            $"{count} more writes are acknowledged",
            () => Task.FromResult(_load.Acknowledged >= target),
            token
        );
    }
}
