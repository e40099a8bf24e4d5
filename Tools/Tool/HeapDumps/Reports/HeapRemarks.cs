using MemTrace.Tool.HeapDumps.Dumps;
using MemTrace.Tool.HeapDumps.Source;

namespace MemTrace.Tool.HeapDumps.Reports;

/// <summary>The sentences about a process that no row can show.</summary>
internal static class HeapRemarks
{
    /// <summary>What the runtime keeps in RAM for itself in any program, and for the code and metadata of each assembly in a file.</summary>
    private const long RuntimeBytes = 30_000_000;

    private const long BytesPerAssembly = 500_000;

    public static IEnumerable<string> About(DumpContent content)
    {
        if (content.RunningFinalizer is { } type)
            yield return $"The finalizer of {PlaceNames.TypeName(type)} is running. If it is in a second snapshot too, it may be blocked, and then no other finalizer runs.";

        // The committed memory has the garbage too. A small program is mostly the runtime, which is no news.
        var process = content.ProcessBytes ?? 0;
        var unexplained = process - content.CommittedBytes - RuntimeBytes - (content.AssemblyFiles * BytesPerAssembly);
        if (unexplained * 2 > process)
            yield return $"Most of the process is outside the managed heap: about {Megabytes.Of(unexplained)} of {Megabytes.Of(process)} MB, without garbage and the runtime's own share. That is native memory, stacks or generated code, which no row has.";
    }
}
