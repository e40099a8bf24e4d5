using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Undecided;

/// <summary>The flow from a lender has reached a limit, the paths of a member have used up their budget, or a member is too large.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT5002AnalysisStopped() : FlowRule(Descriptors.MT5002AnalysisStopped)
{
    private protected override bool SeesGeneratedCode => true;
}
