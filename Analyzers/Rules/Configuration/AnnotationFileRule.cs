using Microsoft.CodeAnalysis;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;

namespace MemTrace.Analyzers.Rules.Configuration;

/// <summary>Base of the rules that look at the lines of the project's annotation files.</summary>
public abstract class AnnotationFileRule : MemTraceAnalyzer
{
    private protected AnnotationFileRule(DiagnosticDescriptor descriptor)
        : base(descriptor)
    {
    }

    /// <summary>Whether the rule reports mistakes, or the lines that may be right for another project or version.</summary>
    private protected abstract bool ReportsMistakes { get; }

    private protected sealed override void Register(RuleContext context)
    {
        if (!context.Start.Options.AdditionalFiles.Any(AnnotationFile.IsAnnotationFile))
            return;

        var analysis = context.Analysis;
        context.Start.RegisterAdditionalFileAction(file =>
        {
            var path = file.AdditionalFile.Path;
            var options = file.Options.AnalyzerConfigOptionsProvider.GlobalOptions;
            var isPackage = AnnotationFileOrigin.IsPackage(path, options);
            var isShared = AnnotationFileOrigin.IsShared(path, options);
            foreach (var (line, problem) in analysis.Annotations(file.CancellationToken).Problems.Get(file.CancellationToken)[path])
            {
                var isMistake = problem.Kind switch
                {
                    AnnotationProblemKind.Invalid => true,
                    _ when line.IsUndecodable => !isPackage,
                    AnnotationProblemKind.Mismatch => !isPackage,
                    AnnotationProblemKind.MayExistElsewhere => !isPackage && !isShared,
                    AnnotationProblemKind.MovedOrRenamed => !isPackage && !AnnotationFileOrigin.IsOutsideProject(path, options),
                    _ => false,
                };
                if (isMistake == ReportsMistakes)
                    file.ReportDiagnostic(BulkSeverity.Create(Descriptor, Location.Create(path, line.Span, line.Position), file.Options.AnalyzerConfigOptionsProvider.GetOptions(file.AdditionalFile), problem.ToString()));
            }
        });
    }
}
