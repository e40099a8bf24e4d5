namespace Dropped.Faulty
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);
    }

    public sealed class Sender
    {
        public void Send(byte[] content, MemoryTrace trace, Stream peer)
        {
            var image = new Image(content, trace); // MT2001
            peer.Write(image.Content);
        }
    }
}

namespace Dropped.Correct
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);
    }

    public sealed class Sender
    {
        public void Send(byte[] content, MemoryTrace trace, Stream peer)
        {
            using var image = new Image(content, trace);
            peer.Write(image.Content);
        }
    }
}

namespace EarlyReturn.Faulty
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);
    }

    public sealed class Sender
    {
        public void Send(byte[] content, MemoryTrace trace, Stream peer)
        {
            var image = new Image(content, trace); // MT2001
            if (!peer.CanWrite)
                return;
            image.Dispose();
        }
    }
}

namespace PassedOn.Correct
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);
    }

    public sealed class Sender
    {
        public void Send(byte[] content, MemoryTrace trace, Action<Image> owner)
        {
            var image = new Image(content, trace);
            owner(image);
        }
    }
}

namespace EndsByAnotherMethod.Correct
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);

        public void Commit() => _trace.Subtract(Content.Length);
    }

    public sealed class Sender
    {
        public void Send(byte[] content, MemoryTrace trace, Stream peer)
        {
            var image = new Image(content, trace);
            image.Commit();
        }
    }
}

namespace EndsThroughItsDisposal.Correct
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);

        public void Commit() => Dispose();
    }

    public sealed class Sender
    {
        public void Send(byte[] content, MemoryTrace trace, Stream peer)
        {
            var image = new Image(content, trace);
            image.Commit();
        }
    }
}

namespace FromFactory.Faulty
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);
    }

    public interface IStore
    {
        Image Take();
    }

    public sealed class Store(MemoryTrace trace) : IStore
    {
        public Image Take() => new(new byte[9], trace);
    }

    public sealed class Sender
    {
        public void Send(IStore store, Stream peer)
        {
            var image = store.Take(); // MT2001
            peer.Write(image.Content);
        }
    }
}

namespace FromFactory.Correct
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);
    }

    public interface IStore
    {
        Image Take();
    }

    public sealed class Store(MemoryTrace trace) : IStore
    {
        public Image Take() => new(new byte[9], trace);
    }

    public sealed class Sender
    {
        public void Send(IStore store, Stream peer)
        {
            using var image = store.Take();
            peer.Write(image.Content);
        }
    }
}

namespace LentByStore.Correct
{
    public sealed class Image : IDisposable
    {
        private readonly MemoryTrace _trace;

        public Image(byte[] content, MemoryTrace trace)
        {
            (Content, _trace) = (content, trace);
            trace.Add(content.Length);
        }

        public byte[] Content { get; }

        public void Dispose() => _trace.Subtract(Content.Length);
    }

    public interface IStore
    {
        Image Take();
    }

    public sealed class Store(MemoryTrace trace) : IStore
    {
        private readonly Image _image = new(new byte[9], trace);

        public Image Take() => _image;
    }

    public sealed class Sender
    {
        public void Send(IStore store, Stream peer)
        {
            var image = store.Take();
            peer.Write(image.Content);
        }
    }
}

namespace CountingObjectIsReplacedInADictionary.Undecided
{
    public sealed class Session(MemoryTrace trace) : IDisposable
    {
        private long _added;

        public void Grow()
        {
            trace.Add(4096);
            _added += 4096;
        }

        public void Dispose()
        {
            trace.Subtract(_added);
            _added = 0;
        }
    }

    public sealed class Room(MemoryTrace trace) : IDisposable
    {
        private readonly Dictionary<int, Session> _players = [];

        public void Join(int player)
        {
            _players[player] = new Session(trace); // MT5001
        }

        public void Dispose()
        {
            foreach (var session in _players.Values)
                session.Dispose();
            _players.Clear();
        }
    }
}

namespace CountingObjectIsReplacedInADictionary.Correct
{
    public sealed class Session(MemoryTrace trace) : IDisposable
    {
        private long _added;

        public void Grow()
        {
            trace.Add(4096);
            _added += 4096;
        }

        public void Dispose()
        {
            trace.Subtract(_added);
            _added = 0;
        }
    }

    public sealed class Room(MemoryTrace trace) : IDisposable
    {
        private readonly Dictionary<int, Session> _players = [];

        public void Join(int player)
        {
            if (_players.Remove(player, out var replaced))
                replaced.Dispose();
            _players[player] = new Session(trace);
        }

        public void Dispose()
        {
            foreach (var session in _players.Values)
                session.Dispose();
            _players.Clear();
        }
    }
}
