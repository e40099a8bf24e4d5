using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A declared collection of buffers that nothing counts, wherever its bytes come from.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1011UncountedCollection() : MemTraceAnalyzer(Descriptors.MT1011UncountedCollection)
{
    private protected override void Register(RuleContext context)
    {
        if (!BuildProperties.ChecksBufferCollections(context.Start.Options))
            return;
        var analysis = context.Analysis;
        context.RegisterFindings(file =>
            analysis.Collections(file.CancellationToken).In(file.SemanticModel.SyntaxTree, file.CancellationToken)
        );
    }
}
