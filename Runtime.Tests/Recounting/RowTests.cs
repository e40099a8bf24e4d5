using System.Threading.Channels;
using MemTrace.Tests.Watches;
using Shop;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Recounting;

/// <summary>Which row gets an object, and what that row is called.</summary>
public sealed class RowTests : WatchTest
{
    private const int Size = 1 << 20;

    private static readonly Dictionary<string, (string Row, Func<object> Create)> s_programs = new()
    {
        ["the last field"] = ("Store.Backlog", () => new Engine(Size)),
        ["no field"] = ("libraries", () => new List<byte[]> { new byte[Size] }),
        ["16 objects with a collection"] = ("Session.Unsent", () => new Lobby(16, Size)),
        ["more objects with a collection"] = ("Lobby._sessions", () => new Lobby(32, Size)),
        ["two objects without one"] = ("Catalog.Prices", () =>
            new Catalog(new[] { new Captor(new byte[Size]), new Captor([]) })
        ),
        ["a wrapper below a field"] = ("Catalog.Prices", () => new Catalog(new LockedMap<byte[]>(new byte[Size]))),
        ["a wrapper as a root"] = ("LockedMap._map", () => new LockedMap<byte[]>(new byte[Size])),
        ["a service in a wrapper"] = ("Store.Backlog", () => new Catalog(new LockedMap<Store>(new Store(Size)))),
        ["a nested class below a field"] = ("Catalog.Prices", () => new Catalog(new Nested(new byte[Size], []))),
        ["a nested class as a root"] = ("Nested.First", () => new Nested(new byte[Size], [])),
        ["the nodes of a tree"] = ("Drive.Top", () => new Drive(new Folder([new Folder([], new byte[Size])], []))),
        ["a primary constructor"] = ("Captor.captured", () => new Captor(new byte[Size])),
        ["a base class"] = ("Spool.Jobs", NewSpool),
        ["a base class of a library"] = ("Upload._buffer", () => new Upload(Size)),
        ["a delegate's target"] = ("Store.Backlog", () => new Action(new Store(Size).Touch)),
        ["a returned method"] = ("Catalog.Prices", NewFinishedTask),
    };

    private static readonly Dictionary<string, (string Row, Func<byte[], Task, object> Start)> s_awaits = new()
    {
        ["method"] = ("await in Mailer.Send", Mailer.Send),
        ["explicit implementation"] = ("await in Mailer.Send", ((ISender<byte[]>)new Mailer()).Send),
        ["pooled and generic"] = ("await in Mailer.SendPooled", (bytes, gate) =>
            Mailer.SendPooled(bytes, gate).AsTask()
        ),
        ["lambda"] = ("await in Mailer.SendInLambda", Mailer.SendInLambda),
        ["iterator"] = ("await in Mailer.Stream", (bytes, gate) =>
            Mailer.Stream(bytes, gate).GetAsyncEnumerator().MoveNextAsync().AsTask()
        ),
    };

    private static readonly Dictionary<string, Func<byte[], object>> s_caches = new()
    {
        ["InterfaceCache.Pages"] = page => new InterfaceCache([page]),
        ["CopyingCache.Pages"] = page => new CopyingCache(new(page)),
        ["LineCache.Pages"] = page => new LineCache<byte[]>([page]),
    };

    public static TheoryData<string> Programs => [.. s_programs.Keys];

    public static TheoryData<string> Awaits => [.. s_awaits.Keys];

    public static TheoryData<string> Caches => [.. s_caches.Keys];

    [Theory, MemberData(nameof(Programs))]
    public void Row_IsTheLastFieldOfALongLivedObject(string kind) =>
        AssertFirst(s_programs[kind].Row, s_programs[kind].Create());

    [Theory, MemberData(nameof(Awaits))]
    public void SuspendedMethod_IsNamedAsInTheSource(string kind)
    {
        var gate = new TaskCompletionSource();
        s_awaits[kind].Start(new byte[Size], gate.Task);

        AssertFirst(s_awaits[kind].Row, new Catalog(gate));
    }

