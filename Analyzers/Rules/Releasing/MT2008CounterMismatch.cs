using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Releasing;

/// <summary>A counter that does not change with the collection that it measures.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT2008CounterMismatch() : FlowRule(Descriptors.MT2008CounterMismatch);
