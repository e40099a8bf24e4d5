using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Configuration;

/// <summary>Reports each invalid value of an option once, however many files it applies to.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT4003InvalidOption() : MemTraceAnalyzer(Descriptors.MT4003InvalidOption)
{
    private const string InConfigFile = "in .editorconfig or .globalconfig";

    private protected override void Register(RuleContext context) =>
        context.Start.RegisterCompilationEndAction(end =>
        {
            var provider = end.Options.AnalyzerConfigOptionsProvider;
            var values = end
                .Compilation.SyntaxTrees.Select(provider.GetOptions)
                .Prepend(provider.GlobalOptions)
                .Select(AnalysisOptions.InvalidExceptionsValue)
                .OfType<string>()
                .Distinct(StringComparer.OrdinalIgnoreCase);

            foreach (var value in values)
                Report(AnalysisOptions.Exceptions, value, $"'explicit' or 'all' {InConfigFile}");
            if (BuildProperties.InvalidPoolsValue(end.Options) is { } pools)
                Report(BuildProperties.Pools, pools, $"'true' or 'false' {InConfigFile}");

            // The compiler does not tell analyzers which configuration file a value comes from.
            void Report(string option, string value, string validValues) =>
                end.ReportDiagnostic(
                    BulkSeverity.Create(Descriptor, Location.None, provider.GlobalOptions, option, value, validValues)
                );
        });
}
