using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A declared collection of buffers that nothing counts, wherever its bytes come from.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1011UncountedCollection() : FlowRule(Descriptors.MT1011UncountedCollection);
