using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Configuration;

/// <summary>A line of an annotation file that is a mistake: bad syntax, a typo, or an attribute that does not apply.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT4001UnreadableAnnotation() : AnnotationFileRule(Descriptors.MT4001UnreadableAnnotation)
{
    private protected override bool ReportsMistakes => true;
}
