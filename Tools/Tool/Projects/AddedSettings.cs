using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Options;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Projects;

/// <summary>What the command line adds to a project's own settings.</summary>
/// <exception cref="BadInputException">An annotation file cannot be read, or has a name that the analyzer ignores.</exception>
internal sealed class AddedSettings(bool checksPools, IEnumerable<string> annotationFiles)
{
    private readonly ImmutableArray<AdditionalText> _annotations = [.. annotationFiles.Select(Read)];

    public AnalyzerOptions AddTo(AnalyzerOptions own) =>
        new(own.AdditionalFiles.AddRange(_annotations), new Provider(own.AnalyzerConfigOptionsProvider, checksPools));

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

    private sealed class Provider(AnalyzerConfigOptionsProvider own, bool checksPools) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } = new Properties(own.GlobalOptions, checksPools);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => own.GetOptions(tree);

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => own.GetOptions(textFile);
    }

    private sealed class Properties(AnalyzerConfigOptions own, bool checksPools) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value)
        {
            // The tool follows references once for the whole solution, and not in each executable.
            value =
                KeyComparer.Equals(key, BuildProperties.FollowReferences) ? bool.FalseString
                : KeyComparer.Equals(key, BuildProperties.Pools) && checksPools ? bool.TrueString
                : null;
            return value is not null || own.TryGetValue(key, out value);
        }
    }
}
