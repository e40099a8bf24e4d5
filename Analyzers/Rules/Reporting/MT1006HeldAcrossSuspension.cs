using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A copy that is still unreported where the member may be suspended or abandoned, or where it enters a queue.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1006HeldAcrossSuspension() : FlowRule(Descriptors.MT1006HeldAcrossSuspension);
