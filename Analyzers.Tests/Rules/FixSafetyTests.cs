namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A fix keeps bytes counted until their last use, or it changes nothing and says why.</summary>
[LongTest]
public sealed class FixSafetyTests
{
    [Theory]
    [InlineData(
        """
            var frame = _items.Dequeue();
            for (int attempt = 0; attempt < 2; attempt++)
            {
                peer.Write(frame, 0, frame.Length);
                await Task.Yield();
            }
            """
    )]
    [InlineData(
        """
            var batch = _items.ToArray();
            _items.Clear();
            foreach (var frame in batch)
            {
                peer.Write(frame, 0, frame.Length);
                await Task.Yield();
            }
            """
    )]
    public async Task LoopThatWaitsAfterTheUse_KeepsTheElementCounted(string send) =>
        await AssertCountedDuringWritesAsync(
            await UncountedAsync($"public async Task Send(Stream peer)\n{{\n{send}\n}}")
        );

    [Theory]
    [InlineData(
        """
            List<byte[]> batch = [];
            while (_items.TryDequeue(out var frame))
                batch.Add(frame);
            try
            {
                foreach (var frame in batch)
                    await peer.WriteAsync(frame, 0, frame.Length);
            }
            finally
            {
                trace.Subtract(batch.Sum(frame => 2 * frame.Length));
            }
            """
    )]
    [InlineData(
        """
            var frame = _items.Dequeue();
            await peer.WriteAsync(frame, 0, frame.Length);
            """
    )]
    [InlineData(
        """
            var frame = _items.Dequeue();
            peer.Write(frame, 0, frame.Length);
            if (isLast)
                return;
            trace.Subtract(frame.Length);
            """
    )]
    public async Task CorrectedSubtraction_FollowsTheLastUse(string send) =>
        await AssertCountedDuringWritesAsync(
            await CountedAsync($"public async Task Send(Stream peer, bool isLast)\n{{\n{send}\n}}")
        );

    [Fact]
    public async Task FixOfOneFinding_RepairsTheWholeCounter()
    {
        FixWorkspace workspace = await CountedAsync(
            "public void Clear() => _items.Clear();\npublic void Skip() => _items.Dequeue();"
        );

        await workspace.ApplyAsync(Assert.Single(await workspace.ActionsAsync((await workspace.FindingsAsync())[0])));

        Assert.Empty((await OwnCacheRun.OfAsync(workspace)).Miscounts);
    }

    [Fact]
    public async Task DoubtAboutTheCopiesOfAMember_DoesNotPreventTheFixOfACounter()
    {
        FixWorkspace workspace = await CountedAsync(
            """
            public void Skip(Blobs cache, int index)
            {
                _items.Dequeue();
                if (index > 1 && index < 0)
                    cache.Copy("key");
            }
            """
        );

        await workspace.FormatAllAsync();

        Assert.Equal("MT5001", Assert.Single(await workspace.FindingsAsync()).Id);
        Assert.Empty((await OwnCacheRun.OfAsync(workspace)).Miscounts);
    }

    [Fact]
    public async Task CounterWithAFindingThatHasNoFix_StaysAsItIs()
    {
        FixWorkspace workspace = await CountedAsync(
            """
            public void Clear() => _items.Clear();

            public void Skip()
            {
                var frame = _items.Dequeue();
            #if ACCOUNTING
                trace.Subtract(frame.Length);
            #endif
            }
            """
        );

        Assert.Collection(
            await FixRefusals.OfAsync(workspace, "MT2008"),
            cause => Assert.StartsWith("the same counter has a finding without a safe fix", cause),
            cause => Assert.StartsWith("an inactive '#if' branch uses 'trace'", cause)
        );
    }

    [Theory]
    [InlineData("\n#if SMALL\npublic void Shed() => _items.Clear();\n#endif", "an inactive '#if' branch uses '_items'")]
    [InlineData("public void Share(Action<Queue<byte[]>> use) => use(_items);", "'use(_items)' may change")]
    public async Task ChangeThatIsOutOfSight_IsTheCauseOfTheRefusal(string member, string cause) =>
        Assert.StartsWith(cause, Assert.Single(await FixRefusals.OfAsync(await UncountedAsync(member), "MT1010")));

    [Fact]
    public async Task ElementsThatMoveIntoAComputedTotal_GetNoSecondCount()
    {
        FixWorkspace workspace = await UncountedAsync(
            """
            private readonly List<byte[]> _sent = [];

            [CountsMemory]
            public long SentBytes => _sent.Sum(frame => frame.Length);

            public void Send() => _sent.Add(_items.Dequeue());
            """
        );

        Assert.StartsWith(
            "'_sent' is measured by a sum",
            Assert.Single(await FixRefusals.OfAsync(workspace, "MT1010"))
        );
    }

