using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Undecided;

/// <summary>The holder analysis has reached a limit, and does not know where some bytes of a lender end up.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT5002AnalysisStopped() : MemTraceAnalyzer(Descriptors.MT5002AnalysisStopped)
{
    private protected override bool SeesGeneratedCode => true;

    private protected override void Register(RuleContext context)
    {
        if (BuildProperties.LevelOf(context.Start.Options).WarnsOfLimits)
            HolderReporting.Register(context, Descriptor);
    }
}
