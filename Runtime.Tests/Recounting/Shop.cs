using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

#pragma warning disable CA1050, CA1051, CA1823, CS0649, IDE0051, IDE0052, IDE0130 // Only a recount reads these fields.

/// <summary>What the analyzer generates for an annotation file.</summary>
internal static class __MemTraceAnnotations
{
    public const string Lines =
        "[lendsmemory(GrowingOnly = true)] ; LineCache.Get\tM:Shop.LineCache`1.Get(System.Int32)\n"
        + "CountsMemory ; Reader._tracksMemory\tF:Shop.Reader._tracksMemory\n"
        + "TracksMemory ; Reader.Cursor.Next\tM:Shop.Reader.Cursor.Next\n"
        + "TracksMemory ; Generated.Next\t\n";
}

namespace Shop
{
    internal sealed class Engine(int backlog)
    {
        public Store Store { get; } = new(backlog);
    }

    internal sealed class Store(int backlog)
    {
        public readonly List<int> Index = [];
        public readonly byte[] Backlog = new byte[backlog];

        public void Touch() => Backlog[0]++;
    }

    internal sealed record Session(List<byte[]> Unsent, byte[] Key);

    internal sealed class Lobby(int sessions, int bytes)
    {
        private readonly Dictionary<int, Session> _sessions = Enumerable
            .Range(0, sessions)
            .ToDictionary(id => id, _ => new Session([new byte[bytes / sessions]], []));
    }

    internal sealed class LockedMap<T>(T value)
    {
        private readonly Lock _lock = new();
        private readonly object _monitor = new();
        private readonly ConcurrentDictionary<int, T> _map = new() { [0] = value };

        public event Action? Changed;

        public void Notify() => Changed?.Invoke();
    }

    internal sealed record Catalog(object Prices, Uri? Source = null, Version? Version = null);

    internal sealed record Folder(List<Folder> Children, byte[] Content);

    internal sealed record Drive(Folder Top, Version? Version = null);

    internal class Spool
    {
        protected readonly List<byte[]> Jobs = [];

        public void Add(byte[] job) => Jobs.Add(job);
    }

    internal sealed class FastSpool : Spool;

    internal sealed class Upload(int bytes) : MemoryStream(bytes);

    internal sealed class Captor(byte[] captured)
    {
        public int Length => captured.Length;
    }

    [InlineArray(3)]
    internal struct Triple
    {
        private (string? Name, byte[]? Bytes) _first;
    }

    internal sealed class Packed
    {
        public Triple Before;
        public KeyValuePair<object, object>? Pair;
        public byte[]? After;
    }

    internal static class Statics
    {
        public const string Constant = "constant";
        public static byte[]? Shared;
        public static ReadOnlyMemory<byte> Slice;

        [ThreadStatic]
        public static byte[]? OfThread;
    }

    internal static class BrokenStatics
    {
        public static readonly byte[] Table = Fail();

        private static byte[] Fail() => throw new InvalidDataException();
    }

    internal interface ISender<T>
    {
        Task Send(T bytes, Task gate);
    }

    internal sealed class Mailer : ISender<byte[]>
    {
        public static async Task<byte[]> Send(byte[] bytes, Task gate)
        {
            await gate.ConfigureAwait(false);
            return bytes;
        }

        [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
        public static async ValueTask SendPooled<T>(T bytes, Task gate)
        {
            await gate.ConfigureAwait(false);
            GC.KeepAlive(bytes);
        }

        public static Task SendInLambda(byte[] bytes, Task gate) =>
            new Func<Task>(async () =>
            {
                await gate.ConfigureAwait(false);
                GC.KeepAlive(bytes);
            })();

        public static async IAsyncEnumerable<byte[]> Stream(byte[] bytes, Task gate)
        {
            await gate.ConfigureAwait(false);
            yield return bytes;
        }

        async Task ISender<byte[]>.Send(byte[] bytes, Task gate)
        {
            await gate.ConfigureAwait(false);
            GC.KeepAlive(bytes);
        }
    }

    internal sealed record Reader(List<byte[]> Pinned, object Source);

    internal interface ILender
    {
        bool TryGet([MemTrace.LendsMemory] out byte[] page);
    }

    internal sealed record InterfaceCache(List<byte[]> Pages, Version? Version = null) : ILender
    {
        public bool TryGet(out byte[] page) => (page = Pages[0]) is not null;
    }

    internal sealed record CopyingCache(LockedMap<byte[]> Pages, Version? Version = null)
    {
        [return: MemTrace.TracksMemory]
        public static byte[] Copy() => [];
    }

    internal sealed record LineCache<T>(List<T> Pages, Version? Version = null);

    internal static class StaticCache
    {
        [MemTrace.LendsMemory]
        public static readonly List<byte[]> Pages = [];
    }

    internal sealed class PagePool(int bytes) : System.Buffers.ArrayPool<byte>
    {
        private readonly Stack<byte[]> _idle = new([new byte[bytes]]);

        public override byte[] Rent(int minimumLength) => _idle.Pop();

        public override void Return(byte[] array, bool clearArray = false) => _idle.Push(array);
    }

    internal sealed record Inbox(
        System.Threading.Channels.Channel<byte[]> Queue,
        string Name,
        IComparer<int>? Order = null
    );

    internal sealed class Sleeper
    {
        private readonly Lazy<int> _lazy = new(() => Calls++);
        private readonly IEnumerable<int> _sequence = Enumerable.Range(0, 3).Select(_ => Calls++);

        public static int Calls { get; private set; }

        [Counting]
        public override int GetHashCode() => Calls++;

        public override bool Equals(object? obj) => Calls++ < 0;

        public override string ToString() => $"{Calls++}";

        [AttributeUsage(AttributeTargets.Method)]
        private sealed class CountingAttribute : Attribute
        {
            public CountingAttribute() => Calls++;
        }
    }
}
