using System.Globalization;
using MemTrace.Analyzers.Tests.Support;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders;

[LongTest]
public sealed class HolderFindingTests
{
    [Fact]
    public async Task Message_NamesTheHolderTheCacheAndTheStore()
    {
        var finding = Assert.Single(
            await CheckAsync(
                """
                private readonly Queue<byte[]> _queue = []; // MT1010
                public void Read() => Keep(cache.Get(1).Data.ToArray());
                public void ReadAgain() => Keep(cache.Get(2).Data.ToArray());
                private void Keep(byte[] copy) => _queue.Enqueue(copy);
                """
            )
        );

        Assert.StartsWith(
            "'Reader._queue' keeps a copy of bytes from 'ICache.Get' (stored by '_queue.Enqueue(copy)' at App.cs:15), and nothing counts them. Add their size",
            finding.GetMessage(CultureInfo.InvariantCulture)
        );
        Assert.Equal(
            [
                "cache.Get(1)",
                "cache.Get(1).Data.ToArray()",
                "Keep(cache.Get(1).Data.ToArray())",
                "_queue.Enqueue(copy)",
            ],
            finding.AdditionalLocations.Select(step => step.SourceTree!.GetText().ToString(step.SourceSpan))
        );
    }

    [Fact]
    public Task StoreWithAnotherWarning_GetsNoSecondOne() =>
        CheckAsync(
            """
            private readonly Queue<byte[]> _queue = [];
            [CountsMemory] private long _bytes;
            public void Read(bool urgent)
            {
                var copy = cache.Bytes(1).ToArray();
                if (urgent) _bytes += copy.Length;
                _queue.Enqueue(copy); // MT2008
            }
            public void Drop() => _bytes -= _queue.Dequeue().Length;
            """
        );

    [Fact]
    public Task EntryThatGoesBackIntoACachingDecorator_GetsNoWarning() =>
        CheckAsync(
            """
            public void Move(Caching pages) => pages.Update(2, pages.Get(1));
            public class Caching(ICache inner)
            {
                private sealed class Slot { public Page? Page; }
                private readonly Dictionary<int, Slot> _slots = [];
                [LendsMemory] public Page Get(int id) => _slots[id].Page ?? inner.Get(id);
                public void Update(int id, Page page) => _slots[id] = new() { Page = page };
            }
            """
        );

    [Fact]
    public Task EntryAcrossAnAwait_IsCountedByTheSizeOfItsPayload() =>
        CheckAsync(
            """
            public interface IFile { string Name { get; } ReadOnlyMemory<byte> Body(); }
            public interface IFiles { [LendsMemory] IFile Open(); }
            public async Task<string> SendAsync(IFiles files, MemoryTrace trace, Stream peer)
            {
                var file = files.Open();
                if (!trace.TryReserve(file.Body().Length, out var room))
                    return "";
                using (room)
                {
                    await peer.WriteAsync(file.Body());
                    return file.Name;
                }
            }
            """
        );

    [Fact]
    public Task GenericServiceFromALibrary_IsAHolder() =>
        CheckAsync(
            """
            public void Read() => ((History<byte[]>)AppContext.GetData("history")!).Add(cache.Get(1).Data.ToArray());
            public class History<T>
            {
                private readonly List<T> _items = []; // MT1010
                public void Add(T item) => _items.Add(item);
            }
            """
        );

    [Fact]
    public Task PinnedPageAcrossAnAwait_IsCountedUntilItIsUnpinned() =>
        CheckAsync(
            """
            public interface IPool { [LendsMemory] Page Pin(); void Unpin([ReleasesMemory] Page page); }
            public async Task SendAsync(IPool pool, Func<Task> turn)
            {
                var page = pool.Pin();
                await turn();
                pool.Unpin(page);
            }
            """
        );

    [Fact]
    public Task PinnedPageInAField_IsCountedIfThatFieldUnpinsIt() =>
        CheckAsync(
            """
            public interface IPool { [LendsMemory] Page Pin(); void Unpin([ReleasesMemory] Page page); }
            private readonly Dictionary<int, Page> _pinned = [];
            public void Pin(IPool pool, int id) => _pinned.Add(id, pool.Pin());
            public void Unpin(IPool pool, int id) { if (_pinned.Remove(id, out var page)) pool.Unpin(page); }
            """
        );

    [Fact]
    public Task AcceptedHolder_HidesBothRulesAndNoOtherHolder() =>
        CheckAsync(
            """
            [SuppressMessage("MemTrace.Reporting", "MT1010")]
            private readonly Queue<byte[]> _accepted = [];
            private readonly Queue<byte[]> _other = []; // MT1010
            public void Read()
            {
                _accepted.Enqueue(cache.Bytes(1).ToArray());
                _accepted.Enqueue(cache.Get(1).Data.ToArray());
                _other.Enqueue(cache.Get(1).Data.ToArray());
            }
            """
        );

    [Theory]
    [InlineData("_own = cache.Get(1).Data;", true)]
    [InlineData("session.Body = cache.Get(1).Data;", false)]
    public async Task StoreInAReferencedProject_IsShownByExactlyOneBuild(string store, bool isShownBelow)
    {
        var core = Project("Core", Cache + "public class Session { public byte[]? Body { get; set; } }");
        var feature = Project(
            "Feature",
            $"public class Reader(ICache cache, Session session) {{ byte[]? _own; public void Read() {{ {store} }} }}",
            core
        );
        var follows = new TestOptions(
            new Dictionary<string, string> { ["build_property.MemTraceFollowReferences"] = "true" }
        );

        // Without the setting, a project with references to compilations is taken to be in an editor.
        var stays = new TestOptions(
            new Dictionary<string, string> { ["build_property.MemTraceFollowReferences"] = "false" }
        );

        var below = await AllAnalyzers.RunAsync(feature, new([], stays));
        var above = await AllAnalyzers.RunAsync(Project("Host", "", core, feature), new([], follows));

        Assert.Equal(
            (isShownBelow, !isShownBelow),
            (below.Any(one => one.Id == "MT1010"), above.Any(one => one.Id == "MT1010"))
        );
    }

    [Fact]
    public Task MemberOfAnAbstractType_HasTheBuffersOfItsSubclasses() =>
        CheckAsync(
            """
public abstract record Part;
public sealed record Number(int Value) : Part;
public sealed record Image(byte[] Pixels) : Part;
public sealed record Document(Part Root);
public interface IDocuments { [LendsMemory] Document Get(); }
private readonly List<Number> _numbers = [];
private readonly List<byte[]> _images = []; // MT1010
public void Read(IDocuments documents)
{
    var root = documents.Get().Root;
    if (root is Number number)
        _numbers.Add(number);
    if (root is Image image)
        _images.Add(image.Pixels.ToArray());
}
"""
        );

    [Fact]
    public Task BuffersOfAFixedSize_AreShownIfEachStoreAddsANewOne() =>
        CheckAsync(
            """
private readonly List<byte[]> _drafts = []; // MT1010
private readonly Stack<byte[]> _free = []; // MT5001
private byte[]? _last; // MT5001
public void Edit() => _drafts.Add(Fill(new byte[4096]));
public void Look() => _last = Fill(new byte[4096]);
public void Use() => _free.Push(Fill(_free.TryPop(out var old) ? old : new byte[4096]));
private byte[] Fill(byte[] buffer) { cache.Get(1).Data.CopyTo(buffer, 0); return buffer; }
"""
        );
}
