using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>Copied bytes that no path reports.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1001NeverReported() : FlowRule(Descriptors.MT1001NeverReported);
