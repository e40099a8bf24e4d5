using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>Explains each member that has the given name, in one file, a project or a solution.</summary>
internal static class ExplainCommand
{
    public const string Description = "Explains why a method or a holder has a finding, or why it has none.";
    private const int MaxSuggestions = 20;

    /// <summary>Returns 0 if the method was explained, whatever its verdicts are, and 1 for bad input.</summary>
    public static Task<int> RunAsync(string[] args, TextWriter output, TextWriter error)
    {
        var arguments = new ExplainArguments();
        var usage =
            "dotnet run --project Tools/Explain -c Release -- <file|project|solution|folder> <Method|Type.Method> [--brief] [--stats]";
        return new ToolCommand(Description, usage)
        {
            Arguments = [arguments.Member],
            Options = [arguments.Brief, arguments.Stats],
        }.RunAsync(args, output, error, (path, settings, parsed) =>
            ExplainAsync(path, settings, new(), arguments.Read(parsed), output)
        );
    }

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
        var explained = new Dictionary<(string Project, string File, int Position), SyntaxNode>();
        List<LoadedProject> projects = [];
        await foreach (var project in LoadAsync(path, settings, options))
        {
            projects.Add(project);
            var before = explained.Count;
            foreach (var (declaration, method) in NamedMembers.In(project.Compilation))
            {
                if (!NamedMembers.Matches(method, name))
                    others.Add(method);
                else if (
                    explained.TryAdd(
                        (project.Path, declaration.SyntaxTree.FilePath, declaration.SpanStart),
                        declaration
                    )
                )
                    Explanation.Write(project, declaration, method, isBrief, output);
            }

            if (showsCost && explained.Count > before)
                AnalysisCost.Write(project, output);
        }

        var hasHolders = HolderSection.Write(projects, name, [.. explained.Values], output);
        if (explained.Count == 0 && !hasHolders)
            throw new BadInputException($"'{path}' has no method '{name}' with a body.{Suggestions(others, name)}");
    }

    private static IAsyncEnumerable<LoadedProject> LoadAsync(
        string path,
        AddedSettings settings,
        LoadOptions options
    ) =>
        Directory.Exists(path) || InputFile.IsProject(path) || InputFile.IsSolution(path)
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
