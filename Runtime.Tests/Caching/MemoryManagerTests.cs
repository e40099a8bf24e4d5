using System.Buffers;
using MemTrace.Tests.Support;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Caching;

/// <summary>Payload that belongs to a <see cref="MemoryManager{T}"/>, whose members are the user's code.</summary>
public sealed class MemoryManagerTests
{
    [Fact]
    public void ManagerWithAnOffset_GivesTheBytesThatWerePassed()
    {
        using var manager = new Frame([0, 1, 2, 3, 4, 5, 6, 7], header: 4);

        var entry = new LogEntry(1, 1, 0, manager.Memory[..2], manager.Memory[2..]);

        Assert.Equal([4, 5], entry.Data.ToArray());
        Assert.Equal([6, 7], entry.Context.ToArray());
    }

    [Fact]
    public void ManagersPayload_IsCopied_SoItsMemoryMayGo()
    {
        var raft = new CacheScenario(new EntryCacheOptions { PayloadPolicy = PayloadPolicy.Copy });
        using var manager = new Frame([0, 1, 2, 3], header: 2);

        raft.Append(new LogEntry(1, 1, 0, manager.Memory));
        manager.ReadsLeft = 0;

        Assert.Equal([2, 3], Recount.Peek(raft.Cache, 1).Data.ToArray());
        raft.AssertPayload(resident: Cost(16));
    }

    [Fact]
    public void ManagerThatThrowsDuringAReport_IsChargedNothing()
    {
        var raft = new CacheScenario();
        using var manager = new Frame(new byte[100], header: 0);
        CachedEntries copy = raft.Cache.CopyOf([Entry(1), new LogEntry(2, 1, 0, manager.Memory)]);
        manager.ReadsLeft = 0;

        raft.Trace.Report(copy);

        raft.AssertPayload(dangling: Cost(1000));
        copy.Dispose();
        Recount.AssertExact(raft.Cache);
    }

    [Theory]
    [InlineData(PayloadPolicy.Share, 0)]
    [InlineData(PayloadPolicy.Copy, 0)]
    [InlineData(PayloadPolicy.Copy, 1)]
    public void ManagerThatThrowsDuringAnOverwrite_ChangesNothing(PayloadPolicy policy, int reads)
    {
        var raft = new CacheScenario(new EntryCacheOptions { PayloadPolicy = policy });
        raft.Append(Entries(1, 4));
        using var manager = new Frame(new byte[100], header: 0);
        LogEntry[] entries = [Entry(2, term: 2), new LogEntry(3, 2, 0, manager.Memory)];
        manager.ReadsLeft = reads;

        Assert.Throws<IOException>(() => raft.Cache.Append(entries));

        Assert.Equal((4, 1), (raft.Cache.LastIndex, Recount.Peek(raft.Cache, 2).Term));
        Recount.AssertExact(raft.Cache);
    }

    private sealed class Frame(byte[] block, int header) : MemoryManager<byte>
    {
        public int ReadsLeft { get; set; } = int.MaxValue;

        public override Memory<byte> Memory => CreateMemory(header, block.Length - header);

        public override Span<byte> GetSpan() => ReadsLeft-- > 0 ? block : throw new IOException("The mapping is gone.");

        public override MemoryHandle Pin(int elementIndex = 0) => throw new NotSupportedException();

        public override void Unpin() { }

        protected override void Dispose(bool disposing) { }
    }
}
