using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>The additional file in which <c>FollowReferences.targets</c> describes the projects below the analyzed one.</summary>
/// <remarks>
/// Each line is <c>key=value</c>. A <c>project</c> line starts a <see cref="ProjectList"/>. These lines come before the first:
/// <code>
/// below=assembly name|project file|path of its list, if it has the package
/// copy=name of an additional file|path of the file that it is a copy of
/// </code>
/// </remarks>
internal sealed class ReferenceManifest
{
    public const string FileName = "manifest.memtrace";

    public static readonly ReferenceManifest Empty = new([], []);

    /// <summary>The fields of the <c>below</c> lines, by assembly name.</summary>
    private readonly ILookup<string, string[]> _below;

    private ReferenceManifest(IEnumerable<string> lines, ImmutableArray<AdditionalText> additionalFiles)
    {
        var sections = Sections(lines);
        var header = sections[0];
        var copies =
            from fields in header["copy"].Select(value => value.Split(['|'], 2))
            join file in additionalFiles on fields[0] equals Path.GetFileName(file.Path)
            select new CopiedFile(fields.Last(), file);
        var files = copies.ToLookup<AdditionalText, string>(file => file.Path);
        _below = header["below"].Select(value => value.Split('|')).ToLookup(fields => fields[0]);

        // A project may be listed for several frameworks. The analyzed project's own reference comes first.
        Lists =
        [
            .. sections
                .Skip(1)
                .Select(section => new ProjectList(section, files))
                .GroupBy(list => list.Name, (_, lists) => lists.First()),
        ];
    }

    public ImmutableArray<ProjectList> Lists { get; }

    public static ReferenceManifest Read(AnalyzerOptions options, CancellationToken cancellationToken)
    {
        var manifest = options.AdditionalFiles.FirstOrDefault(file => Path.GetFileName(file.Path) == FileName);
        return manifest?.GetText(cancellationToken) is { } text
            ? new(text.Lines.Select(line => line.ToString()), options.AdditionalFiles)
            : Empty;
    }

    public ProjectList? ListOf(string name) => Lists.FirstOrDefault(list => list.Name == name);

    /// <summary>Why the build has not passed a project's source. Null if it has, or if the assembly is not a project.</summary>
    public string? WhyUnreadable(string name)
    {
        if (ListOf(name) is { } list)
            return list.MissingFile is { } path ? $"the file '{Path.GetFileName(path)}' of '{name}' is missing" : null;

        return _below[name].FirstOrDefault() switch
        {
            null => null,
            [_, var project, ""] when project.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase) =>
                $"'{name}' does not reference this version of the package MemTrace.Analyzers",
            [_, _, ""] => $"'{name}' is not a C# project",
            _ => $"'{name}' has not been built with MemTrace yet",
        };
    }

    private static List<ILookup<string, string>> Sections(IEnumerable<string> lines)
    {
        List<List<(string Key, string Value)>> sections =
        [
            [],
        ];
        foreach (var line in lines)
        {
            if (line.Split(['='], 2) is not [var key, var value])
                continue;
            if (key == ProjectList.NameKey)
                sections.Add([]);
            sections[^1].Add((key, value));
        }

        return sections.ConvertAll(section => section.ToLookup(entry => entry.Key, entry => entry.Value));
    }

    /// <summary>The text of a copy under the path of its original.</summary>
    private sealed class CopiedFile(string path, AdditionalText copy) : AdditionalText
    {
        public override string Path => path;

        public override SourceText GetText(CancellationToken cancellationToken = default) =>
            // The compiler fails the build for an additional file that it cannot read.
            copy.GetText(cancellationToken) ?? SourceText.From("");
    }
}
