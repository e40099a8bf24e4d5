using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts.Gate;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Configuration;

/// <summary>A project with <c>MemTraceRequiresCache</c> has no annotated cache.</summary>
/// <remarks><c>UncheckedProjects.targets</c> reports the other causes, and decides when this one applies and how severe it is.</remarks>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT4004UncheckedProject() : MemTraceAnalyzer(Descriptors.MT4004UncheckedProject)
{
    private protected override void Register(RuleContext context)
    {
        if (BuildProperties.SeverityOfMissingCache(context.Start.Options) is not { } severity)
            return;

        context.Start.RegisterCompilationEndAction(end =>
        {
            if (OwnCache.Exists(end.Compilation, end.Options, end.CancellationToken))
                return;
            end.ReportDiagnostic(
                Diagnostic.Create(
                    Descriptor,
                    Location.None,
                    severity,
                    additionalLocations: null,
                    properties: null,
                    end.Compilation.AssemblyName
                )
            );
        });
    }
}
