using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Lets the compilations in one compiler server share the trees of a project that they all follow. Thread-safe.</summary>
internal static class SyntaxTreeCache
{
    /// <summary>
    /// A file that two projects compile has two trees, because a tree identifies its project. The references are weak, so an idle
    /// server keeps no source alive.
    /// </summary>
    private static readonly ConcurrentDictionary<(string Project, string Path), WeakReference<SyntaxTree>> Trees =
        new();

    public static SyntaxTree Parse(
        string project,
        AdditionalText file,
        CSharpParseOptions options,
        CancellationToken cancellationToken
    )
    {
        var key = (project, file.Path);
        var text = file.GetText(cancellationToken)!;
        if (Trees.TryGetValue(key, out var entry) && entry.TryGetTarget(out var known) && IsCurrent(known))
            return known;

        var parsed = CSharpSyntaxTree.ParseText(text, options, file.Path, cancellationToken);
        Trees[key] = new(parsed);
        return parsed;

        bool IsCurrent(SyntaxTree tree) =>
            tree.Options.Equals(options) && tree.GetText(cancellationToken).ContentEquals(text);
    }
}
