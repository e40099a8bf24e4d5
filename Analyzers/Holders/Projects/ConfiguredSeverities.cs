using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>The severities in a project's <c>.editorconfig</c> and global files, which are parsed on first use.</summary>
internal sealed class ConfiguredSeverities(List<(string Path, string Text)> files) : SyntaxTreeOptionsProvider
{
    private readonly CancellableLazy<AnalyzerConfigSet> _configs = new(_ =>
        AnalyzerConfigSet.Create(files.Select(file => AnalyzerConfig.Parse(file.Text, file.Path)).ToList())
    );

    public override GeneratedKind IsGenerated(SyntaxTree tree, CancellationToken cancellationToken) =>
        GeneratedKind.Unknown;

    public override bool TryGetDiagnosticValue(
        SyntaxTree tree,
        string diagnosticId,
        CancellationToken cancellationToken,
        out ReportDiagnostic severity
    ) =>
        _configs
            .Get(cancellationToken)
            .GetOptionsForSourcePath(tree.FilePath)
            .TreeOptions.TryGetValue(diagnosticId, out severity);

    public override bool TryGetGlobalDiagnosticValue(
        string diagnosticId,
        CancellationToken cancellationToken,
        out ReportDiagnostic severity
    ) => _configs.Get(cancellationToken).GlobalConfigOptions.TreeOptions.TryGetValue(diagnosticId, out severity);
}
