using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Contracts;

/// <summary>A member that reports a parameter without saying so.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT3005UnmentionedReport() : FlowRule(Descriptors.MT3005UnmentionedReport);
