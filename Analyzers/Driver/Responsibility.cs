using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Driver;

/// <summary>
/// Decides whose verdict counts where a member and its callers have both seen a copy. A member whose callers are all in sight
/// may rely on them: on their arguments, on the state of its object, and on what they do afterwards.
/// </summary>
internal sealed class Responsibility(MemberChecks members)
{
    /// <summary>How many levels of callers are asked to confirm a fault.</summary>
    private const int ConfirmingLevels = 3;

    private MemberIndex Index => members.Context.Index;

    /// <summary>The verdicts that a check answers for itself.</summary>
    public IEnumerable<Verdict> Of(MemberCheck check) =>
        check
            .Outcome.Verdicts.Select(verdict => InOwnCode(verdict, check.Method))
            .OfType<Verdict>()
            .Select(verdict => Hear(check, verdict, []))
            .OfType<Verdict>();

    /// <summary>
    /// Moves a verdict that lies in another type to a place where this member has had the copy. Null if there is none, because then
    /// the check of that other type has the same verdict.
    /// </summary>
    public static Verdict? InOwnCode(Verdict verdict, ISymbol member)
    {
        var home = member.OutermostType().DeclaringSyntaxReferences;
        var copy = verdict.Example?.Copy;
        Site?[] places = [verdict.Site, verdict.Origin?.Site, copy?.RemovedAt, copy?.LastEvent, verdict.Doubt?.Site];
        return places.FirstOrDefault(IsHome) is { } own ? verdict with { Site = own } : null;

        bool IsHome(Site? site) =>
            site is SourceSite place
            && home.Any(part =>
                part.SyntaxTree == place.Tree && (part.Span.Contains(place.Span) || IsInFileLocalType(place))
            );
    }

    /// <summary>Such a type is a helper of the others in its file, and has no other users.</summary>
    private static bool IsInFileLocalType(SourceSite site) =>
        site
            .Node.AncestorsAndSelf()
            .OfType<TypeDeclarationSyntax>()
            .Any(type => type.Modifiers.Any(SyntaxKind.FileKeyword));

    /// <summary>The verdict as it stands once the callers are heard. Null if they show that it cannot happen, or show it themselves.</summary>
    /// <param name="check">The check that has the verdict.</param>
    /// <param name="verdict">The verdict.</param>
    /// <param name="callees">The bodies between the fault and this check.</param>
    private Verdict? Hear(MemberCheck check, Verdict verdict, List<Function> callees)
    {
        var method = check.Method;
        if (check.Nested is { } nested)
            return MayBeLeftToOtherCode(nested, verdict)
                ? Doubted(verdict, "a delegate leaves it for other code")
                : verdict;

        // A derived class may go on to empty the field.
        if (
            method.DeclaredAccessibility is Accessibility.Protected or Accessibility.ProtectedAndInternal
            && verdict.Example is { StaysInOwner: true }
        )
            return NeedingHistory(verdict);
        if (check.Body is null || verdict.Origin?.Source.Kind == AcquisitionKind.Parameter)
            return verdict;

        var isInSight = Index.AreCallersInSight(method);
        var callers = isInSight ? Index.CallersOf(method).Members : [];
        var hasOtherTypes =
            !method.IsPrivateCode()
            && callers.Exists(caller => !SymbolFacts.Same(caller.OutermostType(), method.OutermostType()));
        if (IsLeftToCaller(verdict))
            return callers.Exists(caller => OwnChecksOf(caller).Exists(other => other.Outcome.HasEntered(check.Body)))
                ? null
                : verdict;
        if (hasOtherTypes || (!isInSight && method.DeclaredAccessibility == Accessibility.Internal))
            return AssumesFullField(verdict)
                ? Doubted(verdict, "it depends on what the field holds at each call") with
                {
                    NeedsHistory = false,
                }
                : verdict;

        // A public member that only its own type calls is there for callers that do not exist yet.
        if (method.DeclaredAccessibility == Accessibility.Public && !method.IsPrivateCode())
            return verdict;

        return Confirm(check, verdict, callers, [.. callees, check.Body]);
    }

