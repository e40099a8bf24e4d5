using System.Globalization;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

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
            public void Read() => _queue.Enqueue(cache.Bytes(1).ToArray()); // MT1007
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

    [Fact]
    public Task PragmaForMT1007_StillHidesTheCopy() =>
        CheckAsync(
            """
            private readonly Queue<byte[]> _queue = [];
            private byte[]? _last;
            public void Read()
            {
            #pragma warning disable MT1007
                byte[] copy = cache.Bytes(1).ToArray();
            #pragma warning restore MT1007
                _queue.Enqueue(copy);
                _last = copy;
            }
            """
        );

    [Theory]
    [InlineData("_own = cache.Get(1).Data;", true)]
    [InlineData("session.Body = cache.Get(1).Data;", false)]
    public async Task StoreInAReferencedProject_IsShownByExactlyOneBuild(string store, bool isShownBelow)
    {
        var core = HolderRun.Project(
            "Core",
            HolderRun.Cache + "public class Session { public byte[]? Body { get; set; } }"
        );
        var feature = HolderRun.Project(
            "Feature",
            $"public class Reader(ICache cache, Session session) {{ byte[]? _own; public void Read() {{ {store} }} }}",
            core
        );
        var follows = new TestOptions(
            new Dictionary<string, string> { ["build_property.MemTraceFollowReferences"] = "true" }
        );

        var below = await AllAnalyzers.RunAsync(feature, new([]));
        var above = await AllAnalyzers.RunAsync(HolderRun.Project("Host", "", core, feature), new([], follows));

        Assert.Equal(
            (isShownBelow, !isShownBelow),
            (below.Any(one => one.Id == "MT1010"), above.Any(one => one.Id == "MT1010"))
        );
    }

    private static async Task<IReadOnlyList<Diagnostic>> CheckAsync(string members)
    {
        var source = $"{HolderRun.Cache}public class Reader(ICache cache) {{\n{members}\n}}";
        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));
        ExpectedFindings.AssertMatch(source, findings);
        return findings;
    }
}
