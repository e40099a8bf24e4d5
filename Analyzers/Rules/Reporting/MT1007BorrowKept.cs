using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A view that outlives the release of its copy, or cached bytes that are returned without an attribute.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1007BorrowKept() : FlowRule(Descriptors.MT1007BorrowKept);
