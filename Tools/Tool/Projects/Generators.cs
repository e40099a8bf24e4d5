using System.Collections.Immutable;
using MemTrace.Analyzers.Generator;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Projects;

/// <summary>Makes the source generators of a solution available, also in a fresh clone.</summary>
internal static class Generators
{
    /// <summary>The project files of the generators that the solution builds itself and has not built yet.</summary>
    public static List<string> Unbuilt(Solution solution)
    {
        var missing = solution
            .Projects.SelectMany(project => project.AnalyzerReferences)
            .Where(reference => !IsMemTrace(reference) && !File.Exists(reference.FullPath))
            .Select(reference => Path.GetFileName(reference.FullPath))
            .ToHashSet();
        return
        [
            .. solution
                .Projects.Where(project => missing.Contains(Path.GetFileName(project.OutputFilePath)))
                .Select(project => project.FilePath!)
                .Distinct(),
        ];
    }

    /// <summary>The project files that load the generator of this project file.</summary>
    public static HashSet<string?> UsersOf(string generator, Solution solution)
    {
        var outputs = solution
            .Projects.Where(project => project.FilePath == generator)
            .Select(project => Path.GetFileName(project.OutputFilePath))
            .ToHashSet();
        return
        [
            .. solution
                .Projects.Where(project =>
                    project.AnalyzerReferences.Any(reference => outputs.Contains(Path.GetFileName(reference.FullPath)))
                )
                .Select(project => project.FilePath),
        ];
    }

    /// <summary>
    /// Replaces an installed MemTrace with this one, which needs no build and has the attributes that this analysis reads.
    /// A project without the package exports its annotation lines too, but gets no attributes.
    /// </summary>
    public static Solution WithOwnGenerators(Solution solution)
    {
        foreach (var project in solution.Projects.Where(project => project.Language == LanguageNames.CSharp))
        {
            OwnReference own = project.AnalyzerReferences.Any(IsMemTrace)
                ? new(new AnnotationGenerator(), new AttributeGenerator())
                : new(new AnnotationGenerator());
            solution = solution.WithProjectAnalyzerReferences(
                project.Id,
                [.. project.AnalyzerReferences.Where(reference => !IsMemTrace(reference)), own]
            );
        }

        return solution;
    }

    private static bool IsMemTrace(AnalyzerReference reference) =>
        Path.GetFileName(reference.FullPath) is "MemTrace.Analyzers.dll" or "MemTrace.CodeFixes.dll";

    private sealed class OwnReference(params IIncrementalGenerator[] generators) : AnalyzerReference
    {
        private readonly ImmutableArray<ISourceGenerator> _generators =
        [
            .. generators.Select(generator => generator.AsSourceGenerator()),
        ];

        public override string FullPath => typeof(AttributeGenerator).Assembly.Location;

        public override object Id => FullPath;

        public override ImmutableArray<DiagnosticAnalyzer> GetAnalyzers(string language) => [];

        public override ImmutableArray<DiagnosticAnalyzer> GetAnalyzersForAllLanguages() => [];

        public override ImmutableArray<ISourceGenerator> GetGenerators(string language) => _generators;
    }
}
