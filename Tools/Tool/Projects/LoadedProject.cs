using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Projects;

/// <summary>A C# project for one target framework, as an analyzer sees it.</summary>
/// <param name="Name">Includes the target framework if the project has several.</param>
/// <param name="Path">The project file.</param>
/// <param name="Compilation">Includes generated sources.</param>
/// <param name="Options">The project's own settings, and those of the command line.</param>
internal sealed record LoadedProject(string Name, string Path, Compilation Compilation, AnalyzerOptions Options)
{
    /// <summary>Such as <c>net11.0</c>. Empty if it is not known.</summary>
    public string Framework { get; init; } = "";

    /// <summary>The warnings and errors of MSBuild. They may explain compiler errors.</summary>
    public IReadOnlyList<string> BuildMessages { get; init; } = [];

    public bool IsTest => TestProjects.IsTest(Compilation, Options);

    /// <summary>The analysis of the project alone, which all parts of a command share.</summary>
    public SharedAnalysis Analysis => SharedAnalysis.OfSnapshot(Compilation, Options);
}
