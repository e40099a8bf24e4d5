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
        new(
            own.AdditionalFiles.AddRange(_annotations),
            checksPools ? new PoolsProvider(own.AnalyzerConfigOptionsProvider) : own.AnalyzerConfigOptionsProvider
        );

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

    private sealed class PoolsProvider(AnalyzerConfigOptionsProvider own) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } = new PoolsOptions(own.GlobalOptions);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => own.GetOptions(tree);

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => own.GetOptions(textFile);
    }

    private sealed class PoolsOptions(AnalyzerConfigOptions own) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value)
        {
            if (!KeyComparer.Equals(key, BuildProperties.Pools))
                return own.TryGetValue(key, out value);
            value = bool.TrueString;
            return true;
        }
    }
}
