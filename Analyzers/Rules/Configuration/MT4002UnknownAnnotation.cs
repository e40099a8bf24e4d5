using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Configuration;

/// <summary>A line of an annotation file that has no effect here, but may be right for another project or version.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT4002UnknownAnnotation() : AnnotationFileRule(Descriptors.MT4002UnknownAnnotation)
{
    private protected override bool ReportsMistakes => false;
}
