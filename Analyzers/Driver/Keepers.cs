using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>Explains a lost copy by the field or parameter that keeps it and lacks <c>[OwnsMemory]</c>.</summary>
internal static class Keepers
{
    /// <summary>The paths on which the copy of a verdict is left in a field that does not own it.</summary>
    public static IEnumerable<Violation> StoredLosses(Verdict verdict, MemberCheck? check) =>
        (check?.Seen.Violations ?? [])
            .Concat(verdict.Example is { } example ? [example] : [])
            .Where(loss =>
                loss
                    is {
                        Kind: ViolationKind.Unreported or ViolationKind.Unreleased or ViolationKind.Exposed,
                        Copy: { StoredIn: not null, KeptPortion: null, IsPayload: false }
                    }
                && !IsDroppedWithPrivateHolder(loss)
                && loss.Kind == verdict.Example?.Kind
                && loss.Copy.Origin.Site == verdict.Example.Copy.Origin.Site
            );

    public static Verdict Explain(Verdict verdict, MemberCheck? check, LoweringContext context)
    {
        if (
            check is null
            || verdict
                is not {
                    Doubt: null,
                    Kind: FindingKind.NeverReported
                        or FindingKind.NotReportedOnEveryPath
                        or FindingKind.NotReleasedOnEveryPath
                }
        )
            return verdict;
        // If a correct path leaves the copy in the same field, the field is not the cause.
        var keeper = StoredLosses(verdict, check)
            .Select(loss => loss.Copy.StoredIn!)
            .FirstOrDefault(field => !check.Seen.Ends.Exists(end => end.IsClean && end.Copy.StoredIn == field))
            ?.Member;
        Failures.Catch(verdict.Site, () =>
            keeper ??= check
                .Seen.Passes.Where(pass => pass.Source == verdict.Origin!.Source)
                .Select(pass => KeepingParameter(pass.Callee, pass.Argument, context))
                .FirstOrDefault(parameter => parameter is not null)
        );
        return verdict with { Keeper = keeper };
    }

    /// <summary>
    /// The copy is lost with a new object of a private type. The analysis sees all the code of that type, so this is a leak and
    /// not a missing attribute.
    /// </summary>
    private static bool IsDroppedWithPrivateHolder(Violation loss) =>
        loss.Kind != ViolationKind.Exposed
        && !loss.Copy.Has(CopyFlags.InExistingObject)
        && ((ISymbol)loss.Copy.StoredIn!.Member!).ContainingType.IsPrivateCode();

    private static IParameterSymbol? KeepingParameter(Callee callee, int argument, LoweringContext context) =>
        callee is MethodCallee { Method: var method }
        && method.Parameters.ElementAtOrDefault(method.IsStatic ? argument : argument - 1) is { } parameter
        && context.Contracts.For(method).Parameter(parameter.Ordinal) == ParameterContract.None
        && (
            callee.Body is { } body
                ? EffectSummaries.Takes(body, argument)
                : callee.Has(CalleeTraits.Constructor)
                    && context.TypeOf(method.ContainingType).Has(TypeTraits.Disposable)
        )
            ? parameter.OriginalDefinition
            : null;
}
