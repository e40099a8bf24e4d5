using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>The annotations that <c>MemTracePools</c> adds.</summary>
internal static class PoolAnnotations
{
    private static readonly MemoryMark Rents = new(MemoryAttributeKind.Tracks, MemoryPortion.None);

    // IMemoryOwner<T> needs no annotation: disposing a rented value releases it.
    private static readonly ImmutableArray<MemoryAnnotation> All =
    [
        new(Rents, "M:System.Buffers.ArrayPool`1.Rent(System.Int32)"),
        new(
            new(MemoryAttributeKind.Releases),
            "M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean)",
            Parameter: 0
        ),
        new(Rents, "M:System.Buffers.MemoryPool`1.Rent(System.Int32)"),
        // These overloads record their caller. They override nothing, so they inherit no annotation.
        new(Rents, "M:MemTrace.TracedArrayPool`1.Rent(System.Int32,System.String,System.Int32)"),
        new(Rents, "M:MemTrace.TracedMemoryPool`1.Rent(System.Int32,System.String,System.Int32)"),
    ];

    /// <summary>Annotates the pool members that the compilation has and that the project does not annotate itself.</summary>
    public static ProjectAnnotations AddTo(ProjectAnnotations project, Compilation compilation)
    {
        var targets =
            from annotation in All
            where
                !project.Targets.Any(own =>
                    own.Annotation.Member == annotation.Member && own.Annotation.Parameter == annotation.Parameter
                )
            from member in DocumentationCommentId.GetSymbolsForDeclarationId(annotation.Member, compilation)
            select new AnnotationTarget(member, annotation);
        return project with { Targets = project.Targets.AddRange(targets), ChecksPools = true };
    }
}
