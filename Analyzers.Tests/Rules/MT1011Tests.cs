using System.Globalization;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.CodeFixes.Counting;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT1011Tests
{
    private const string Types = """
public abstract record Message;
public record Frame(byte[] Body) : Message;
public record Derived() : Frame([1]);
public record Envelope(Frame Frame);
public record Histogram(long[] Buckets);
public interface IBody { ReadOnlyMemory<byte> Bytes { get; } }
public class Frames : List<Frame>;
""";

    private const string Inbox = """
public class Inbox
{
    private readonly Queue<byte[]> _frames = [];

    public void Add(byte[] frame) => _frames.Enqueue(frame);

    public void Drop() => _frames.Dequeue();
}
""";

    [Theory]
    [InlineData("Queue<byte[]>")]
    [InlineData("IList<ReadOnlyMemory<float>>")]
    [InlineData("Dictionary<byte[], int>")]
    [InlineData("ConcurrentDictionary<string, MemoryStream>")]
    [InlineData("PriorityQueue<Frame, int>")]
    [InlineData("Channel<Derived>")]
    [InlineData("ChannelWriter<ArraySegment<byte>>")]
    [InlineData("System.Threading.Tasks.Dataflow.ActionBlock<byte[]>")]
    [InlineData("System.Collections.Immutable.ImmutableQueue<byte[]>")]
    [InlineData("Queue<byte[]>[]")]
    [InlineData("Lazy<List<byte[]>>")]
    [InlineData("List<(int, Task<byte[][]>)>")]
    [InlineData("List<IBody>")]
    [InlineData("Frames")]
    [InlineData("MemoryStream")]
    [InlineData("List<byte>")]
    [InlineData("System.Buffers.ArrayBufferWriter<byte>")]
    public Task TypeThatCanGrowAndHasBuffers_IsListed(string type) =>
        CheckAsync($"class C {{ {type} _field; }} // MT1011\n{Types}");

    [Theory]
    [InlineData("byte[]")]
    [InlineData("byte[][]")]
    [InlineData("IReadOnlyList<byte[]>")]
    [InlineData("System.Collections.ObjectModel.ReadOnlyCollection<byte[]>")]
    [InlineData("System.Collections.Frozen.FrozenSet<byte[]>")]
    [InlineData("ChannelReader<byte[]>")]
    [InlineData("List<int>")]
    [InlineData("List<string>")]
    [InlineData("List<object>")]
    [InlineData("List<Message>")]
    [InlineData("List<Envelope>")]
    [InlineData("List<Histogram>")]
    [InlineData("List<Action<byte[]>>")]
    [InlineData("List<IComparer<byte[]>>")]
    [InlineData("List<WeakReference<byte[]>>")]
    [InlineData("Func<List<byte[]>>")]
    [InlineData("Stream")]
    public Task OtherType_IsNotListed(string type) => CheckAsync($"class C {{ {type} _field; }}\n{Types}");

    [Fact]
    public Task FieldsAutomaticPropertiesAndCapturedParameters_AreThePlaces() =>
        CheckAsync(
            """
record Batch(List<byte[]> Items); // MT1011
class C(
    Queue<byte[]> captured, // MT1011
    Queue<byte[]> onlyRead)
{
    private static readonly List<byte[]> s_all = []; // MT1011
    public List<byte[]> Stored { get; } = [.. onlyRead]; // MT1011
    public Queue<byte[]> Computed => captured;
}
"""
        );

    [Fact]
    public Task Count_ExcusesOnlyTheCollectionsThatItMeasures() =>
        CheckAsync(
            """
class C(MemoryTrace trace)
{
    private readonly Queue<byte[]> _queue = [];
    private readonly HashSet<byte[]> _index = [];
    private readonly List<byte[]> _history = []; // MT1011
    private readonly List<byte[]> _dropped = []; // MT1011
    private readonly MemoryStream _log = new();
    public void Add(byte[] frame) { trace.Add(frame.Length); _queue.Enqueue(frame); _index.Add(frame); _history.Add(frame); }
    public void Drop() { var old = _queue.Dequeue(); _index.Remove(old); trace.Subtract(old.Length); _dropped.Add(old); }
    public void Append(ReadOnlySpan<byte> record) { _log.Write(record); trace.Add(record.Length); }
}
"""
        );

    [Fact]
    public Task CounterOfAnotherCollection_IsNoExcuse() =>
        CheckAsync(
            """
class C(MemoryTrace trace)
{
    private readonly Queue<byte[]> _inbox = []; // MT1011
    private readonly Queue<byte[]> _work = [];
    public void Start() { var next = _inbox.Dequeue(); trace.Add(next.Length); _work.Enqueue(next); }
    public void End() => trace.Subtract(_work.Dequeue().Length);
}
"""
        );

    [Fact]
    public Task ReservationBesideTheBuffer_IsACount() =>
        CheckAsync(
            """
class C(MemoryTrace trace)
{
    private readonly Queue<(byte[] Body, MemoryReservation Room)> _queue = [];
    public async Task AddAsync(byte[] body) => _queue.Enqueue((body, await trace.ReserveAsync(body.Length)));
    public void Drop() => _queue.Dequeue().Room.Dispose();
}
"""
        );

    [Fact]
    public Task Cache_ExcusesItsStorageAndTheLinksOfItsEntries() =>
        CheckAsync(
            """
class Pages
{
    private readonly Dictionary<string, Page> _pages = [];
    private readonly Queue<Page> _order = [];
    private readonly List<Page> _evicted = []; // MT1010
    private readonly Queue<byte[]> _writes = []; // MT1011
    [LendsMemory] public Page Get(string key) => _pages[key];
    public void Evict() { var old = _order.Dequeue(); _pages.Remove(old.Key); _evicted.Add(old); }
    public void Flush() => _writes.Clear();
}
"""
        );

    [Fact]
    public Task EntriesThatWaitToBeInserted_AreNotCachedYet() =>
        CheckAsync(
            """
class Pages
{
    private readonly Dictionary<string, Page> _pages = [];
    private readonly Queue<Page> _proposed = []; // MT1011
    private readonly Queue<Page> _received = []; // MT1011
    private readonly List<Page> _dirty = [];
    [LendsMemory] public Page Get(string key) => _pages[key];
    public void Propose(string key, byte[] data) => _proposed.Enqueue(new(key, data));
    public void Reject() => _proposed.Dequeue();
    public void Receive(Page page) => _received.Enqueue(page);
    public void Accept() { var next = _received.Dequeue(); _pages[next.Key] = next; }
    public void MarkDirty(Page page) => _dirty.Add(page);
    public void Evict(string key) { _pages.Remove(key, out var old); _dirty.Remove(old!); }
}
"""
        );

    [Fact]
    public Task StorageOfASecondTier_NeedsItsOwnCount() =>
        CheckAsync(
            """
class Overlay(ICache cache)
{
    private readonly Dictionary<int, Page> _changed = []; // MT1011
    [LendsMemory] public Page Get(int id) => _changed.GetValueOrDefault(id) ?? cache.Get(id);
    public void Undo(int id) => _changed.Remove(id);
}
class Near(ICache cache, MemoryTrace trace)
{
    private readonly Dictionary<int, Page> _pages = [];
    [LendsMemory] public Page Get(int id) => _pages.GetValueOrDefault(id) ?? cache.Get(id);
    public void Add(int id, Page page) { _pages.Add(id, page); trace.Add(page.Data.Length); }
}
"""
        );

    [Fact]
    public Task Holder_GetsNoSecondWarning_EvenIfTheFirstIsSuppressed() =>
        CheckAsync(
            """
class C(ICache cache)
{
    private readonly List<byte[]> _copies = []; // MT1010
    [SuppressMessage("MemTrace.Reporting", "MT1010")]
    private readonly List<byte[]> _borrows = [];
    [SuppressMessage("MemTrace.Reporting", "MT1010")]
    private readonly List<byte[]> _filledByAnotherProject = [];
    public void Copy() => _copies.Add(cache.Get(1).Data.ToArray());
    public void Borrow() => _borrows.Add(cache.Bytes(1));
}
"""
        );

    [Fact]
    public Task GeneratedCode_IsNotListed() =>
        CheckAsync(
            """
// <auto-generated/>
class C { List<byte[]> _field; }
"""
        );

    [Fact]
    public async Task Rule_NeedsNoAnnotation_ButItsProperty_AndSkipsTests()
    {
        var project = ContractCompilation.CreateBare(UserProgram.ImplicitUsings + "namespace MemTrace { }", Inbox);

        var finding = Assert.Single(await RunAsync(project, BuildProperties.BufferCollections));

        Assert.StartsWith(
            "'Inbox._frames' (Queue<byte[]>) can grow, and nothing counts its bytes.",
            finding.GetMessage(CultureInfo.InvariantCulture)
        );
        Assert.Empty(await RunAsync(project));
        Assert.Empty(await RunAsync(project, BuildProperties.BufferCollections, "build_property.IsTestProject"));
    }

    [Fact]
    public async Task Fix_CountsEachElement()
    {
        var workspace = await OpenAsync();

        Assert.True(await workspace.FormatAsync("MT1011"));

        Assert.Empty(await workspace.FindingsAsync());
        var type = (await workspace.LoadAsync()).GetType("Inbox")!;
        var counter = type.GetField(
            "_framesBytes",
            System.Reflection.BindingFlags.NonPublic | System.Reflection.BindingFlags.Instance
        )!;
        var inbox = Activator.CreateInstance(type);
        type.GetMethod("Add")!.Invoke(inbox, [new byte[100]]);
        Assert.Equal(100L, counter.GetValue(inbox));
        type.GetMethod("Drop")!.Invoke(inbox, []);
        Assert.Equal(0L, counter.GetValue(inbox));
    }

    [Fact]
    public async Task Accept_SuppressesThisRule()
    {
        var workspace = await OpenAsync();
        var actions = await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync()));

        await workspace.ApplyAsync(Assert.Single(actions, action => action.EquivalenceKey == Acceptance.Key));

        Assert.Contains("MT1011:", await workspace.TextAsync());
        Assert.Empty(await workspace.FindingsAsync());
    }

    private static async Task<FixWorkspace> OpenAsync()
    {
        var workspace = await FixWorkspace.CreateAsync([Inbox]);
        workspace.Set("MemTraceBufferCollections", "true");
        return workspace;
    }

    private static async Task CheckAsync(string source) =>
        ExpectedFindings.AssertMatch(
            source,
            await RunAsync(HolderRun.Project("App", $"{source}\n{HolderRun.Cache}"), BuildProperties.BufferCollections)
        );

    private static async Task<List<Diagnostic>> RunAsync(Compilation project, params string[] properties)
    {
        var findings = await AllAnalyzers.RunAsync(
            project,
            new([], new TestOptions(properties.ToDictionary(name => name, _ => "true")))
        );
        return [.. findings.Where(finding => finding.DefaultSeverity == DiagnosticSeverity.Warning)];
    }
}
