using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A short-lived copy of borrowed payload that is not reported.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1008PayloadCopied() : FlowRule(Descriptors.MT1008PayloadCopied);
