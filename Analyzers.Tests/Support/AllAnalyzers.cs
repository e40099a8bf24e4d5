using System.Collections.Immutable;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Every analyzer of the product.</summary>
internal static class AllAnalyzers
{
    public static ImmutableArray<DiagnosticAnalyzer> Instances { get; } =
    [
        .. typeof(MemTraceAnalyzer)
            .Assembly.GetTypes()
            .Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(DiagnosticAnalyzer)))
            .OrderBy(type => type.Name, StringComparer.Ordinal)
            .Select(type => (DiagnosticAnalyzer)Activator.CreateInstance(type)!),
    ];

    /// <summary>Makes every rule a warning, suggestions included.</summary>
    public static ImmutableDictionary<string, ReportDiagnostic> Severities { get; } =
        Instances
            .SelectMany(analyzer => analyzer.SupportedDiagnostics.DistinctBy(rule => rule.Id))
            .Select(rule => rule.Id)
            .Distinct()
            .ToImmutableDictionary(id => id, _ => ReportDiagnostic.Warn);

    /// <summary>Test programs share files and references, as an editor's snapshots do. With these options, none gets the findings of another.</summary>
    public static AnalyzerOptions OfOneBuild(AnalyzerOptions? options = null) =>
        options is null
            ? OfOneBuild(new([]))
            : new(options.AdditionalFiles.Add(new TextFile("/Build.txt", "")), options.AnalyzerConfigOptionsProvider);

    /// <summary>
    /// The findings of all rules, in source order. Fails the test if the code does not compile or an analyzer throws.
    /// </summary>
    public static async Task<ImmutableArray<Diagnostic>> RunAsync(
        Compilation compilation,
        AnalyzerOptions options,
        params DiagnosticAnalyzer[] others
    )
    {
        ImmutableArray<Diagnostic> diagnostics = await compilation
            .WithOptions(compilation.Options.WithSpecificDiagnosticOptions(Severities))
            .WithAnalyzers(Instances.AddRange(others), OfOneBuild(options))
            .GetAllDiagnosticsAsync(TestContext.Current.CancellationToken);

        string[] errors =
        [
            .. diagnostics
                .Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error || diagnostic.Id == "AD0001")
                .Select(error => error.ToString()),
        ];
        Assert.True(errors.Length == 0, string.Join('\n', errors));
        return
        [
            .. diagnostics
                .Where(diagnostic => Severities.ContainsKey(diagnostic.Id))
                .OrderBy(finding => finding.Location.SourceSpan.Start),
        ];
    }
}