    private Verdict? Confirm(MemberCheck check, Verdict verdict, List<IMethodSymbol> callers, List<Function> suspects)
    {
        var mayRunAgain =
            verdict.Example is not null
            && suspects.Count <= ConfirmingLevels
            && check.Outcome.Runs[0].Effort.Steps < 2 * Refinement.CheapSteps;
        var witnesses = callers
            .Where(caller => !IsStartOfWorker(check.Method, verdict, caller))
            .SelectMany(caller =>
                ChecksThatRun(
                    caller,
                    suspects,
                    mayRunAgain,
                    verdict.Origin?.Source is { IsRented: true, Kind: AcquisitionKind.Call } one ? one : null
                )
            )
            .Where(witness => !suspects.Contains(witness.Body!))
            .ToList();
        var isContent = verdict.Origin?.Source.Kind == AcquisitionKind.Field;
        if (witnesses.Count == 0)
        {
            var takesCopies =
                check.Method.IsPrivateCode()
                && members.Context.Contracts.For(check.Method).Parameters.Any(parameter => parameter.Owns is not null);
            var mayBeEmptiedByCaller = !mayRunAgain && callers.Count > 0 && verdict.Example is { StaysInOwner: true };
            return isContent && (takesCopies || mayBeEmptiedByCaller) ? NeedingHistory(verdict) : verdict;
        }

        if (witnesses.Exists(witness => witness.Outcome.RanOutOfBudget))
            return verdict;

        var echoes = witnesses.SelectMany(witness => EchoesOf(verdict, witness, suspects)).ToList();

        // The callers know more about the state of the owner.
        if (isContent && verdict.Example?.IsSelfContained != true)
            return echoes
                .Where(echo => !echo.IsShown)
                .Select(echo => echo.Verdict)
                .OrderBy(echo => echo.Doubt is not null)
                .FirstOrDefault();

        if (echoes.Find(echo => IsAsCertain(echo.Verdict, verdict)).Verdict is { } confirmed)
        {
            var isRightForOthers = echoes.Select(echo => echo.Verdict.Caller).Distinct().Count() < witnesses.Count;
            return isRightForOthers || IsChosenByArgument(verdict, check.Method)
                ? verdict with
                {
                    Caller = confirmed.Caller,
                }
                : verdict;
        }

        if (isContent && witnesses.Exists(witness => OwnsWhole(witness, check.Method.ContainingType)))
            return Doubted(verdict, "it depends on what the field holds at each call");

        // A caller without a check of its own shows nothing. What it has left open must not count as an acquittal.
        var open = echoes
            .Where(echo => !echo.IsShown)
            .Select(echo => echo.Verdict)
            .Concat(
                witnesses.Where(witness => !IsShown(witness)).SelectMany(witness => OtherVerdicts(witness, verdict))
            )
            .ToList();
        return open.Count == 0 ? null
            : open.Exists(other => other.Doubt is null) ? verdict
            : verdict with { Doubt = verdict.Doubt ?? open[0].Doubt };
    }

    /// <summary>The verdicts of a caller that say the same as that of its callee, once that caller's own callers are heard.</summary>
    private IEnumerable<(Verdict Verdict, bool IsShown)> EchoesOf(
        Verdict verdict,
        MemberCheck witness,
        List<Function> suspects
    )
    {
        // A loss may move to the call. A caller that has a check of its own shows it there.
        var mayHaveMoved = !IsShown(witness) && verdict.Origin?.Source.Kind != AcquisitionKind.Field;
        return from other in witness.Outcome.Verdicts
            where other.Example?.Kind == verdict.Example?.Kind
            where other.Site == verdict.Site || (mayHaveMoved && other.Origin?.Source == verdict.Origin?.Source)
            let heard = Hear(witness, other, suspects)
            where heard is not null
            select (heard with { Caller = heard.Caller ?? witness.Method }, IsShown(witness));
    }

