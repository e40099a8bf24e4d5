using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Projects;

/// <summary>What the command line adds to a project's own settings.</summary>
/// <exception cref="BadInputException">An annotation file cannot be read, or has a name that the analyzer ignores.</exception>
internal sealed class AddedSettings(
    bool checksPools,
    IEnumerable<string> annotationFiles,
    bool checksLibraryCaches = false,
    bool checksBufferCollections = false
)
{
    private readonly ImmutableArray<AdditionalText> _annotations = [.. annotationFiles.Select(Read)];

    /// <summary>The analyzer shares its work only between runs that have the very same options.</summary>
    private readonly ConditionalWeakTable<AnalyzerOptions, AnalyzerOptions> _completed = [];

    public AnalyzerOptions AddTo(AnalyzerOptions own) =>
        _completed.GetValue(own, _ =>
            new(own.AdditionalFiles.AddRange(_annotations), new Provider(own.AnalyzerConfigOptionsProvider, this))
        );

    /// <summary>Adds an annotation file that is not on disk.</summary>
    public static AnalyzerOptions AddFile(AnalyzerOptions own, string path, string text) =>
        new(own.AdditionalFiles.Add(new TextFile(path, SourceText.From(text))), own.AnalyzerConfigOptionsProvider);

    /// <summary>Null if the project's own value applies. The tool follows references in runs of its own.</summary>
    private string? ValueOf(string key)
    {
        var isTurnedOn =
            Is(BuildProperties.AllUndecided)
            || (checksPools && Is(BuildProperties.Pools))
            || (checksLibraryCaches && Is(BuildProperties.LibraryCaches))
            || (checksBufferCollections && Is(BuildProperties.BufferCollections));
        return isTurnedOn ? bool.TrueString
            : Is(BuildProperties.FollowReferences) ? bool.FalseString
            : null;

        bool Is(string property) => AnalyzerConfigOptions.KeyComparer.Equals(key, property);
    }

    private static AdditionalText Read(string path)
    {
        var text = SourceText.From(InputFile.Read(path));
        var file = new TextFile(Path.GetFullPath(path), text);
        return AnnotationFile.IsAnnotationFile(file)
            ? file
            : throw new BadInputException(
                $"MemTrace does not read '{path}'. Rename it to 'MemTrace.Annotations.txt' or 'MemTrace.Annotations.<name>.txt'."
            );
    }

    private sealed class TextFile(string path, SourceText text) : AdditionalText
    {
        public override string Path => path;

        public override SourceText GetText(CancellationToken cancellationToken = default) => text;
    }

    private sealed class Provider(AnalyzerConfigOptionsProvider own, AddedSettings added)
        : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } = new Properties(own.GlobalOptions, added);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => own.GetOptions(tree);

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => own.GetOptions(textFile);
    }

    private sealed class Properties(AnalyzerConfigOptions own, AddedSettings added) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value)
        {
            value = added.ValueOf(key);
            return value is not null || own.TryGetValue(key, out value);
        }
    }
}
