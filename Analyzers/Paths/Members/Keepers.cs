using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Flows;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Members;

/// <summary>Explains a lost copy by the field or parameter that keeps it and lacks <c>[OwnsMemory]</c>.</summary>
internal static class Keepers
{
    /// <summary>The paths on which the copy of a verdict is left in a field that does not own it.</summary>
    public static IEnumerable<Violation> StoredLosses(Verdict verdict, MemberCheck? check) =>
        (check?.Outcome.Violations ?? [])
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

    /// <summary>Whether some way out of a field was not followed. A plain record is followed as a whole, like a tuple.</summary>
    public static bool IsPassedOn(Field field, LoweringContext context) =>
        !field.IsInPlainRecord && !context.Inferred.FollowedFields.Contains((ISymbol)field.Member!);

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
            .Where(loss => !IsOnlyShown(loss.Copy))
            .Select(loss => loss.Copy.StoredIn!)
            .Where(field => !(verdict.IsAlsoDropped && IsPassedOn(field, context)))
            .FirstOrDefault(field => !check.Outcome.Ends.Any(end => end.IsClean && end.Copy.StoredIn == field))
            ?.Member;
        Failures.Catch(verdict.Site, () =>
            keeper ??= check
                .Outcome.Runs.SelectMany(run => run.Checks.KeptCopies.Passes)
                .Where(pass => pass.Source == verdict.Origin!.Source)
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
        && !loss.Copy.Has(PlaceFlags.InExistingObject)
        && ((ISymbol)loss.Copy.StoredIn!.Member!).ContainingType.IsPrivateCode();

    /// <summary>A field with a view of a rented array cannot give that array back.</summary>
    private static bool IsOnlyShown(Obligation copy) =>
        copy.Origin.Source.IsRented && copy.StoredIn!.Type?.Has(TypeTraits.View) == true;

    /// <summary>The parameter of the callee, or of an implementation of it in this project, that keeps its argument.</summary>
    private static IParameterSymbol? KeepingParameter(Callee callee, int argument, LoweringContext context) =>
        callee is MethodCallee { Method: var method }
            ? (callee.Has(CalleeTraits.Virtual) ? context.Index.ImplementationsOf(method).Prepend(method) : [method])
                .Select(target => KeepingParameter(target, argument, context))
                .FirstOrDefault(parameter => parameter is not null)
            : null;

    private static IParameterSymbol? KeepingParameter(IMethodSymbol method, int argument, LoweringContext context)
    {
        var parameter = method.Parameters.ElementAtOrDefault(method.IsStatic ? argument : argument - 1);
        if (parameter is null || context.Contracts.For(method).Parameter(parameter.Ordinal) != MemoryMarks.None)
            return null;

        // Without source, only the constructor of a disposable type is presumed to keep what it gets.
        var keeps = context.Callees.Lower(method) is { } member
            ? (
                context.Flows.Of(member.Body, new FlowStart.Parameter(argument)).Whole
                & (Effect.Keeps | Effect.Releases | Effect.Disposes)
            ) != 0
            : method.MethodKind == MethodKind.Constructor
                && context.TypeOf(method.ContainingType).Has(TypeTraits.Disposable);
        return keeps ? parameter.OriginalDefinition : null;
    }
}