    /// <summary>What else a caller has found about the new copies from the same place.</summary>
    private static IEnumerable<Verdict> OtherVerdicts(MemberCheck witness, Verdict verdict) =>
        witness.Outcome.Verdicts.Where(other =>
            other is { IsSuggestion: false, Origin.Source.Kind: AcquisitionKind.Call }
            && other.Origin.Source == verdict.Origin?.Source
            && other.Example?.Kind != verdict.Example?.Kind
        );

    /// <summary>The test at which the faulty path leaves the correct ones reads a parameter.</summary>
    private static bool IsChosenByArgument(Verdict verdict, IMethodSymbol helper) =>
        verdict.Cause is { Step: TrailStep.True or TrailStep.False, Site: SourceSite test }
        && test.Node.DescendantTokens()
            .Any(word => helper.Parameters.Any(parameter => parameter.Name == word.ValueText));

    private bool IsShown(MemberCheck check) => OwnChecksOf(check.Method).Contains(check);

    /// <summary>A caller that owns an object of the type follows it as one copy, so it cannot rule out a fault in its fields.</summary>
    private bool OwnsWhole(MemberCheck caller, INamedTypeSymbol type) =>
        members
            .Context.Fields.OwnedBy(caller.Method.ContainingType)
            .Exists(field => SymbolFacts.Same(field.Type.OriginalDefinition, type));

    /// <summary>The checks whose verdicts are shown for a member. It has none unless inference has found it.</summary>
    private List<MemberCheck> OwnChecksOf(IMethodSymbol method) =>
        members.Context.Inferred.Members.Contains(method) ? members.Of(method) : [];

    private IEnumerable<MemberCheck> ChecksThatRun(
        IMethodSymbol caller,
        List<Function> suspects,
        bool mayRunAgain,
        Acquisition? focus
    )
    {
        var checks = members.Of(caller).FindAll(RunsSuspects);
        return checks.Count == 0 && mayRunAgain ? members.Check(caller, suspects, focus).FindAll(RunsSuspects) : checks;

        bool RunsSuspects(MemberCheck check) => suspects.TrueForAll(check.Outcome.HasEntered);
    }

    /// <summary>A loop that a constructor starts runs on while the owner is filled. The constructor sees only the empty collection.</summary>
    private static bool IsStartOfWorker(IMethodSymbol worker, Verdict verdict, IMethodSymbol caller) =>
        worker.IsAsync
        && caller.MethodKind == MethodKind.Constructor
        && verdict.Origin?.Source.Layout is ListLayout { MayBeNull: false };

    private static bool IsAsCertain(Verdict atCaller, Verdict verdict) =>
        atCaller.Doubt is null or { IsShortcut: true } || verdict.Doubt is not null;

    /// <summary>The copy is lost only if the caller, which can reach it, does nothing with it.</summary>
    private static bool IsLeftToCaller(Verdict verdict) =>
        verdict.Example is { Kind: ViolationKind.Unreported or ViolationKind.Unreleased } loss
        && loss.Copy.Has(CopyFlags.Visible);

    /// <summary>A delegate puts the copy into a captured variable, or into a field whose content the project deals with.</summary>
    private static bool MayBeLeftToOtherCode(NestedFunction nested, Verdict verdict) =>
        IsLeftToCaller(verdict)
        && (
            nested.CaptureCount > 0
            || verdict.Example!.Copy is { KeptBy.IsInferred: true } or { StoredIn.Custody: Custody.Released }
        );

    /// <summary>The member overwrites a field without a look at it. Recycled objects are prepared in this way.</summary>
    private static bool AssumesFullField(Verdict verdict) =>
        verdict.Example is { Kind: ViolationKind.Unreleased, IsSelfContained: false, Copy.IsSingleContent: true };

    private static Verdict Doubted(Verdict verdict, string reason) =>
        verdict with
        {
            Doubt = new(verdict.Site, reason),
        };

    private static Verdict NeedingHistory(Verdict verdict) =>
        verdict.Example is { IsSelfContained: false }
            ? verdict with
            {
                Doubt = verdict.Doubt ?? new(verdict.Site, "it depends on who calls this member"),
                NeedsHistory = true,
            }
            : verdict;
}
