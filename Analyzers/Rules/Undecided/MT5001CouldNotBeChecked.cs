using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Undecided;

/// <summary>A copy or holder that the analysis lost track of, or a member on which it ran out of budget or failed.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT5001CouldNotBeChecked() : FlowRule(Descriptors.MT5001CouldNotBeChecked)
{
    private protected override bool SeesGeneratedCode => true;
}
