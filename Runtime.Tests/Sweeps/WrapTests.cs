using System.Data.Common;

namespace MemTrace.Tests.Sweeps;

/// <summary>What a wrapped object passes on, and which of its calls can fail.</summary>
public sealed class WrapTests
{
    private interface IFlushable
    {
        ValueTask FlushAsync();
    }

    private interface IFile<TBase> : IFlushable, IDisposable
    {
        long Length { get; }

        ReadOnlySpan<byte> Skip(ReadOnlySpan<byte> data, in int count);

        bool TryRead(out int value);

        ValueTask<T> LoadAsync<T>(CancellationToken token)
            where T : TBase, IEquatable<T>, new();

        void Return([ReleasesMemory] byte[] buffer);
    }

    private interface IBlobs
    {
        Task<Stream> OpenAsync();

        void Commit(Stream blob);

        IAsyncEnumerable<int> List();
    }

    [Fact]
    public async Task Interface_PassesSpansReferencesAndGenerics_AndNeverFailsInACleanup()
    {
        string[] methods = await MethodsThatFailAsync(async run =>
        {
            using IFile<ICloneable> file = run.Wrap<IFile<ICloneable>>(new FakeFile());
            file.Return([]);
            Assert.Equal(5, file.Length);
            Assert.Equal([3], file.Skip([1, 2, 3], 2).ToArray());
            Assert.True(file.TryRead(out int value) && value == 7);
            Assert.Equal(new Version(), await file.LoadAsync<Version>(run.Token));
            await file.FlushAsync();
        });

        Assert.Equal(["IFile.Skip", "IFile.TryRead", "IFile.LoadAsync", "IFile.FlushAsync"], methods);
    }

    [Fact]
    public async Task AbstractClass_PassesItsProtectedMembers_AndHasItsFields()
    {
        string[] methods = await MethodsThatFailAsync(async run =>
        {
            var handler = new FakeHandler();
            using (var client = new HttpMessageInvoker(run.Wrap<HttpMessageHandler>(handler)))
                Assert.True((await client.SendAsync(new(), run.Token)).IsSuccessStatusCode);
            Assert.True(handler.IsDisposed);

            Journal journal = run.Wrap<Journal>(new FakeJournal());
            Assert.Equal(("orders", "journal"), (journal.Name, journal.ToString()));
            Assert.NotNull(run.Wrap<DbProviderFactory>(new FakeFactory()).CreateConnectionStringBuilder());
        });

        Assert.Equal(["HttpMessageHandler.SendAsync", "DbProviderFactory.CreateConnectionStringBuilder"], methods);
    }

    [Fact]
    public async Task StreamsAndSequencesThatACallReturns_FailToo_AndGoBackUnwrapped()
    {
        string[] methods = await MethodsThatFailAsync(async run =>
        {
            IBlobs blobs = run.Wrap<IBlobs>(new FakeBlobs());
            await using Stream blob = await blobs.OpenAsync();
            blob.WriteByte(1);
            blobs.Commit(blob);
            await foreach (int length in blobs.List())
                Assert.Equal(1, length);
        });

        Assert.Equal(
            [
                "IBlobs.OpenAsync",
                "Stream.WriteByte",
                "IBlobs.Commit",
                "IBlobs.List",
                "IAsyncEnumerable.GetAsyncEnumerator",
                "IAsyncEnumerator.MoveNextAsync",
            ],
            methods
        );
    }

    [Fact]
    public async Task CopyOfAStream_FailsAtItsReads()
    {
        string[] methods = await MethodsThatFailAsync(async run =>
        {
            using var copy = new MemoryStream();
            run.Wrap<Stream>(new MemoryStream([1, 2])).CopyTo(copy);
            await run.Wrap<Stream>(new MemoryStream([3])).CopyToAsync(copy);
            Assert.Equal([1, 2, 3], copy.ToArray());
        });

        Assert.Equal(["Stream.Read", "Stream.ReadAsync"], methods);
    }

    [Fact]
    public async Task AfterItsRun_AWrappedObjectNeverFails()
    {
        List<Func<int>> kept = [];
        await MethodsThatFailAsync(run =>
        {
            kept.Add(run.Wrap<Func<int>>(() => 1));
            return Task.FromResult(kept[^1]());
        });

        Assert.Equal([1, 1, 1, 1], kept.Select(call => call()));
    }

    [Fact]
    public async Task ConcreteClass_IsRefused()
    {
        Exception error = await Assert.ThrowsAsync<ArgumentException>(() =>
            Sweep.RunAsync(run => run.Wrap(new MemoryStream()).FlushAsync())
        );

        Assert.StartsWith("MemoryStream is a concrete class.", error.Message, StringComparison.Ordinal);
    }

    // Any other exception than an injected one fails the run without a fault.
    private static async Task<string[]> MethodsThatFailAsync(Func<FaultRun, Task> work)
    {
        List<string> methods = [];
        await Sweep.RunAsync(async run =>
        {
            using MemoryReservation room = new MemoryTrace("app").ForceReserve(1);
            try
            {
                await work(run);
            }
            catch (IOException error)
            {
                methods.Add(error.Message.Split(": ")[1].Split(' ')[0]);
            }
        });
        return [.. methods.Distinct()];
    }

    private abstract class Journal(string name)
    {
        public string Name => name;

        public override string ToString() => "journal";
    }

    private sealed class FakeJournal() : Journal("orders");

    private sealed class FakeFactory : DbProviderFactory
    {
        public override DbConnectionStringBuilder CreateConnectionStringBuilder() => [];
    }

    private sealed class FakeFile : IFile<ICloneable>
    {
        public long Length => 5;

        public ReadOnlySpan<byte> Skip(ReadOnlySpan<byte> data, in int count) => data[count..];

        public bool TryRead(out int value) => (value = 7) > 0;

        ValueTask<T> IFile<ICloneable>.LoadAsync<T>(CancellationToken token) => new(new T());

        public ValueTask FlushAsync() => default;

        public void Return(byte[] buffer) { }

        public void Dispose() { }
    }

    private sealed class FakeBlobs : IBlobs
    {
        private readonly List<int> _lengths = [];

        public Task<Stream> OpenAsync() => Task.FromResult<Stream>(new MemoryStream());

        public void Commit(Stream blob) => _lengths.Add(((MemoryStream)blob).ToArray().Length);

        public IAsyncEnumerable<int> List() => _lengths.ToAsyncEnumerable();
    }

    private sealed class FakeHandler : HttpMessageHandler
    {
        public bool IsDisposed { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => Task.FromResult(new HttpResponseMessage());

        protected override void Dispose(bool disposing)
        {
            IsDisposed = true;
            base.Dispose(disposing);
        }
    }
}