    [Theory, MemberData(nameof(Caches))]
    public void AnnotatedCache_HasItsBytesFirst_AlsoBehindAnotherHolder(string row)
    {
        byte[] page = new byte[Size];

        AssertFirst(row, new Reader([page], new[] { s_caches[row](page) }));
    }

    [Fact]
    public void CacheWithManyShards_HasItsBytesFirst_InTheRowAboveThem()
    {
        List<byte[]> pages = [.. Enumerable.Range(0, 64).Select(_ => new byte[Size / 64])];

        AssertFirst("Reader.Source", new Reader(pages, pages.ConvertAll(page => new InterfaceCache([page]))));
    }

    [Fact]
    public void StaticCache_HasItsBytesFirst()
    {
        StaticCache.Pages.Add(new byte[Size]);

        AssertFirst("StaticCache.Pages", new Captor(StaticCache.Pages[0]), typeof(StaticCache));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public void PoolsOfTheProgram_HaveARow_AndNoBuffers(int pools)
    {
        MemoryRecount recount = Root.Recount([.. Enumerable.Range(0, pools).Select(_ => new PagePool(Size))]);

        RecountedHolder first = recount.Holders[0];
        Assert.Equal(
            (pools == 1 ? "PagePool._idle" : "libraries", pools, 0),
            (first.Name, first.Bytes / Size, first.BufferBytes)
        );
    }

    [Fact]
    public void CollectionOfAServiceProvider_IsABuffer_OnlyIfTheProgramHasItToo()
    {
        Channel<byte[]> queue = Channel.CreateUnbounded<byte[]>();
        Assert.True(queue.Writer.TryWrite(new byte[Size]));
        using var services = new System.ComponentModel.Design.ServiceContainer();
        services.AddService(typeof(Channel<byte[]>), queue);
        MemoryRecount alone = Root.Recount(services);
        Assert.Equal(
            ("Channel<Byte[]>", 1, 0),
            (alone.Holders[0].Name, alone.HeldBytes / Size, alone.Holders[0].BufferBytes)
        );

        services.AddService(typeof(Inbox), new Inbox(queue, "inbox"));

        AssertFirst("Inbox.Queue", services);
    }

    [Fact]
    public void SuspendedMethodOfALibrary_NamesNoRow()
    {
        Channel<int> queue = Channel.CreateUnbounded<int>();
        _ = queue
            .Reader.ReadAllAsync(CancellationToken.None)
            .GetAsyncEnumerator(CancellationToken.None)
            .MoveNextAsync()
            .AsTask();

        Assert.Equal("libraries", Assert.Single(Root.Recount(queue).Holders).Name);
    }

    [Fact]
    public void FieldsInStructs_KeepTheirOwnNames()
    {
        var packed = new Packed { Pair = new(new byte[200], new byte[300]), After = new byte[128] };
        packed.Before[2] = (new string('x', 500), new byte[1000]);

        Assert.Equal(
            [("Packed.Before", 2000), ("Packed.Pair", 500), ("Packed.After", 128), ("libraries", 0)],
            Root.Recount(packed).Holders.Select(holder => (holder.Name, holder.BufferBytes))
        );
    }

    [Fact]
    public void Field_ComesBeforeAWayThroughACancellationSource()
    {
        using var stopping = new CancellationTokenSource();
        Channel<byte[]> queue = Channel.CreateBounded<byte[]>(1);
        Assert.True(queue.Writer.TryWrite(new byte[Size]));
        using CancellationTokenRegistration registration = stopping.Token.Register(_ => { }, queue);

        AssertFirst("Catalog.Prices", stopping, new List<Catalog> { new(queue) });
    }

    [Theory]
    [InlineData(PayloadPolicy.Share)]
    [InlineData(PayloadPolicy.Own)]
    [InlineData(PayloadPolicy.Copy)]
    public void EntryCache_HasItsPayloadFirst_AndItsCopiesHaveWhatItHasDropped(PayloadPolicy policy)
    {
        using var cache = new EntryCache(Root, new EntryCacheOptions { PayloadPolicy = policy });
        cache.Append(Entries(1, 3, payload: Size));
        using CachedEntries copy = cache.CopyRange(1, 3);
        Root.Report(copy);
        cache.MarkPersisted(3);
        cache.CompactTo(2);

        MemoryRecount recount = Root.Recount(new Catalog(new[] { copy[1].Data }), copy);

        Assert.Equal(
            [("EntryCache", 2), ("CachedEntries", 1)],
            recount.Holders.Take(2).Select(holder => (holder.Name, holder.Bytes / Size))
        );
        recount.ThrowIfUncounted(0);
    }

    [Theory]
    [InlineData(100)]
    [InlineData(200_000)]
    public void ReferenceBack_NamesNoRow_HoweverManyObjectsThereAre(int messages)
    {
        List<Session> sessions = [.. Enumerable.Range(0, 100).Select(_ => new Session([], []))];
        List<object> workers = [.. sessions];
        workers.Add(new object[] { sessions[50], new Reader(sessions[50].Unsent, sessions[50]) });
        sessions[50].Unsent.AddRange(Enumerable.Range(0, messages).Select(_ => new byte[200]));

        Assert.Equal("Catalog.Prices", Root.Recount(new Catalog(workers)).Holders[0].Name);
    }

    [Fact]
    public void Row_HasItsThreeLargestTypes_AndTheRecountItsTime()
    {
        Dictionary<int, Session> sessions = new(107);
        for (int id = 0; id < 100; id++)
            sessions[id] = new Session([], new byte[1000]);
        DateTimeOffset before = DateTimeOffset.UtcNow;

        MemoryRecount recount = Root.Recount(new Catalog(sessions));

        Assert.Equal(
            ["100 Byte[]: 102,400 bytes", "100 List<Byte[]>: 3,200 bytes", "100 Session: 3,200 bytes"],
            recount.Holders[0].Types.Select(type => type.ToString()).Order()
        );
        Assert.Equal(
            ("Byte[]", 100, 102_400),
            (recount.Holders[0].Types[0].Name, recount.Holders[0].Types[0].Count, recount.Holders[0].Types[0].Bytes)
        );
        Assert.InRange(recount.ReadAt, before, DateTimeOffset.UtcNow);
    }

    [Theory]
    [InlineData(typeof(int[,]), "Int32[,]")]
    [InlineData(typeof(Dictionary<string, byte[][]>.KeyCollection[]), "Dictionary<String, Byte[][]>.KeyCollection[]")]
    [InlineData(typeof(List<KeyValuePair<int, Session>>), "List<KeyValuePair<Int32, Session>>")]
    [InlineData(typeof(Nested), "RowTests.Nested")]
    public void Type_IsNamedAsInTheSource_WithoutNamespaces(Type type, string name) =>
        Assert.Equal(name, HolderNames.OfType(type));

    [Fact]
    public void GeneratedTypes_AreNamedAfterTheirSource()
    {
        int captured = 0;
        Func<int> closure = () => captured++;
        Task suspended = Mailer.Send([], new TaskCompletionSource().Task);

        Assert.Equal(
            ("closure in RowTests", "await in Mailer.Send"),
            (HolderNames.OfType(closure.Target!.GetType()), HolderNames.OfType(suspended.GetType()))
        );
    }

    private static FastSpool NewSpool()
    {
        var spool = new FastSpool();
        spool.Add(new byte[Size]);
        return spool;
    }

    private static Catalog NewFinishedTask()
    {
        Task<byte[]> task = Mailer.Send(new byte[Size], Task.Delay(1));
        task.Wait();
        return new Catalog(task);
    }

    private void AssertFirst(string row, params object[] roots)
    {
        MemoryRecount recount = Root.Recount(roots);

        Assert.Equal((row, Size), (recount.Holders[0].Name, recount.Holders[0].BufferBytes));
        Assert.Equal(recount.HeldBytes, recount.Holders.Sum(holder => holder.Bytes));
    }

    private sealed record Nested(byte[] First, byte[] Second);
}
