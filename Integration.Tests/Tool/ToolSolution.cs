using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Tests;

/// <summary>A workspace as the tool loads it, with the tool's own generators.</summary>
internal sealed class ToolSolution : TestSolution
{
    protected override IEnumerable<AnalyzerReference> AnalyzersOf(Project project) =>
        Generators.WithOwnGenerators(project.Solution).GetProject(project.Id)!.AnalyzerReferences;
}