    [Fact]
    public async Task BufferThatAnElementGetsLater_IsTheCauseOfTheRefusal()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            """
            public class C(Blobs cache, MemoryTrace trace)
            {
                private readonly Queue<Parcel> _items = [];

                public void Add(string key) => _items.Enqueue(new Parcel(cache.Get(key).ToArray()));

                public void Encode() => _items.Peek().Encoded = new byte[100];

                private sealed record Parcel(byte[] Body)
                {
                    public byte[]? Encoded { get; set; }
                }
            }
            """,
            OwnCacheRun.Library,
        ]);

        Assert.Contains(
            "another buffer after it was measured",
            Assert.Single(await FixRefusals.OfAsync(workspace, "MT1010"))
        );
    }

    [Fact]
    public async Task SecondCopyThatBecomesUndecided_IsCountedToo()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            """
            public static class C
            {
                [LendsMemory(GrowingOnly = true)]
                public static byte[] Get() => new byte[100];

                public static async Task Send(MemoryTrace trace, Stream peer)
                {
                    var plain = Get().ToArray();
                    var packed = plain.ToArray();
                    await peer.WriteAsync(plain);
                    await peer.WriteAsync(packed);
                }
            }
            """,
        ]);
        await workspace.FormatAllAsync();
        var trace = new MemoryTrace("test");

        await (Task)(await workspace.LoadAsync()).GetType("C")!.GetMethod("Send")!.Invoke(null, [trace, Stream.Null])!;

        Assert.Equal((200, 0), (trace.PeakBytes, trace.TotalBytes));
    }

    [Fact]
    public async Task WrongSubtractionThatCannotBeCorrected_GetsNoSecondOne()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            """
            public class C
            {
                private readonly Dictionary<long, byte[]> _items = new();

                [CountsMemory]
                private long _bytes;

                public void Add(long id, byte[] frame)
                {
                    if (_items.TryAdd(id, frame))
                        _bytes += frame.Length;
                }

                public void Clear()
                {
                    _bytes -= _items.Values.Sum(frame => (long)frame.Length);
                    _items.Clear();
                }

                public void Flush(Stream peer)
                {
                    var batch = _items.Values.ToList();
                    _items.Clear();
                    try
                    {
                        foreach (var frame in batch)
                            peer.Write(frame);
                    }
                    finally
                    {
                        _bytes -= batch.Count;
                    }
                }
            }
            """,
        ]);

        Assert.Contains("may subtract the same element", Assert.Single(await FixRefusals.OfAsync(workspace, "MT2008")));
    }

    [Theory]
    [InlineData("_gauge.Raise(frame);", "", "the fix cannot tell how to write an update of '_gauge'")]
    [InlineData(
        "_bytes += frame.Length;",
        "_bytes -= old.Length; _bytes -= old.Length;",
        "no single new or corrected update"
    )]
    public async Task CounterWithoutAnEdit_GivesItsCause(string add, string subtract, string cause)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public class C
            {
                private readonly Dictionary<int, byte[]> _items = [];
                private readonly Gauge _gauge = new();
                [CountsMemory] private long _bytes = 0;

                public long Bytes => _bytes;
                public void Put(int id, byte[] frame)
                {
                    if (_items.TryGetValue(id, out var old)) { {{subtract}} }
                    {{add}}
                    _items[id] = frame;
                }

                public void Drop(int id) { if (_items.Remove(id, out var frame)) {{add.Replace(
                    "Raise",
                    "Lower"
                ).Replace('+', '-')}} }
            }

            internal sealed class Gauge
            {
                [CountsMemory] private long _total;

                public void Raise(byte[] frame) => _total += frame.Length;
                public void Lower(byte[] frame) => _total -= frame.Length;
            }
            """,
        ]);

        Assert.StartsWith(cause, Assert.Single(await FixRefusals.OfAsync(workspace, "MT2008")));
    }

    private static async Task AssertCountedDuringWritesAsync(FixWorkspace workspace)
    {
        await workspace.FormatAllAsync();

        TestContext.Current.TestOutputHelper!.WriteLine(await workspace.TextAsync());
        OwnCacheRun run = await OwnCacheRun.OfAsync(workspace);
        Assert.Empty(run.Miscounts);
        Assert.Equal(0, run.UncountedWrites);
    }

    private static Task<FixWorkspace> UncountedAsync(string members) =>
        QueueWithAsync(
            "public void Add(Blobs cache, string key) => _items.Enqueue(cache.Get(key).ToArray());\n" + members
        );

    private static Task<FixWorkspace> CountedAsync(string members) =>
        QueueWithAsync(
            $$"""
            public void Add(byte[] frame)
            {
                trace.Add(frame.Length);
                _items.Enqueue(frame);
            }

            public void Drop() => trace.Subtract(_items.Dequeue().Length);

            {{members}}
            """
        );

    private static Task<FixWorkspace> QueueWithAsync(string members) =>
        FixWorkspace.CreateAsync([
            $$"""
            public class C(MemoryTrace trace)
            {
                private readonly Queue<byte[]> _items = [];

                public long Held => _items.Sum(item => item.Length);

                {{members.ReplaceLineEndings("\n    ")}}
            }
            """,
            OwnCacheRun.Library,
        ]);
}
