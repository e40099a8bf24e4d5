namespace FieldHasAnImplementationThatOnlyReads.Correct
{
    public interface ITarget
    {
        void Put(ReadOnlyMemory<byte> data);
    }

    public sealed class Meter : ITarget
    {
        long _seen;

        public void Put(ReadOnlyMemory<byte> data) => _seen += data.Length;
    }

    public sealed class Tape : ITarget
    {
        ReadOnlyMemory<byte> _last;

        public void Put(ReadOnlyMemory<byte> data) => _last = data;
    }

    public class Reader(EntryCache cache)
    {
        readonly ITarget _target = new Meter();

        public void Read()
        {
            if (cache.TryGetEntry(1, out var entry))
                _target.Put(entry.Data);
        }
    }
}

namespace FieldMayGetAnotherImplementation.Faulty
{
    public interface ITarget
    {
        void Put(ReadOnlyMemory<byte> data);
    }

    public sealed class Meter : ITarget
    {
        long _seen;

        public void Put(ReadOnlyMemory<byte> data) => _seen += data.Length;
    }

    public sealed class Tape : ITarget
    {
        ReadOnlyMemory<byte> _last; // MT1010

        public void Put(ReadOnlyMemory<byte> data) => _last = data;
    }

    public class Reader(EntryCache cache)
    {
        ITarget _target = new Meter();

        public void Use(ITarget other) => _target = other;

        public void Read()
        {
            if (cache.TryGetEntry(1, out var entry))
                _target.Put(entry.Data);
        }
    }
}

namespace FieldIsExchanged.Faulty
{
    public interface ITarget
    {
        void Put(ReadOnlyMemory<byte> data);
    }

    public sealed class Meter : ITarget
    {
        long _seen;

        public void Put(ReadOnlyMemory<byte> data) => _seen += data.Length;
    }

    public sealed class Tape : ITarget
    {
        ReadOnlyMemory<byte> _last; // MT1010

        public void Put(ReadOnlyMemory<byte> data) => _last = data;
    }

    public class Reader(EntryCache cache)
    {
        ITarget _target = new Meter();

        public void Use(ITarget other) => Interlocked.Exchange(ref _target, other);

        public void Read()
        {
            if (cache.TryGetEntry(1, out var entry))
                _target.Put(entry.Data);
        }
    }
}

namespace StreamInFieldHasOnlyACapacity.Faulty
{
    public class Reader(EntryCache cache)
    {
        readonly MemoryStream _page = new(512); // MT1010

        public void Read()
        {
            if (cache.TryGetEntry(1, out var entry))
                _page.Write(entry.Data.Span);
        }
    }
}

namespace LocalStreamCannotGrow.Correct
{
    public class Reader(EntryCache cache)
    {
        readonly byte[] _page = new byte[512];

        public async Task ReadAsync(Stream peer)
        {
            var stream = new MemoryStream(_page);
            if (cache.TryGetEntry(1, out var entry))
                stream.Write(entry.Data.Span);
            await stream.CopyToAsync(peer);
        }
    }
}

namespace PrefixOfAtMostFourBytes.Correct
{
    public class Reader(EntryCache cache)
    {
        byte[]? _magic;

        public void Read()
        {
            if (cache.TryGetEntry(1, out var entry))
                _magic = entry.Data.Slice(0, Math.Min(entry.Data.Length, 4)).ToArray();
        }
    }
}

namespace PrefixOfAnyLength.Faulty
{
    public class Reader(EntryCache cache)
    {
        byte[]? _start; // MT1010

        public void Read(int limit)
        {
            if (cache.TryGetEntry(1, out var entry))
                _start = entry.Data.Slice(0, Math.Min(entry.Data.Length, limit)).ToArray();
        }
    }
}

namespace ImplementationWritesBeforeItReturns.Correct
{
    public interface IPeer
    {
        Task Ask(ReadOnlyMemory<byte> data);
    }

    public sealed class Peer(Stream wire) : IPeer
    {
        readonly TaskCompletionSource _answer = new();

        public Task Ask(ReadOnlyMemory<byte> data)
        {
            wire.Write(data.Span);
            return _answer.Task;
        }
    }

    public class Client(EntryCache cache, MemoryTrace trace)
    {
        public async Task RunAsync(IPeer peer)
        {
            var entries = cache.CopyRange(1, 2);
            trace.Report(entries);
            var answer = peer.Ask(entries[0].Data); // MT5001
            entries.Dispose();
            await answer;
        }
    }
}

namespace ImplementationReturnsItsWrite.Faulty
{
    public interface IPeer
    {
        Task Ask(ReadOnlyMemory<byte> data);
    }

    public sealed class Peer(Stream wire) : IPeer
    {
        public Task Ask(ReadOnlyMemory<byte> data) => wire.WriteAsync(data).AsTask();
    }

    public class Client(EntryCache cache, MemoryTrace trace)
    {
        public async Task RunAsync(IPeer peer)
        {
            var entries = cache.CopyRange(1, 2);
            trace.Report(entries);
            var answer = peer.Ask(entries[0].Data); // MT2005
            entries.Dispose();
            await answer;
        }
    }
}

namespace TaskOfAnInterfaceIsDropped.Faulty
{
    public interface IPeer
    {
        Task Ask(ReadOnlyMemory<byte> data);
    }

    public sealed class Peer(Stream wire) : IPeer
    {
        readonly TaskCompletionSource _answer = new();

        public Task Ask(ReadOnlyMemory<byte> data)
        {
            wire.Write(data.Span);
            return _answer.Task;
        }
    }

    public class Client(EntryCache cache, MemoryTrace trace)
    {
        public void Run(IPeer peer)
        {
            var entries = cache.CopyRange(1, 2);
            trace.Report(entries);
            _ = peer.Ask(entries[0].Data); // MT2005
            entries.Dispose();
        }
    }
}
