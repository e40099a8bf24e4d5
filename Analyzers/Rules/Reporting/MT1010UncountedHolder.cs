using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A field, task or <c>await</c> that keeps cached bytes, or a copy of them, which nothing counts.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1010UncountedHolder() : MemTraceAnalyzer(Descriptors.MT1010UncountedHolder)
{
    private protected override bool SeesGeneratedCode => true;

    private protected override void Register(RuleContext context) => HolderReporting.Register(context, Descriptor);
}
