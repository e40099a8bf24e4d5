using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Checking;

/// <summary>Lets all analyses of a command use the same semantic models. Binding is their main cost, and a model keeps what it has bound.</summary>
internal sealed class SharedModels(IReadOnlyList<LoadedProject> projects)
{
    /// <summary>A compilation that the linker has made is known to one analysis only, and gets a new model.</summary>
    public SemanticModel Of(Compilation owner, SyntaxTree file)
    {
        var analysis = projects.FirstOrDefault(project => project.Compilation == owner)?.Analysis;
        return analysis?.Compilation == owner && analysis.Project(default) is { } paths
            ? paths.ModelOf(file)
            : owner.GetSemanticModel(file);
    }
}
