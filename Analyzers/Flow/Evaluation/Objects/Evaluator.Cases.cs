using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Results that may have a copy or not. One wraps it, <c>Result&lt;Batch&gt;</c>, or is one of several records, <c>abstract record Lookup; record Hit(Batch Batch) : Lookup; record Miss : Lookup;</c>: each is a path, with the copies that it has.
/// </summary>
internal sealed partial class Evaluator
{
    private const int MaximumCases = 8;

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

    /// <summary>What is missing has no bytes; what has none need not be missing.</summary>
    private Value IsMissing(Value wrapped) => And(Equality(SizeOf(wrapped)!, Value.Zero), new TermValue(TermKind.Member, "is missing", wrapped));

    /// <returns>One of the cases, or a task of it; null where the type is no such result.</returns>
    private Value? MakeCase(Shape shape, Source source, string part, bool inTask = false)
    {
        if (shape.Kind == ShapeKind.Task)
            return MakeCase(shape.Inner!, source, part, inTask: true) is { } result ? new TermValue(TermKind.Task, null, result) : null;
        if (shape is not { Kind: ShapeKind.Copy, Type: INamedTypeSymbol { IsAbstract: true } type } || Context.Shapes.Of(type).HasCopies ||
            Context.Shapes.CasesOf(type) is not { Length: > 0 and <= MaximumCases } cases || _choices.From(() => cases) is not { } chosen)
        {
            return null;
        }

        var row = MakeRow(Context.Shapes.Of(chosen), source, $"{part}:{chosen.Name}", isMany: false, inTask);
        return new TermValue(TermKind.Tuple, ((string[])row.Data!).Append(OwnType).ToArray(), row.Arguments.Add(new ConstantValue(chosen)));
    }
}
