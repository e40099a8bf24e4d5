using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Releasing;

/// <summary>Bytes that are added to one trace and subtracted from another.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT2006WrongTrace() : FlowRule(Descriptors.MT2006WrongTrace);
