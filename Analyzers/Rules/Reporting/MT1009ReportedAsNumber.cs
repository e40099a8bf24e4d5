using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A byte count that goes to a trace which accepts the copy itself.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1009ReportedAsNumber() : FlowRule(Descriptors.MT1009ReportedAsNumber);
