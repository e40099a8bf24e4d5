using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts.Lookup;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Contracts.AnnotationProblemKind;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// What the annotation files of a project mean in one compilation. The contracts and the diagnostics both come from
/// here, so every line has a target or a problem.
/// </summary>
/// <param name="Targets">The attributes to apply. The first of a kind for a symbol counts.</param>
/// <param name="Problems">The problems of each file, by its path.</param>
internal sealed record ProjectAnnotations(
    ImmutableArray<AnnotationTarget> Targets,
    CancellableLazy<ILookup<string, (AnnotationLine Line, AnnotationProblem Problem)>> Problems
)
{
    private const string WrongEncoding =
        "The line has a character that is not valid UTF-8. The file may be in Windows-1252 or another code page. Save it as UTF-8";

    /// <summary>The project has set <c>MemTracePools</c>.</summary>
    public bool ChecksPools { get; init; }

    public static ProjectAnnotations Resolve(
        Compilation compilation,
        ImmutableArray<AdditionalText> additionalFiles,
        CancellationToken cancellationToken
    )
    {
        AnnotationResolver? resolver = null;
        var lines = new List<ResolvedLine>();
        foreach (var file in AnnotationFile.ReadAll(additionalFiles, cancellationToken))
        {
            foreach (var line in file.Lines)
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (line.Annotation is null)
                {
                    lines.Add(new(file.Path, line, [], false, new(Invalid, line.Error!)));
                    continue;
                }

                resolver ??= new AnnotationResolver(compilation, cancellationToken);
                var targets = resolver.Resolve(
                    line.Annotation,
                    out var isForAllOverloads,
                    out var problem,
                    explainMissing: false
                );
                lines.Add(new(file.Path, line, targets, isForAllOverloads, problem));
            }
        }

        // The first line for a symbol wins, but a line for one overload wins over a line for all of them.
        var winners = new Dictionary<(string, int, MemoryAttributeKind), ResolvedLine>();
        var problems = new List<ResolvedLine>();
        var applied = ImmutableArray.CreateBuilder<AnnotationTarget>();
        foreach (var line in lines.OrderBy(line => line.IsForAllOverloads))
        {
            var conflicts = new List<AnnotationProblem?>();
            foreach (var target in line.Targets)
            {
                var key = (target.Annotation.Member, target.Annotation.Parameter, target.Annotation.Mark.Kind);
                if (!winners.TryGetValue(key, out var winner))
                    winners[key] = winner = line;
                applied.Add(target);
                conflicts.Add(Conflict(line, target, winner));
            }

            if (line.Problem is not null || !conflicts.Contains(null))
                problems.Add(line with { Problem = line.Problem ?? conflicts.FirstOrDefault() });
        }

        // The lines of references come last, so a project can replace one for itself.
        applied.AddRange(ImportedAnnotations.Of(compilation, cancellationToken));
        return new(applied.ToImmutable(), new(token => Explain(problems, new AnnotationResolver(compilation, token))));
    }

    /// <summary>Explaining a missing member searches all references. The diagnostics of a source file do not wait for that.</summary>
    private static ILookup<string, (AnnotationLine, AnnotationProblem)> Explain(
        List<ResolvedLine> lines,
        AnnotationResolver resolver
    ) =>
        lines.ToLookup(
            line => line.Path,
            line =>
            {
                var problem = line.Problem;
                if (problem is null)
                    resolver.Resolve(line.Line.Annotation!, out _, out problem);
                return (line.Line, line.Line.IsUndecodable ? problem! with { Message = WrongEncoding } : problem!);
            }
        );

    /// <summary>Another file or an attribute in source may override a line on purpose. A file that contradicts itself is wrong.</summary>
    private static AnnotationProblem? Conflict(ResolvedLine line, AnnotationTarget target, ResolvedLine winner)
    {
        var mark = target.Annotation.Mark;
        if (winner.Line.Annotation!.Mark != mark)
        {
            var place = $"Line {winner.Line.Position.Start.Line + 1}";
            return winner.Path == line.Path
                ? new(Mismatch, $"{place} {Gives()}. Merge the two lines or remove one")
                : new(Unused, $"{place} of '{Path.GetFileName(winner.Path)}' {Gives()}, so this line has no effect");
        }

        return target
            .Symbol.GetAttributes()
            .Select(MemoryMark.TryRead)
            .Any(other => other?.Kind == mark.Kind && other != mark)
            ? new(Unused, $"The source code {Gives()}, so this line has no effect")
            : null;

        string Gives() =>
            $"already gives {Quote.Symbol(target.Member)} the attribute '{MemoryAttributeNames.ShortName(mark.Kind)}' with other arguments";
    }

    private sealed record ResolvedLine(
        string Path,
        AnnotationLine Line,
        ImmutableArray<AnnotationTarget> Targets,
        bool IsForAllOverloads,
        AnnotationProblem? Problem
    );
}
