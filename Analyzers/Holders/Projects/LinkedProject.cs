using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>What the <see cref="Linker"/> makes of a project.</summary>
/// <param name="Input">The project before it was linked.</param>
/// <param name="Compilation">It shares its symbols with the other linked projects.</param>
/// <param name="Below">The projects that it references, directly or not.</param>
internal sealed record LinkedProject(
    UnlinkedProject Input,
    Compilation Compilation,
    ImmutableArray<LinkedProject> Below
)
{
    /// <summary>The projects whose bodies and annotation files this project's own build reads.</summary>
    public ImmutableArray<LinkedProject> OwnScope => Input.FollowsReferences ? [this, .. Below] : [this];
}
