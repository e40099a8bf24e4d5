using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Support;

#pragma warning disable RS1001, RS1012, RS1025, RS1026 // No compiler loads this analyzer, and it looks at no code.

/// <summary>
/// Keeps the compilation that the analyzers of a run get. It is a copy of the test's own, and has the contracts that they inferred.
/// </summary>
internal sealed class CompilationProbe : DiagnosticAnalyzer
{
    private (Compilation Compilation, AnalyzerOptions Options)? _seen;

    public Compilation Compilation => _seen!.Value.Compilation;

    public AnalyzerOptions Options => _seen!.Value.Options;

    /// <summary>An analyzer without a rule does not run.</summary>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
    [new("PROBE", "Never reported", "Never reported", "Test", DiagnosticSeverity.Warning, isEnabledByDefault: true)];

    public override void Initialize(AnalysisContext context) =>
        context.RegisterCompilationStartAction(start => _seen = (start.Compilation, start.Options));
}
