using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>The options of a project that sets <c>MemTraceAnalysisLevel</c>.</summary>
internal static class AtLevel
{
    public const string Key = "build_property.MemTraceAnalysisLevel";

    public static AnalyzerOptions Latest { get; } = Named(AnalysisLevel.Latest.Name);

    public static AnalyzerOptions Named(string level) =>
        new([], new TestOptions(new Dictionary<string, string> { [Key] = level }));
}
