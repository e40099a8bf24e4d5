using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Lets the compilations in one compiler server share the symbols and bound code of a project that they all follow. Thread-safe.</summary>
/// <remarks>
/// A compilation is immutable, so equal inputs give an equal one. No verdict is kept, because that depends on the follower.
/// An entry lives as long as its project's first tree, which the <see cref="SyntaxTreeCache"/> holds weakly.
/// </remarks>
internal static class CompilationCache
{
    private static readonly ConditionalWeakTable<SyntaxTree, StrongBox<Entry?>> Latest = new();

    private static readonly ConditionalWeakTable<Compilation, ConcurrentDictionary<SyntaxTree, SemanticModel>> Models =
        new();

    /// <param name="project">It is shared only if it has <see cref="UnlinkedProject.ListedSettings"/>.</param>
    /// <param name="linked">Its compilation with the new references.</param>
    /// <param name="generate">Adds the generated code to that.</param>
    public static Compilation GetOrAdd(UnlinkedProject project, Compilation linked, Func<Compilation> generate)
    {
        if (project.ListedSettings is not { } settings || linked.SyntaxTrees.FirstOrDefault() is not { } first)
            return generate();

        ImmutableArray<object> inputs =
        [
            .. linked.SyntaxTrees,
            .. settings,
            linked.Options.MetadataImportOptions,
            .. linked.References.Select(reference => (ContentOf(reference), reference.Properties)),
        ];
        var slot = Latest.GetOrCreateValue(first);
        lock (slot)
        {
            if (slot.Value?.Inputs.SequenceEqual(inputs) != true)
            {
                slot.Value = new(inputs, generate());
                Models.Add(slot.Value.Compilation, new());
            }

            return slot.Value.Compilation;
        }
    }

    /// <summary>A model keeps what it has bound, so a shared compilation has only one for each file.</summary>
    public static SemanticModel ModelOf(Compilation owner, SyntaxTree file) =>
        Models.TryGetValue(owner, out var shared)
            ? shared.GetOrAdd(file, _ => owner.GetSemanticModel(file))
            : owner.GetSemanticModel(file);

    /// <summary>A library that is loaded again gets a new ID, and an edited project a new compilation.</summary>
    private static object ContentOf(MetadataReference reference) =>
        reference is CompilationReference project
            ? project.Compilation
            : ((PortableExecutableReference)reference).GetMetadataId();

    private sealed record Entry(ImmutableArray<object> Inputs, Compilation Compilation);
}
