using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Releasing;

/// <summary>Reported bytes that stay charged when any call throws.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT2002NotReleasedOnException() : FlowRule(Descriptors.MT2002NotReleasedOnException);
