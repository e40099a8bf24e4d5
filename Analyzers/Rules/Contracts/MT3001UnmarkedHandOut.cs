using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Contracts;

/// <summary>A member that hands out an unreported copy without saying so.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT3001UnmarkedHandOut() : FlowRule(Descriptors.MT3001UnmarkedHandOut);
