using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>No holder, suppression or warning hides another holder.</summary>
[LongTest]
public sealed class HiddenHolderTests
{
    [Fact]
    public Task BehindAnAcceptedField_OnlyHoldersThatCanGrowAreShown() =>
        CheckAsync(
            """
[SuppressMessage("MemTrace.Reporting", "MT1010")]
private Page _current = null!;
public void Seek() => _current = cache.Get(1);
private byte[] _previous = [];
private readonly Queue<byte[]> _history = []; // MT1010
private readonly byte[][] _ring = new byte[8][]; // MT1010
private readonly MemoryStream _log = new(); // MT1010
public void Step() => _previous = _current.Data.ToArray();
public void Record() => _history.Enqueue(_previous);
public void Rotate(int slot) => _ring[slot] = _previous;
public void Append() => _log.Write(_previous);
public void Start(Stream peer) => _ = peer.WriteAsync(_current.Data.ToArray()); // MT1010
public async Task SendAsync(Stream peer) => await peer.WriteAsync(_current.Data.ToArray()); // MT1010
"""
        );

    [Fact]
    public Task PersistentAndLinkedLists_CanGrow() =>
        CheckAsync(
            """
[SuppressMessage("MemTrace.Reporting", "MT1010")]
private Page _current = null!;
public void Seek() => _current = cache.Get(1);
private sealed record Link(byte[] Data, Link? Next);
private Link? _head; // MT1010
private System.Collections.Immutable.ImmutableList<Page> _seen = []; // MT1010
public void Push() => _head = new(_current.Data, _head);
public void Remember() => _seen = _seen.Add(_current);
"""
        );

    [Fact]
    public Task SecondNameOfACollection_IsTheSameHolder() =>
        CheckAsync(
            """
[SuppressMessage("MemTrace.Reporting", "MT1010")]
private List<Page> _pending = [];
private List<Page> _flushing = [];
private List<Page> _snapshot = []; // MT1010
public void Add() => _pending.Add(cache.Get(1));
public void Swap() => (_flushing, _pending) = (_pending, []);
public void Save() => _snapshot = _flushing.ToList();
"""
        );

    [Theory]
    [InlineData("_meter.Add(copy.Length);", "")]
    [InlineData("", "// MT1010")]
    public Task MoveOutOfAFieldThatNeverSubtracts_IsCountedOnlyIfEachStoreIs(string count, string expected) =>
        CheckAsync(
            $$"""
private readonly Meter _meter = new();
[SuppressMessage("MemTrace.Reporting", "MT1010")]
private readonly Queue<byte[]> _staged = [];
private readonly List<byte[]> _committed = []; {{expected}}
public class Meter { public void Add([ReportsMemory] long bytes) { } }
public void Stage() { var copy = cache.Get(1).Data.ToArray(); _meter.Add(copy.Length); _staged.Enqueue(copy); }
public void Restage() { var copy = cache.Get(2).Data.ToArray(); {{count}} _staged.Enqueue(copy); }
public void Commit() => _committed.Add(_staged.Dequeue());
"""
        );

    [Fact]
    public Task ElementThatGoesBack_IsNoNewStore() =>
        CheckAsync(
            """
[SuppressMessage("MemTrace.Reporting", "MT1010")]
private readonly Queue<byte[]> _queue = [];
public void Add() => _queue.Enqueue(cache.Bytes(1));
public void Retry() => _queue.Enqueue(_queue.Dequeue());
"""
        );

    [Fact]
    public Task BehindAnUndecidedStep_ACollectionIsUndecided() =>
        CheckAsync(
            """
private byte[] _token = []; // MT5001
private byte[] _lastToken = [];
private readonly List<byte[]> _tokens = []; // MT5001
public void Read(int tag) => _token = cache.Get(1).Data[..(tag & 15)];
public void Keep() => _tokens.Add(_lastToken = _token);
"""
        );

