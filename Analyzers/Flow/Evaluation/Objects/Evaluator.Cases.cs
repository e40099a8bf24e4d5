using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Results that may have a copy or not. One wraps it, <c>Result&lt;Batch&gt;</c>, or is one of several records, <c>abstract record Lookup; record Hit(Batch Batch) : Lookup; record Miss : Lookup;</c>. It stands for the copy, and tells whether there is one.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// A flag of what only wraps a copy, <c>result.IsOk</c>, tells by its name whether one is there. After a look at any other state, <c>result.Error</c>, only that the copy is never reported can be said.
    /// </summary>
    /// <returns>The flag; null of any other member.</returns>
    private Value? AskWrapper(Value? instance, IMemberReferenceOperation read)
    {
        if (read.Type is not { } asked || IsNumeric(asked) || WrappedBy(instance, read.Instance) is not { } copy || Context.Shapes.Of(asked).HasCopies)
            return null;
        var isMissing = IsMissing(instance!);
        switch (asked.SpecialType == SpecialType.System_Boolean ? read.Member.Name : null)
        {
            case "IsOk" or "Ok" or "IsSuccess" or "IsSuccessful" or "Success" or "Succeeded" or "HasValue" or "IsSome" or "Found" or "IsFound" or "IsHit":
                return Not(isMissing);
            case "IsError" or "IsFailure" or "IsFailed" or "Failed" or "IsNone" or "IsMiss":
                return isMissing;
            default:
                S.Put(copy with { IsImprecise = true });
                return null;
        }
    }

    /// <summary>A method of the wrapper that gives the copy, <c>result.Unwrap()</c>, <c>result.TryGet(out var batch)</c>; null of any other.</summary>
    private Value? Unwrap(IInvocationOperation call, Value? receiver)
    {
        if (WrappedBy(receiver, call.Instance) is not { Site.Type: var type })
            return null;
        if (SymbolEqualityComparer.Default.Equals(call.Type, type))
            return receiver;
        if (call.Type?.SpecialType != SpecialType.System_Boolean || call.Arguments.FirstOrDefault(a => a.Parameter is { RefKind: RefKind.Out } output && SymbolEqualityComparer.Default.Equals(output.Type, type)) is not { } found)
            return null;
        var isThere = !Choose(IsMissing(receiver!));
        Assign(found.Value, isThere ? receiver! : Value.Null, call);
        return Value.Boolean(isThere);
    }

    private CopyObject? WrappedBy(Value? instance, IOperation? wrapper) =>
        S.Object<CopyObject>(instance) is { IsBorrowed: false, Whole: 0 } copy && wrapper?.Type is { } type && !Context.Shapes.Of(type).HasCopies &&
        SymbolEqualityComparer.Default.Equals(Context.Shapes.WrappedIn(type), copy.Site.Type) ? copy : null;

    private static TermValue IsMissing(Value wrapped) => new(TermKind.IsMissing, null, wrapped);

    /// <summary>A test for one of the cases tells that there is no copy: where it finds a case without one, or rules out the last case with one.</summary>
    /// <param name="test">The test by itself.</param>
    private Value AsCase(Value test, Value value, ITypeSymbol asked)
    {
        if (test is ConstantValue || S.Object<CopyObject>(value) is not { IsBorrowed: false, Whole: 0 } copy || Context.Shapes.CarryingCases(copy.Site.Type) is not { IsEmpty: false } carrying)
            return test;
        if (!carrying.Any(one => IsDerived(one, asked)))
            return And(test, IsMissing(value));
        return carrying.All(one => IsDerived(one, asked) || Assumptions.Decide(S, new TermValue(TermKind.IsType, one, value)) == false) ? Not(And(Not(test), IsMissing(value))) : test;
    }
}
