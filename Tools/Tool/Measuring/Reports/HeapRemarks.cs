using MemTrace.Tool.Measuring.Dumps;
using MemTrace.Tool.Measuring.Source;

namespace MemTrace.Tool.Measuring.Reports;

/// <summary>The sentences about a process that no row can show.</summary>
internal static class HeapRemarks
{
    public static IEnumerable<string> About(DumpContent content)
    {
        if (content.RunningFinalizer is { } type)
            yield return $"The finalizer of {PlaceNames.TypeName(type)} is running. If it is in a second snapshot too, it may be blocked, and then no other finalizer runs.";
        if (content.ProcessBytes is { } process && content.CommittedBytes * 2 < process)
            yield return $"Most of the process is outside the managed heap: {Megabytes.Of(process - content.CommittedBytes)} of {Megabytes.Of(process)} MB. That is the runtime, code, stacks and native memory, which no row has.";
    }
}
