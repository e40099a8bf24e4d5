using System.Collections.Immutable;
using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules;

/// <summary>Base of all rules: one rule, one descriptor, and a registration that is written here once.</summary>
public abstract class MemTraceAnalyzer : DiagnosticAnalyzer
{
    private protected MemTraceAnalyzer(DiagnosticDescriptor descriptor)
    {
        Descriptor = descriptor;
        SupportedDiagnostics = [descriptor];
    }

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; }

    /// <summary>Set by a tool that makes the rule for one run. Null in a compiler or an editor.</summary>
    internal SharedAnalysis? GivenAnalysis { get; set; }

    private protected DiagnosticDescriptor Descriptor { get; }

    /// <summary>Whether the rule leaves out generated code itself, so that it can show a holder in a Razor file.</summary>
    private protected virtual bool SeesGeneratedCode => false;

    /// <inheritdoc/>
    public sealed override void Initialize(AnalysisContext context)
    {
        // Whether code is generated can be configured; it is not looked at unless the configuration says that it is not generated.
        context.ConfigureGeneratedCodeAnalysis(SeesGeneratedCode ? GeneratedCodeAnalysisFlags.Analyze | GeneratedCodeAnalysisFlags.ReportDiagnostics : GeneratedCodeAnalysisFlags.None);
        context.EnableConcurrentExecution();
        context.RegisterCompilationStartAction(start => Register(new RuleContext(start, GivenAnalysis)));
    }

    /// <summary>Registers what the rule looks at; nothing where the compilation gives no reason to.</summary>
    private protected abstract void Register(RuleContext context);
}
