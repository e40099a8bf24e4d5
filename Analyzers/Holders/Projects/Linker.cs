using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Gives projects new references, so that a member is the same symbol in all of them.</summary>
/// <remarks>
/// Roslyn shares an assembly's symbols between compilations that import it alike and bind its dependencies alike. So:
/// <list type="number">
/// <item>A name stands for the same project or library everywhere.</item>
/// <item>A compilation that references an assembly also references all that the assembly depends on.</item>
/// <item>All compilations have the same options for importing metadata.</item>
/// </list>
/// </remarks>
internal sealed class Linker
{
    /// <summary>An alias that no source declares. It keeps another project's private dependencies out of name lookup.</summary>
    private static readonly ImmutableArray<string> HiddenAlias = ["MemTraceHidden"];
    private static readonly StringComparer NameComparer = AssemblyIdentityComparer.SimpleNameComparer;

    private readonly ILookup<string, UnlinkedProject> _projects;
    private readonly Dictionary<string, Library> _libraries;
    private readonly MetadataImportOptions _importOptions;
    private readonly bool _sharesSymbolsAlready;
    private readonly CancellationToken _cancellationToken;

    /// <summary>A project's value is null while it is being linked, which ends a cycle of references.</summary>
    private readonly Dictionary<UnlinkedProject, LinkedProject?> _linked = [];
    private readonly List<LinkedProject> _lowestFirst = [];

    private Linker(List<UnlinkedProject> projects, CancellationToken cancellationToken)
    {
        var compilations = projects.Select(project => project.Compilation).ToList();
        _cancellationToken = cancellationToken;
        _projects = projects.ToLookup(project => project.Name, NameComparer);
        _libraries = Library
            .Choose(compilations)
            .Where(library => !_projects.Contains(library.Symbol.Name))
            .ToDictionary(library => library.Symbol.Name, NameComparer);
        _sharesSymbolsAlready = ShareSymbols(compilations);

        // A friend imports a library's internals, so then all must. Otherwise the symbols that the compiler has loaded can be reused.
        var hasFriend = _libraries.Values.Any(library =>
            compilations.Any(compilation => library.Symbol.GivesAccessTo(compilation.Assembly))
        );
        _importOptions = hasFriend ? MetadataImportOptions.Internal : MetadataImportOptions.Public;
    }

    /// <summary>Returns the projects in the given order, except that each comes after those that it references.</summary>
    public static ImmutableArray<LinkedProject> Link(
        List<UnlinkedProject> projects,
        CancellationToken cancellationToken
    )
    {
        var linker = new Linker(projects, cancellationToken);
        foreach (var project in projects)
            linker.Link(project);
        return [.. linker._lowestFirst];
    }

    /// <summary>This is usual in a workspace with one framework. Its compilations are then kept, with all that they have bound.</summary>
    private static bool ShareSymbols(List<Compilation> compilations) =>
        compilations.All(compilation => compilation.References.Any())
        && compilations
            .SelectMany(compilation => compilation.SourceModule.ReferencedAssemblySymbols.Add(compilation.Assembly))
            .Distinct<IAssemblySymbol>(SymbolEqualityComparer.Default)
            .GroupBy(assembly => assembly.Name, NameComparer)
            .All(symbols => symbols.Count() == 1);

    private LinkedProject? Link(UnlinkedProject project)
    {
        if (_linked.TryGetValue(project, out var known))
            return known;

        _cancellationToken.ThrowIfCancellationRequested();
        _linked[project] = null;
        var below = new List<LinkedProject>();
        var references = new List<MetadataReference>();
        foreach (var (name, aliases) in ReferencesWithDependencies(project))
        {
            if (_libraries.TryGetValue(name, out var library))
            {
                references.Add(library.Reference.WithAliases(aliases));
            }
            else if (_projects[name].FirstOrDefault() is { } referenced && Link(referenced) is { } lower)
            {
                below.Add(lower);
                references.Add(lower.Compilation.ToMetadataReference(aliases));
            }
        }

        var compilation = _sharesSymbolsAlready ? project.Compilation : Rebind(project, references);
        var linked = new LinkedProject(project, compilation, [.. below]);
        _lowestFirst.Add(linked);
        return _linked[project] = linked;
    }

    private List<NamedReference> ReferencesWithDependencies(UnlinkedProject project)
    {
        var references = project.References.ToList();
        var names = new HashSet<string>(references.Select(reference => reference.Name), NameComparer) { project.Name };

        // A library may have become a facade, so its dependencies are in scope where it is.
        AddAll(reference => OfLibrary(reference.Name), reference => reference.Aliases);

        // What only a project below depends on must be bound, but this project cannot name it.
        AddAll(reference => OfProject(reference.Name) ?? OfLibrary(reference.Name), _ => HiddenAlias);
        return references;

        void AddAll(
            Func<NamedReference, IEnumerable<string>> dependencies,
            Func<NamedReference, ImmutableArray<string>> aliases
        )
        {
            for (var next = 0; next < references.Count; next++)
            {
                foreach (var name in dependencies(references[next]).Where(names.Add))
                    references.Add(new(name, aliases(references[next])));
            }
        }

        IEnumerable<string> OfLibrary(string name) =>
            _libraries.TryGetValue(name, out var library) ? library.Dependencies : [];

        IEnumerable<string>? OfProject(string name) =>
            _projects[name].FirstOrDefault()?.References.Select(reference => reference.Name);
    }

    private Compilation Rebind(UnlinkedProject project, List<MetadataReference> references)
    {
        var options = project
            .Compilation.Options.WithMetadataImportOptions(_importOptions)
            .WithAssemblyIdentityComparer(DesktopAssemblyIdentityComparer.Default);
        var compilation = project.Compilation.WithOptions(options).WithReferences(references);
        return CompilationCache.GetOrAdd(project, compilation, () => WithGeneratedCode(project, compilation));
    }

    /// <summary>What is generated depends on the references, so it cannot be added earlier.</summary>
    private Compilation WithGeneratedCode(UnlinkedProject project, Compilation compilation)
    {
        var generators = project.PendingGenerators.Select(generator => generator.AsSourceGenerator());
        if (generators.Any() && compilation.SyntaxTrees.FirstOrDefault()?.Options is CSharpParseOptions language)
        {
            CSharpGeneratorDriver
                .Create(generators, project.AnnotationFiles, language)
                .RunGeneratorsAndUpdateCompilation(compilation, out compilation, out _, _cancellationToken);
        }

        return compilation;
    }
}
