using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>Explains each member that has the given name, in one file, a project or a solution.</summary>
internal static class ExplainCommand
{
    private const int MaxSuggestions = 20;

    /// <exception cref="BadInputException">A project does not load, or there is no such member.</exception>
    public static async Task ExplainAsync(
        string path,
        AddedSettings settings,
        LoadOptions options,
        ExplainRequest request,
        TextWriter output
    )
    {
        var (name, isBrief, showsCost) = request;
        var others = new List<IMethodSymbol>();

        // A member is explained for the first target framework that has it.
        HashSet<(string Project, string File, int Position)> seen = [];
        List<Explanation> explanations = [];
        List<LoadedProject> projects = [];
        using var costs = new StringWriter { NewLine = output.NewLine };
        BadInputException? failedLoad = null;
        try
        {
            await foreach (var project in LoadAsync(path, settings, options))
                Explain(project);
        }
        catch (BadInputException failure) when (explanations.Count > 0)
        {
            // The method is worth its explanation, although another project does not load.
            failedLoad = failure;
        }

        var holders = HolderSection.Of(projects);
        var hasField =
            holders.WriteNamed(name, output) || (explanations is [] && FieldSection.Write(holders.All, name, output));
        explanations.ForEach(explanation => explanation.Write(holders, output));
        output.Write(costs);
        if (failedLoad is not null)
            throw failedLoad;
        if (explanations.Count == 0 && !hasField)
            throw new BadInputException(
                $"'{path}' has no field '{name}', and no such method with a body.{Suggestions(others, name)}"
            );

        void Explain(LoadedProject project)
        {
            projects.Add(project);
            var before = explanations.Count;
            foreach (var (declaration, method) in NamedMembers.In(project.Compilation))
            {
                if (!NamedMembers.Matches(method, name))
                    others.Add(method);
                else if (seen.Add((project.Path, declaration.SyntaxTree.FilePath, declaration.SpanStart)))
                    explanations.Add(Explanation.Of(project, declaration, method, isBrief));
            }

            if (showsCost && explanations.Count > before)
                AnalysisCost.Write(project, costs);
        }
    }

    private static IAsyncEnumerable<LoadedProject> LoadAsync(
        string path,
        AddedSettings settings,
        LoadOptions options
    ) =>
        Directory.Exists(path)
        || InputFile.IsProject(path)
        || InputFile.IsSolution(path)
        || SingleFile.HasDirectives(path)
            ? ProjectLoader.LoadAsync(path, settings, options)
            : new[] { SingleFile.Load(path, settings) }.ToAsyncEnumerable();

    /// <summary>All methods if they are few. Otherwise those with a similar name, or those of the named type.</summary>
    private static string Suggestions(List<IMethodSymbol> methods, string name)
    {
        var names = methods.Select(NamedMembers.NameOf).Distinct().ToList();
        if (names.Count <= MaxSuggestions)
            return $" Its methods: {string.Join(", ", names.DefaultIfEmpty("none"))}.";

        var parts = name.Split('.');
        var similar = methods
            .Where(method => method.Name.Contains(parts[^1], StringComparison.OrdinalIgnoreCase))
            .Concat(methods.Where(method => parts.Contains(method.ContainingType.Name)))
            .Select(method => $"{method.ContainingType.Name}.{NamedMembers.NameOf(method)}")
            .Distinct()
            .Take(MaxSuggestions)
            .ToList();
        return similar.Count == 0 ? "" : $" Similar methods: {string.Join(", ", similar)}.";
    }
}

/// <summary>Which member to explain, and how fully.</summary>
internal sealed record ExplainRequest(string Member, bool IsBrief, bool ShowsCost);
