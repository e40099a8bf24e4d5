namespace ReadThroughInterface.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource
    {
        byte[] Open(int id);
    }

    internal sealed class Source(IPages pages) : ISource
    {
        public byte[] Open(int id) => pages.Get(id);
    }

    internal sealed class Viewer(ISource source)
    {
        public int Measure() => source.Open(1).Length;
    }
}

namespace KeptThroughInterface.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource
    {
        byte[] Open(int id);
    }

    internal sealed class Source(IPages pages) : ISource
    {
        public byte[] Open(int id) => pages.Get(id);
    }

    internal sealed class Viewer(ISource source)
    {
        public byte[]? Last { get; private set; } // MT1010

        public void Show() => Last = source.Open(1);
    }
}

namespace CopyKeptThroughInterface.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource
    {
        byte[] Open(int id);
    }

    internal sealed class Source(IPages pages) : ISource
    {
        public byte[] Open(int id) => pages.Get(id);
    }

    internal sealed class Viewer(ISource source)
    {
        public byte[]? Last { get; private set; } // MT1010

        public void Show() => Last = source.Open(1).ToArray();
    }
}

namespace KeptThroughDecorator.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource
    {
        byte[] Open(int id);
    }

    internal sealed class Source(IPages pages) : ISource
    {
        public byte[] Open(int id) => pages.Get(id);
    }

    internal sealed class Shifted(ISource inner) : ISource
    {
        public byte[] Open(int id) => inner.Open(id + 1);
    }

    internal sealed class Viewer(Shifted source)
    {
        public byte[]? Last { get; private set; } // MT1010

        public void Show() => Last = source.Open(1);
    }
}

namespace ReadFromPublicWrapper.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Source(IPages pages)
    {
        public byte[] Open(int id) => pages.Get(id); // MT5001
    }

    public sealed class Viewer(Source source)
    {
        public int Measure() => source.Open(1).Length;
    }
}

namespace KeptFromPublicWrapper.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Source(IPages pages)
    {
        public byte[] Open(int id) => pages.Get(id); // MT5001
    }

    internal sealed class Viewer(Source source)
    {
        public byte[]? Last { get; private set; } // MT1010

        public void Show() => Last = source.Open(1);
    }
}

namespace KeptFromProperty.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource
    {
        byte[] First { get; }
    }

    internal sealed class Source(IPages pages) : ISource
    {
        public byte[] First => pages.Get(0);
    }

    internal sealed class Viewer(ISource source)
    {
        public byte[]? Last { get; private set; } // MT1010

        public void Show() => Last = source.First;
    }
}

namespace KeptFromOutParameter.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource
    {
        bool TryOpen(out byte[] page);
    }

    internal sealed class Source(IPages pages) : ISource
    {
        public bool TryOpen(out byte[] page)
        {
            page = pages.Get(0);
            return true;
        }
    }

    internal sealed class Viewer(ISource source)
    {
        public byte[]? Last { get; private set; } // MT1010

        public void Show() => Last = source.TryOpen(out var page) ? page : null;
    }
}

namespace KeptByBaseClass.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal class Viewer
    {
        public byte[]? Last { get; private set; } // MT1010

        public void Show() => Last = Open();

        protected virtual byte[] Open() => [];
    }

    internal sealed class CachedViewer(IPages pages) : Viewer
    {
        protected override byte[] Open() => pages.Get(0);
    }
}

namespace HeldFromAsyncWrapper.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource
    {
        Task<byte[]> OpenAsync();
    }

    internal sealed class Source(IPages pages) : ISource
    {
        public async Task<byte[]> OpenAsync()
        {
            await Task.Yield();
            return pages.Get(0);
        }
    }

    internal sealed class Sender(ISource source)
    {
        public async Task SendAsync(Stream peer)
        {
            var page = await source.OpenAsync().ConfigureAwait(false);
            await peer.WriteAsync(page); // MT1010
        }
    }
}

namespace OtherTypeArgument.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    internal interface ISource<T>
    {
        T Open();
    }

    internal sealed class Source(IPages pages) : ISource<byte[]>
    {
        public byte[] Open() => pages.Get(0);
    }

    internal sealed class Viewer(ISource<Version> versions)
    {
        public Version? Last { get; private set; }

        public void Show() => Last = versions.Open();
    }
}

namespace OnlyUsedAsDelegate.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Source(IPages pages)
    {
        public byte[] Open(int id) => pages.Get(id); // MT1007

        public void Register(List<Func<int, byte[]>> routes) => routes.Add(Open);
    }
}

namespace LocalFunctionLends.Faulty
{
    internal sealed class Viewer(IReadOnlyDictionary<int, byte[]> pages)
    {
        private readonly Queue<byte[]> _shown = new(); // MT1010

        public void Show(int id)
        {
            _shown.Enqueue(Page());

            [LendsMemory]
            byte[] Page() => pages[id];
        }

        public int Hide() => _shown.Dequeue().Length;
    }
}

namespace LocalFunctionLends.Correct
{
    internal sealed class Viewer(IReadOnlyDictionary<int, byte[]> pages)
    {
        private readonly Queue<int> _shown = new();

        public void Show(int id)
        {
            _shown.Enqueue(Page().Length);

            [LendsMemory]
            byte[] Page() => pages[id];
        }

        public int Hide() => _shown.Dequeue();
    }
}

namespace DelegateTypeLends.Correct
{
    // annotation: LendsMemory ; DelegateTypeLends.Correct.PageReader.Invoke
    public delegate byte[] PageReader(int id);

    internal sealed class Viewer(PageReader read)
    {
        public int SizeOf(int id) => read(id).Length;
    }
}
