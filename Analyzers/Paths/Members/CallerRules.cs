using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Members;

/// <summary>
/// Decides who answers for a verdict: the member that has it, or its callers. A member whose callers are all in sight may rely on
/// their arguments, on the state of its object, and on what they do afterwards.
/// </summary>
internal sealed class CallerRules(MemberChecks members)
{
    private MemberIndex Index => members.Context.Index;

    /// <summary>The first rule that applies decides. It gives null if the callers show the fault themselves, or rule it out.</summary>
    private (string Name, Func<Suspect, bool> Applies, Func<Suspect, Verdict?> Decide)[] Rules =>
        [
            ("a delegate has no known callers", suspect => suspect.Check.Nested is not null, InDelegate),
            ("a derived class may empty the field", IsLeftForDerivedClass, suspect => NeedingHistory(suspect.Verdict)),
            ("no caller matters", NeedsNoCaller, suspect => suspect.Verdict),
            (
                "the callers can reach the copy through a result, argument or field, so it is checked there",
                suspect => IsLeftToCaller(suspect.Verdict),
                AtCallers
            ),
            (
                "each caller is a disposal or may overwrite the owner, so the released copy may not stay",
                MayBeResetByOtherTypes,
                suspect => suspect.Verdict.Doubted(Remedy.ClearField.For("it depends on who calls this member"))
            ),
            (
                "other types of the project call the member, and each may know that the field is empty by then",
                IsCalledByOtherTypes,
                ForAnyCaller
            ),
            ("the member is public", IsPublic, suspect => suspect.Verdict),
            (
                "all callers are known, so the fault counts only if one of them leads to it",
                _ => true,
                suspect => new LatentFault(suspect, members, this).Decide(CallersOf(suspect))
            ),
        ];

    /// <summary>The verdicts that a check answers for itself.</summary>
    public IEnumerable<Verdict> Of(MemberCheck check) =>
        check.VerdictsInOwnCode.Select(verdict => Apply(new(check, verdict, [])).Verdict).OfType<Verdict>();

    public (string Rule, Verdict? Verdict) Apply(Suspect suspect)
    {
        var rule = Array.Find(Rules, rule => rule.Applies(suspect));
        return (rule.Name, rule.Decide(suspect));
    }

    public static Verdict NeedingHistory(Verdict verdict) =>
        verdict.Example is { IsSelfContained: false }
            ? verdict with
            {
                Doubt = verdict.Doubt
                    ?? new(verdict.Site, Remedy.ClearField.For("it depends on who calls this member")),
                NeedsHistory = true,
            }
            : verdict;

    /// <summary>A delegate may put the copy into a captured variable, or into a field whose content the project deals with.</summary>
    private static Verdict InDelegate(Suspect suspect)
    {
        var verdict = suspect.Verdict;
        var hasPlace =
            suspect.Check.Nested!.CaptureCount > 0
            || verdict.Example?.Copy is { KeptBy.IsInferred: true } or { StoredIn.Custody: Custody.Released };
        return hasPlace && IsLeftToCaller(verdict)
            ? verdict.Doubted(Remedy.CallDirectly.For("a delegate leaves it for other code"))
            : verdict;
    }

    private static bool IsLeftForDerivedClass(Suspect suspect) =>
        suspect.Method.DeclaredAccessibility is Accessibility.Protected or Accessibility.ProtectedAndInternal
        && suspect.Verdict.Example is { StaysInOwner: true };

    /// <summary>A parameter with an attribute is a promise to every caller, and an element of a channel belongs to its reader.</summary>
    private static bool NeedsNoCaller(Suspect suspect) =>
        suspect.Check.Body is null
        || suspect.Verdict.Origin?.Source.Kind == AcquisitionKind.Parameter
        || (!IsLeftToCaller(suspect.Verdict) && HappensForAnyCaller(suspect.Verdict));

    private static bool HappensForAnyCaller(Verdict verdict) =>
        verdict is { IsManifest: true } or { Origin.Source.IsChannel: true }
        || IsOwnLossOnException(verdict)
        || verdict.Example?.Copy.Has(CopyFlags.Overflowed) == true;

    /// <summary>No caller can keep an await from failing.</summary>
    private static bool IsOwnLossOnException(Verdict verdict) =>
        verdict is { Kind: FindingKind.NotReleasedOnException } or { Example.IsLostOnCancellation: true }
        && verdict.Origin?.Source is { Kind: AcquisitionKind.Call, IsRented: false };

    /// <summary>The copy is lost only if the caller, which can reach it, does nothing with it.</summary>
    private static bool IsLeftToCaller(Verdict verdict) =>
        verdict.Example is { Kind: ViolationKind.Unreported or ViolationKind.Unreleased } loss
        && loss.Copy.Has(PlaceFlags.Visible);

    private Verdict? AtCallers(Suspect suspect) =>
        CallersOf(suspect).SelectMany(members.ShownFor).Any(caller => caller.Outcome.HasEntered(suspect.Check.Body!))
            ? null
            : suspect.Verdict;

    private bool IsCalledByOtherTypes(Suspect suspect) =>
        Index.AreCallersInSight(suspect.Method)
            ? !suspect.Method.IsPrivateCode()
                && CallersOf(suspect)
                    .Exists(caller => !SymbolFacts.Same(caller.OutermostType(), suspect.Method.OutermostType()))
            : suspect.Method.DeclaredAccessibility == Accessibility.Internal;

    private bool MayBeResetByOtherTypes(Suspect suspect)
    {
        return suspect.Verdict is { Doubt: null, Example.StaysInOwner: true }
            && IsCalledByOtherTypes(suspect)
            && CallersOf(suspect) is [_, ..] callers
            && callers.TrueForAll(caller =>
                caller.EndsOwner(members.Context)
                || members.Context.Callees.TryLower(caller)?.Body.Code.Any(Overwrites) == true
            );

        bool Overwrites(Instruction step) =>
            step is { Op: OpCode.Store, Data: Field { Member: ISymbol member } field }
            && (
                field.Owned == suspect.Verdict.Origin!.Source
                || SymbolFacts.Same(member.HeldType(), suspect.Method.ContainingType)
            );
    }

    /// <summary>Recycled objects are prepared by overwriting a field without a look at it.</summary>
    private static Verdict ForAnyCaller(Suspect suspect) =>
        suspect.Verdict.Example
            is { Kind: ViolationKind.Unreleased, IsSelfContained: false, Copy.IsSingleContent: true }
            ? suspect.Verdict.Doubted(Remedy.ClearField.For("it depends on what the field holds at each call")) with
            {
                NeedsHistory = false,
            }
            : suspect.Verdict;

    /// <summary>A public member that only its own type calls is there for callers that do not exist yet.</summary>
    private static bool IsPublic(Suspect suspect) =>
        suspect.Method.DeclaredAccessibility == Accessibility.Public && !suspect.Method.IsPrivateCode();

    private List<IMethodSymbol> CallersOf(Suspect suspect) =>
        Index.AreCallersInSight(suspect.Method) ? Index.CallersOf(suspect.Method).Members : [];
}

/// <summary>A verdict that the rules have yet to decide.</summary>
/// <param name="Check">The check that has it.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="Callees">The bodies between the fault and that check.</param>
internal sealed record Suspect(MemberCheck Check, Verdict Verdict, List<Function> Callees)
{
    public IMethodSymbol Method => Check.Method;
}
