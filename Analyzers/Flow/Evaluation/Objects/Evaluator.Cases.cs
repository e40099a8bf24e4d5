using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Results that may have a copy or not. One wraps it, <c>Result&lt;Batch&gt;</c>, or is one of several records (<see cref="AcquisitionSite.Cases"/>), <c>abstract record Lookup; record Hit(Batch Batch) : Lookup; record Miss : Lookup;</c>. It stands for the copy, and tells whether there is one.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// A flag of what only wraps a copy, <c>result.IsOk</c>, tells by its name whether one is there. After a look at any other state, <c>result.Error</c>, only that the copy is never reported can be said.
    /// </summary>
    /// <returns>The flag; null of any other member.</returns>
    private Value? AskWrapper(Value? instance, IMemberReferenceOperation read)
    {
        if (TellsPresence(instance, read.Member) is { } told)
            return told;
        if (read.Type is not { } asked || IsNumeric(asked) || WrappedBy(instance, read.Instance) is not { } copy || Context.Shapes.Of(asked).HasCopies)
            return null;
        if (FlagOfResult(read.Member.Name, asked, instance!) is { } flag)
            return flag;
        if (!TypeShapes.AlwaysHas(read.Instance!.Type!, copy.Site.Type))
            S.Put(copy with { IsImprecise = true });
        return null;
    }

    /// <summary><c>[MemberNotNullWhen(true, nameof(Value))] bool IsSuccess</c>: on the other side a result has no copy. Null of any other member.</summary>
    private Value? TellsPresence(Value? result, ISymbol flag)
    {
        if (result is null || flag is not IPropertySymbol { Type.SpecialType: SpecialType.System_Boolean, ContainingType: var type } || IsSystem(type) || !CopiesIn(result).Exists(copy => !copy.IsBorrowed) || Contracts.IsReportable(type))
            return null;
        return (from attribute in flag.GetAttributes()
                where attribute is { AttributeClass.Name: "MemberNotNullWhenAttribute", ConstructorArguments: [{ Value: bool }, _] }
                let names = attribute.ConstructorArguments[1]
                from name in names.Kind == TypedConstantKind.Array ? names.Values : [names]
                from member in type.GetMembers(name.Value as string ?? string.Empty)
                where member is IFieldSymbol or IPropertySymbol && Context.Shapes.Of(member.HeldType()).HasCopies
                let held = TupleElement(result, member) ?? (S.Object<CopyObject>(result) is null ? null : result)
                where held is ReferenceValue
                select attribute.ConstructorArguments[0].Value is true ? Not(IsMissing(held)) : IsMissing(held)).FirstOrDefault();
    }

    /// <summary>What a flag of such a name says of the copy beside it; null of any other member.</summary>
    private static Value? FlagOfResult(string name, ITypeSymbol type, Value copy) => (type.SpecialType == SpecialType.System_Boolean ? name : null) switch
    {
        "IsOk" or "Ok" or "IsSuccess" or "IsSuccessful" or "Success" or "Succeeded" or "HasValue" or "IsSome" or "Found" or "IsFound" or "IsHit" => Not(IsMissing(copy)),
        "IsError" or "IsFailure" or "IsFailed" or "Failed" or "IsNone" or "IsMiss" => IsMissing(copy),
        _ => null,
    };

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
}
