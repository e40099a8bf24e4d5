using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.Analyzers.Rules;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;

namespace MemTrace.CodeFixes.Releasing;

/// <summary>Releases on every path: by <c>using</c>, or by try/finally; a copy that a field keeps is left to the field.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT2001ReleaseFix)), Shared]
public sealed class MT2001ReleaseFix() : MemTraceFix("MT2001", "MT2002")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault)
    {
        // What is kept is released later, by whoever keeps it.
        if (fault.IsKept)
            return [Ownership.Proposal(fault)];
        // Other code may keep the buffer or a slice of it. After a release, the pool would give the same memory to a second user.
        var needsReview = fault.Subject == SubjectKind.Buffer && LocalUses.MayBePassedOn(fault);
        return ReleaseProposals(fault).Select(proposal => proposal with { NeedsReview = needsReview });
    }

    private static IEnumerable<FixProposal> ReleaseProposals(Fault fault)
    {
        yield return new FixProposal($"Report {fault.CopyName} instead of a number", "MemTrace.MT2001.Copy", WholeReport.ByCopy(fault));
        yield return new FixProposal("Release the copy before it is replaced or removed", "MemTrace.MT2001.Lost", OwnedLosses.Edits(fault, ReleaseWriter.Ways));
        yield return new FixProposal($"Release {fault.CopyName} with 'using'", "MemTrace.MT2001.Using", Usings(fault));
        yield return new FixProposal($"Release {fault.CopyName} in a 'finally' block", "MemTrace.MT2001.Finally", Finallies(fault));
        yield return new FixProposal($"Release {fault.CopyName} on the path that misses it", "MemTrace.MT2001.Path", MissingPath.Edits(fault, ReleaseWriter.Ways)) { MayTakeSeveral = true };
    }

    private static IEnumerable<SourceEdit> Usings(Fault fault)
    {
        var releases = Releases(fault);
        if (!fault.HasReleaseHalf || releases.Any(release => EarlyRelease.Is(fault, release)))
            yield break;
        foreach (var place in CopyPlaces.Of(fault).Where(static place => place.WriteUsing is not null))
        {
            foreach (var edit in WholeReport.ByCopy(fault, Using))
                yield return edit;
            yield return Using();
            if (releases.Length > 0)
                yield return place.WriteUsing!([]);

            SourceEdit Using() => DeadCode.Remove(place.WriteUsing!([]), fault.Source, Bodies.Member(fault.Acquisition), releases, [], fault.CancellationToken);
        }
    }

    private static IEnumerable<SourceEdit> Finallies(Fault fault)
    {
        var releases = Releases(fault);
        var early = releases.Where(release => EarlyRelease.Is(fault, release)).ToArray();
        foreach (var place in CopyPlaces.Of(fault).Where(place => place.Symbol is ILocalSymbol or IParameterSymbol && LocalUses.IsReadOnly(fault, place.Symbol.Name)))
        {
            if (Rest(fault, place) is not { Length: > 0 } rest)
                continue;
            if (early.Length != 0)
            {
                if (early is [var last] && last == releases[^1] && EarlyRelease.InFinally(WithoutReleases(), rest, last) is { } edit)
                    yield return edit;
                continue;
            }

            foreach (var way in ReleaseWriter.Ways(fault, place).Take(3))
            {
                foreach (var edit in WholeReport.ByCopy(fault, InFinally))
                    yield return edit;
                yield return InFinally();

                // The last release moves with its comments.
                SourceEdit InFinally() => WithoutReleases().WrapInTry(
                    rest, releases is [.., var moved] && way is [{ Body.IsDefault: true } line] ? [NewStatement.Moved(moved) with { Head = line.Head }] : way);
            }
        }

        SourceEdit WithoutReleases() => releases.Aggregate(new SourceEdit(fault.Source), static (edit, release) => edit.Remove(release));
    }

    /// <summary>The statements after the copy was made, to the end of what surrounds them; those that only end a switch section stay out.</summary>
    private static StatementSyntax[]? Rest(Fault fault, CopyPlace place)
    {
        // A number is subtracted only after it was added.
        if (!fault.HasReleaseHalf)
            return fault.Calls.Reports is [{ Statement: { } report }] ? Behind(report) : null;
        if (fault.Acquisition is ParameterSyntax)
            return Bodies.Of(Bodies.Around(fault.Acquisition)) is BlockSyntax body ? [.. body.Statements] : null;
        var statement = fault.Acquisition.AncestorsAndSelf().OfType<StatementSyntax>().FirstOrDefault();
        // What a condition binds is there where the condition holds.
        if (statement is IfStatementSyntax { Statement: BlockSyntax inner } test && test.Condition.Span.Contains(fault.Acquisition.Span))
            return inner.Span.Contains(place.Position) ? [.. inner.Statements] : Behind(statement);
        return statement is null ? null : Behind(statement);
    }

    private static StatementSyntax[]? Behind(StatementSyntax statement)
    {
        SyntaxList<StatementSyntax>? list = statement.Parent switch
        {
            BlockSyntax block => block.Statements,
            SwitchSectionSyntax section => section.Statements,
            _ => null,
        };
        if (statement.Parent is GlobalStatementSyntax { Parent: CompilationUnitSyntax unit })
        {
            return [.. unit.Members.OfType<GlobalStatementSyntax>().Select(static global => global.Statement)
                .SkipWhile(other => other != statement).Skip(1).TakeWhile(static other => other is not LocalFunctionStatementSyntax)];
        }

        return list?.SkipWhile(other => other != statement).Skip(1).Where(static other => other is not BreakStatementSyntax).ToArray();
    }

    /// <summary>Statements that release the copy: with <c>using</c> they would be the second.</summary>
    private static StatementSyntax[] Releases(Fault fault) =>
        [.. fault.Calls.Releases.Where(release => !release.IsAmount || !fault.HasReleaseHalf).Select(static release => release.Statement).OfType<StatementSyntax>()];
}