    [Fact]
    public Task FieldThatIsEmptiedAtOnce_PassesOnNoCount() =>
        CheckAsync(
            """
private readonly List<byte[]> _batch = []; // MT5001
private readonly List<byte[]> _sent = []; // MT1010
public void Send()
{
    _batch.Add(cache.Get(1).Data.ToArray());
    Flush();
    _batch.Clear();
}
private byte[]? _first; // MT1010
            private void Flush() { _sent.AddRange(_batch); _first = _batch[0].ToArray(); }
"""
        );

    [Fact]
    public Task SuppressedAwait_HidesNoListInAnotherClass() =>
        CheckAsync(
            """
[SuppressMessage("MemTrace.Reporting", "MT1010")]
public async Task SendAsync(IPeer peer) => await peer.SendAsync(cache.Bytes(1));
public interface IPeer { Task SendAsync(byte[] data); }
public class Peer(Action<byte[]> onSent) : IPeer
{
    public async Task SendAsync(byte[] data) { await Task.Yield(); onSent(data); }
}
public class History
{
    private readonly List<byte[]> _all = []; // MT1010
    public IPeer Connect() => new Peer(data => _all.Add(data.ToArray()));
}
"""
        );

    [Fact]
    public Task CallThatFillsAnAcceptedField_HidesNoOtherField() =>
        CheckAsync(
            """
public void Read(Outbox outbox) => outbox.Add(cache.Bytes(1));
public sealed class Outbox
{
    [SuppressMessage("MemTrace.Reporting", "MT1010")]
    private readonly List<byte[]> _queue = [];
    private readonly List<byte[]> _audit = []; // MT1010
    public void Add(byte[] data) { _queue.Add(data); _audit.Add(data); }
}
"""
        );

    [Fact]
    public Task MissingReport_HidesNoFurtherCopy() =>
        CheckAsync(
            """
public interface ICopies { [TracksMemory] byte[] Take(); }
private readonly List<string> _texts = []; // MT1010
public void Read(ICopies copies)
{
    var copy = copies.Take(); // MT1001
    _texts.Add(Convert.ToBase64String(copy));
}
"""
        );

    [Fact]
    public Task ManyHandlers_HideNoneOfEachOther()
    {
        var handlers = Enumerable
            .Range(0, 12)
            .Select(id =>
                $$"""
                    public sealed class Handler{{id}} : IHandler
                    {
                        private readonly Queue<Frame> _queue = []; // MT1010
                        public void Handle(Page page) => _queue.Enqueue(new(page.Data.ToArray()));
                    }

                    """
            );
        return CheckAsync(
            """
            public sealed record Frame(byte[] Body);
            public interface IHandler { void Handle(Page page); }
            public required IHandler Handler;
            public void Dispatch() => Handler.Handle(cache.Get(1));

            """ + string.Concat(handlers)
        );
    }

    [Fact]
    public Task AcceptedFieldOfAMessage_HidesNoQueueOfOtherMessages() =>
        CheckAsync(
            """
public class Message
{
    [SuppressMessage("MemTrace.Reporting", "MT1010")]
    private byte[]? _body;
    public void Fill(byte[] body) => _body = body;
}
private readonly Message _last = new();
private readonly Queue<Message> _outbox = []; // MT1010
public void Peek() => _last.Fill(cache.Get(1).Data);
public void Send()
{
    var message = new Message();
    message.Fill(cache.Get(2).Data.ToArray());
    _outbox.Enqueue(message);
}
"""
        );

    [Fact]
    public Task TwoObjectsOfAGenericClass_AreTwoHolders() =>
        CheckAsync(
            """
public void Read(Outbox outbox) => outbox.Add(cache.Bytes(1));
public sealed class Log<T>
{
    private readonly List<T> _items = [];
    public void Add(T item) => _items.Add(item);
}
public sealed class Outbox
{
    [SuppressMessage("MemTrace.Reporting", "MT1010")]
    private readonly Log<byte[]> _queue = new();
    private readonly Log<byte[]> _audit = new(); // MT1010
    public void Add(byte[] data) { _queue.Add(data); _audit.Add(data); }
}
"""
        );
}
