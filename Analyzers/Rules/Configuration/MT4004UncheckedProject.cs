using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Paths.Members;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Configuration;

/// <summary>A project with <c>MemTraceRequiresCache</c> has no annotated cache, or the analysis of its holders has crashed.</summary>
/// <remarks><c>UncheckedProjects.targets</c> reports the other causes, and decides whether a build is a gate and how severe the rule is there.</remarks>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT4004UncheckedProject() : MemTraceAnalyzer(Descriptors.MT4004UncheckedProject)
{
    private const string LacksCache =
        "sets MemTraceRequiresCache, but none of its LendsMemory or TracksMemory annotations names a member. Correct MemTrace.Annotations.txt beside the project, or run 'memtrace init'. If the cache is gone, remove the property";

    private protected override void Register(RuleContext context)
    {
        var options = context.Start.Options;
        var inGate = BuildProperties.SeverityInGate(options);
        if (inGate is { } severity && BuildProperties.AsksForCache(options))
            context.Start.RegisterCompilationEndAction(end =>
            {
                if (!OwnCache.Exists(end.Compilation, end.Options, end.CancellationToken))
                    Report(end, severity, LacksCache);
            });

        if (context.Analysis.MayHaveHolders(context.Start.CancellationToken))
            context.Start.RegisterCompilationEndAction(end =>
            {
                if (context.Shown(end.CancellationToken).Basis.Holders(end.CancellationToken).Failure is { } failure)
                    Report(end, inGate ?? DiagnosticSeverity.Warning, WordsFor(failure));
            });
    }

    private static string WordsFor(string failure) =>
        $"is not checked for holders of cached bytes: {failure}. {Remedies.For(Failures.ReasonFor(failure).Remedy)}";

    private void Report(CompilationAnalysisContext end, DiagnosticSeverity severity, string cause) =>
        end.ReportDiagnostic(
            Diagnostic.Create(
                Descriptor,
                Location.None,
                severity,
                additionalLocations: null,
                properties: null,
                end.Compilation.AssemblyName,
                cause
            )
        );
}
