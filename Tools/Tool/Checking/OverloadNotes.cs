using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Contracts.Lookup;
using MemTrace.Analyzers.Findings;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Checking;

/// <summary>Names the annotation lines without a parameter list that leave out an overload. A new parameterless overload takes such a line over.</summary>
internal static class OverloadNotes
{
    public static IEnumerable<string> Of(LoadedProject project, string solutionFolder)
    {
        var resolver = new AnnotationResolver(project.Compilation, default);
        return from file in AnnotationFile.ReadAll(project.Options.AdditionalFiles, default)
            where
                !AnnotationFileOrigin.IsPackage(file.Path, project.Options.AnalyzerConfigOptionsProvider.GlobalOptions)
            from line in file.Lines
            from target in ParameterlessTargets(line.Annotation, resolver)
            let others = OverloadsLeftOutBy(target, project).Select(Quote.Symbol).ToList()
            where others.Count > 0
            select $"{Path.GetRelativePath(solutionFolder, file.Path)}({line.Position.Start.Line + 1}) applies to {Quote.Symbol(target.Member)}, "
                + $"and not to {Quote.Alternatives(others)}. Write a line with a parameter list for each overload that you mean.";
    }

    private static IEnumerable<AnnotationTarget> ParameterlessTargets(
        MemoryAnnotation? line,
        AnnotationResolver resolver
    ) =>
        line is not null && MemberPatternParser.Parse(line.Member, out _) is { Parameters: null }
            ? resolver
                .Resolve(line, out _, out _, explainMissing: false)
                .Where(target => target.Member is IMethodSymbol { Parameters: [] })
            : [];

    /// <summary>Those that could have the attribute, and get it neither from a line nor from their source.</summary>
    private static IEnumerable<ISymbol> OverloadsLeftOutBy(AnnotationTarget target, LoadedProject project)
    {
        var mark = target.Annotation.Mark;
        var lines = SharedAnalysis.Of(project.Compilation, project.Options).Annotations(default).Targets;
        return from overload in target.Member.ContainingType.GetMembers(target.Member.Name)
            where Applicability.Problem(new AppliedMark(mark, overload, target.Annotation.OnReturn, [])) is null
            where !lines.Any(line => line.Annotation.Mark.Kind == mark.Kind && SymbolFacts.Same(line.Member, overload))
            where !overload.GetAttributes().Any(attribute => MemoryMark.TryRead(attribute)?.Kind == mark.Kind)
            select overload;
    }
}
