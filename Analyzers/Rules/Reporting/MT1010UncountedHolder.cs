using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A field, task or <c>await</c> that keeps cached bytes, or a copy of them, which nothing counts.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1010UncountedHolder() : FlowRule(Descriptors.MT1010UncountedHolder)
{
    private protected override bool SeesGeneratedCode => true;
}
