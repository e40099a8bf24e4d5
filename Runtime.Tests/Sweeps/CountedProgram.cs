namespace MemTrace.Tests.Sweeps;

/// <summary>A seeded tree of steps. Each counts some bytes around its outside call and its inner steps.</summary>
internal sealed class CountedProgram
{
    private readonly List<Step> _steps = [];
    private readonly Step[] _top;
    private readonly Step? _faulty;
    private readonly Exit _wrongExit;
    private readonly int _wrongReleases;
    private readonly MemoryTrace? _shared;

    /// <param name="seed">The twins of one seed differ only in the releases of one step, on one way out of it.</param>
    /// <param name="isFaulty">Which twin it is.</param>
    /// <param name="shared">Half of the programs count below this node. The others make a trace in each run.</param>
    public CountedProgram(int seed, bool isFaulty, MemoryTrace shared)
    {
        var random = new Random(seed);
        _shared = random.Next(2) == 0 ? shared.Child($"{seed}") : null;
        _top = [Generate(random, depth: 0), Generate(random, depth: 1)];
        Step chosen = _steps[random.Next(_steps.Count)];
        _faulty = isFaulty ? chosen : null;
        _wrongExit = (Exit)random.Next(1, 4);

        // A second Dispose of a reservation is allowed.
        _wrongReleases = chosen.Count != Count.Reservation && random.Next(2) == 0 ? 2 : 0;
    }

    private enum Count
    {
        Add,
        Gauge,
        Reservation,
        Copy,
        Array,
        Memory,
    }

    private enum Exit
    {
        Success,
        Failure,
        Timeout,
        Cancellation,
    }

    public string FaultyNode => $"/{_faulty!.Name}'";

    public override string ToString() => $"{_wrongReleases} releases after a {_wrongExit} in {_faulty}";

    public async Task RunAsync(FaultRun run)
    {
        MemoryTrace trace = _shared ?? new MemoryTrace("own");
        foreach (Step step in _top)
            await RunAsync(step, trace, run);
    }

    private static Action Take(Count count, MemoryTrace node, int bytes)
    {
        switch (count)
        {
            case Count.Add:
                node.Add(bytes);
                return () => node.Subtract(bytes);
            case Count.Gauge:
                long[] used = [0];
                node.Gauge(used, static self => self[0]);
                used[0] += bytes;
                return () => used[0] -= bytes;
            case Count.Reservation:
                return node.ForceReserve(bytes).Dispose;
            case Count.Copy:
                var cache = new EntryCache(node);
                cache.Append([new LogEntry(1, term: 1, type: 0, new byte[bytes])]);
                return cache.CopyRange(1, 2).Dispose;
            case Count.Array:
                var pool = new TracedArrayPool<byte>(node);
                byte[] array = pool.Rent(bytes);
                return () => pool.Return(array);
            default:
                return new TracedMemoryPool<byte>(node).Rent(bytes).Dispose;
        }
    }

    private static Task CallAsync(Step step, FaultRun run)
    {
        if (step.IsAsync)
            return run.Wrap(Stream.Null).FlushAsync(run.Token);

        run.Wrap<Action<CancellationToken>>(_ => { })(run.Token);
        return Task.CompletedTask;
    }

    private Step Generate(Random random, int depth)
    {
        // All steps call from the same places, and only the first eight calls of each have faults.
        int width = depth < 2 ? random.Next(3 - depth) : 0;
        Step[] inner = [.. Enumerable.Range(0, width).Select(_ => Generate(random, depth + 1))];
        var step = new Step($"step{_steps.Count}", (Count)random.Next(6), random.Next(1, 5000), inner)
        {
            Attempts = random.Next(1, 4),
            IsAsync = random.Next(3) > 0,
            Swallows = random.Next(3) == 0,
        };
        _steps.Add(step);
        return step;
    }

    private async Task RunAsync(Step step, MemoryTrace trace, FaultRun run)
    {
        Action release = Take(step.Count, trace.Child(step.Name), step.Bytes);
        Exit exit = Exit.Success;
        try
        {
            await RetryAsync(step, run);
            foreach (Step inner in step.Inner)
                await RunAsync(inner, trace, run);
        }
        catch (Exception error)
        {
            Exit ofCancellation = run.Token.IsCancellationRequested ? Exit.Cancellation : Exit.Timeout;
            exit = error is OperationCanceledException ? ofCancellation : Exit.Failure;
            if (!step.Swallows)
                throw;
        }
        finally
        {
            for (int left = step == _faulty && exit == _wrongExit ? _wrongReleases : 1; left > 0; left--)
                release();
        }
    }

    private static async Task RetryAsync(Step step, FaultRun run)
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                await CallAsync(step, run);
                return;
            }
            catch (IOException) when (attempt < step.Attempts) { }
        }
    }

    private sealed record Step(string Name, Count Count, int Bytes, Step[] Inner)
    {
        public int Attempts { get; init; }

        public bool IsAsync { get; init; }

        public bool Swallows { get; init; }
    }
}
