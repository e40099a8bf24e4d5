using MemTrace.Tool;
using MemTrace.Tool.HeapDumps;
using MemTrace.Tool.HeapDumps.Snapshots;
using MemTrace.Tool.HeapDumps.Snapshots.Platforms;
using MemTrace.Tool.Projects;
using Microsoft.Diagnostics.NETCore.Client;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>What can keep the tool from a usable dump.</summary>
public sealed class SnapshotTests
{
    private static readonly Terminal s_silent = new(TextWriter.Null, TextWriter.Null);

    public SnapshotTests() => Assert.SkipUnless(OperatingSystem.IsLinux(), "Dumps are tested only on Linux.");

    [Theory]
    [InlineData("a b")]
    [InlineData("\u00E9#%20")]
    public async Task Socket_IsFoundInAnUnusualFolder(string name)
    {
        using var program = new TestProgram(TestProgram.Idle);
        var (process, _) = await program.StartAsync(
            ("TMPDIR", Directory.CreateDirectory(program.PathOf(name)).FullName)
        );

        var running = await RunningProgram.WithIdAsync(process.Id);

        Assert.EndsWith(name, running.Client.GetProcessEnvironment()["TMPDIR"]);
    }

    [Fact]
    public async Task SocketInAFolderWithAComma_GivesItsCause()
    {
        using var program = new TestProgram(TestProgram.Idle);
        var (process, _) = await program.StartAsync(
            ("TMPDIR", Directory.CreateDirectory(program.PathOf("a,b")).FullName)
        );

        var failure = await Assert.ThrowsAsync<BadInputException>(() => RunningProgram.WithIdAsync(process.Id));

        Assert.Contains("with a comma", failure.Message);
    }

    [Fact]
    public async Task CommittedMemory_MustFitOnTheDisk_AlsoIfItIsNotResident()
    {
        using var program = new TestProgram(
            $"var data = GC.AllocateUninitializedArray<byte>(500_000_000); {TestProgram.Idle} GC.KeepAlive(data);"
        );
        var running = await RunningProgram.WithIdAsync((await program.StartAsync()).Process.Id);

        var failure = Assert.Throws<BadInputException>(() =>
            StableDump.Take(running with { CommittedBytes = long.MaxValue }, s_silent)
        );

        Assert.InRange(500_000_000, running.ResidentBytes, running.CommittedBytes);
        Assert.Contains("is too full", failure.Message);
    }

    [Theory]
    [InlineData(@"C:\Users\Ann Lee\Temp", true)]
    [InlineData(@"C:\Temp", false)]
    public void FolderWithASpace_IsRefusedForWindows(string folder, bool isRefused) =>
        Assert.Equal(isRefused, new WindowsPlatform().ObstacleIn(folder) is not null);

    [Fact, LongTest]
    public async Task WhereOpenFilesCannotBeDeleted_ClosingTheDumpDeletesIt()
    {
        using var program = new TestProgram(TestProgram.Idle);
        var running = await RunningProgram.WithIdAsync((await program.StartAsync()).Process.Id);
        using var snapshot = StableDump.Take(running, s_silent, new WindowsPlatform());
        var path = snapshot.Dump.Runtime.DataTarget.DataReader.DisplayName;
        Assert.True(File.Exists(path));

        snapshot.Dump.Dispose();

        Assert.False(File.Exists(path));
    }

    [Fact, LongTest]
    public async Task DumpWithoutTheProgramsMetadata_IsRefused()
    {
        using var program = new TestProgram(
            $"var data = new Data(); {TestProgram.Idle} GC.KeepAlive(data); class Data {{ public object Field = new(); }}"
        );
        var path = program.PathOf("heap.dmp");
        new DiagnosticsClient((await program.StartAsync()).Process.Id).WriteDump(DumpType.WithHeap, path);
        ulong metadata;
        using (var whole = StableDump.OfFile(path))
            metadata = whole
                .Dump.Runtime.EnumerateModules()
                .Single(module => module.Name == program.PathOf($"{program.Name}.dll"))
                .MetadataAddress;
        RemovePartWith(path, metadata);
        File.Delete(program.PathOf($"{program.Name}.dll"));

        using var snapshot = StableDump.OfFile(path);
        var failure = Assert.Throws<BadInputException>(() => DumpAnalysis.WithoutSource(snapshot, s_silent));

        Assert.Contains($"lacks the metadata of '{program.Name}'", failure.Message);
    }

    /// <summary>Clears the entry of an ELF file's table that maps an address.</summary>
    private static void RemovePartWith(string path, ulong address)
    {
        const int TableField = 32,
            CountField = 56,
            EntrySize = 56,
            AddressField = 16,
            LengthField = 32;
        using var file = File.Open(path, FileMode.Open);
        using var reader = new BinaryReader(file);
        var table = (long)NumberAt(TableField);
        file.Position = Enumerable
            .Range(0, (ushort)NumberAt(CountField))
            .Select(index => table + index * EntrySize)
            .Single(entry => unchecked(address - NumberAt(entry + AddressField)) < NumberAt(entry + LengthField));
        file.Write(new byte[EntrySize]);

        ulong NumberAt(long position)
        {
            file.Position = position;
            return reader.ReadUInt64();
        }
    }
}
