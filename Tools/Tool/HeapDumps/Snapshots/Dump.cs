using System.Collections.Immutable;
using System.Runtime.InteropServices;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Snapshots;

/// <summary>An open dump of a .NET program. The file is only read.</summary>
internal sealed class Dump : IDisposable
{
    private const string HowToDump = "Take a dump with 'dotnet-dump collect --type Heap', or use --process-id.";

    private readonly string _title;
    private readonly DataTarget _target;
    private bool _isDisposed;

    /// <param name="path">The file.</param>
    /// <param name="title">Starts a sentence about the dump.</param>
    /// <param name="runtimeFolder">See <see cref="RunningProgram.RuntimeFolder"/>.</param>
    /// <param name="deletesOnClose">The system deletes the file when the dump is disposed, or when the tool ends in any way.</param>
    /// <exception cref="BadInputException">The file cannot be read.</exception>
    public Dump(string path, string title, string? runtimeFolder = null, bool deletesOnClose = false)
    {
        _title = title;
        if (InputFile.Read(path, file => ElfFile.IsCutOff(File.OpenRead(file))))
            throw Refusal("is cut off. The disk may have been full, or a copy may have stopped early.");
        _target = Guard($"is no memory dump. A .gcdump or a trace has too little. {HowToDump}", () =>
            Open(path, deletesOnClose)
        );
        try
        {
            Runtime = Read(() => CreateRuntime(runtimeFolder));
            HasStableHeap = Read(() => Runtime.Heap.CanWalkHeap);
            if (HasStableHeap && !Read(HasHeap))
                throw Refusal($"has no heap. {HowToDump}");
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public ClrRuntime Runtime { get; }

    /// <summary>False if a garbage collection was moving objects.</summary>
    public bool HasStableHeap { get; }

    /// <summary>Runs code that reads the dump.</summary>
    /// <exception cref="BadInputException">The dump is damaged.</exception>
    public T Read<T>(Func<T> read) => Guard("is damaged or incomplete.", read);

    public BadInputException Refusal(string cause) => new(Words.Printable($"{_title} {cause}"));

    public void Dispose()
    {
        // ClrMD would release its native objects again, which crashes the process.
        if (_isDisposed)
            return;
        _isDisposed = true;
        Runtime?.Dispose();
        _target.Dispose();
    }

    private static DataTarget Open(string path, bool deletesOnClose) =>
        deletesOnClose
            ? DataTarget.LoadDump(
                path,
                new FileStream(
                    path,
                    FileMode.Open,
                    FileAccess.Read,
                    FileShare.Read | FileShare.Delete,
                    bufferSize: 4096,
                    FileOptions.DeleteOnClose
                ),
                leaveOpen: false,
                new() { FileLocator = new NoDownloads() }
            )
            : DataTarget.LoadDump(path, new() { FileLocator = new NoDownloads(), UseLockFreeMemoryMapReader = true });

    private ClrRuntime CreateRuntime(string? runtimeFolder)
    {
        var reader = _target.DataReader;
        if (
            !RuntimeInformation.IsOSPlatform(reader.TargetPlatform)
            || reader.Architecture != RuntimeInformation.ProcessArchitecture
        )
            throw Refusal($"is from {reader.TargetPlatform} on {reader.Architecture}. Measure it on such a machine.");
        if (_target.ClrVersions.FirstOrDefault(one => one.Flavor == ClrFlavor.Core) is not { } runtime)
            throw Refusal("has no .NET runtime. Native AOT and .NET Framework cannot be measured.");
        if (runtime.IsSingleFile)
            throw Refusal(NativeReader.SingleFileRefusal);

        // NativeReader has compared the builds. ClrMD compares version numbers, which a Linux dump lacks.
        return runtime.CreateRuntime(NativeReader.For(runtime, runtimeFolder), ignoreMismatch: true);
    }

    /// <summary>A small dump has only single pages of the heap. In a whole one, at most the newest parts start with an unwritten page.</summary>
    private bool HasHeap()
    {
        var parts = Runtime
            .Heap.Segments.Where(segment => segment is { Length: > 0, Kind: not GCSegmentKind.Frozen })
            .ToList();
        return parts.Count(part => _target.DataReader.ReadPointer(part.FirstObjectAddress, out _)) * 2 > parts.Count;
    }

    /// <summary>ClrMD documents no exceptions for bad bytes, and throws many kinds.</summary>
    private T Guard<T>(string cause, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception failure) when (failure is not (BadInputException or OutOfMemoryException))
        {
            throw Refusal($"{cause} {failure.Message}");
        }
    }

    /// <summary>ClrMD's own locator asks a symbol server.</summary>
    private sealed class NoDownloads : IFileLocator
    {
        public string? FindPEImage(string fileName, int buildTimeStamp, int imageSize, bool checkProperties) => null;

        public string? FindPEImage(
            string fileName,
            SymbolProperties archivedUnder,
            ImmutableArray<byte> buildIdOrUUID,
            OSPlatform originalPlatform,
            bool checkProperties
        ) => null;
    }
}
