using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>A call of <c>MemoryTrace.Watch</c> for one field.</summary>
/// <param name="Field">The field.</param>
/// <param name="Call">The call. An initializer has one in each constructor.</param>
/// <param name="IsForOwnObject">It is for the field of <c>this</c> or a static field, and its owner lives as long as that field.</param>
/// <param name="IsCharged">Its kind is known, and is not <c>CountedCache</c>.</param>
internal sealed record WatchCall(AccessSlot Field, FlowCall Call, bool IsForOwnObject, bool IsCharged)
{
    /// <summary>It watches one value, and misses any other that the field gets.</summary>
    public bool IsOfValue => TraceMembers.IsWatchOfValue(Call.Method);

    public bool IsDisposed => !IsOfValue && Call.Caller.DisposalsOf(Call.Syntax) is not [];

    /// <summary>Null if what it watches is no field.</summary>
    public static WatchCall? Of(FlowCall call, FlowGraph graph)
    {
        if (
            graph.Code.OperationOf(call.Caller.Project.Compilation, call.Syntax, graph.Cancellation)
            is not IInvocationOperation watch
        )
            return null;
        var code = call.Caller.Code;
        var arguments = watch
            .Arguments.OrderBy(argument => argument.Parameter?.Ordinal)
            .Select(argument => code.Bare(argument.Value))
            .ToList();
        var (field, isOwn) = arguments switch
        {
            [
                var owner,
                IDelegateCreationOperation
                {
                    Target: IAnonymousFunctionOperation
                    {
                        Body.Operations: [IReturnOperation { ReturnedValue: { } result }]
                    }
                },
                _,
            ] => ReadWith(owner, code.Bare(result)),
            [var value, _] => TargetOf(watch) ?? FieldAt(value),
            _ => default,
        };
        return field is null ? null : new(AccessSlot.Of(field), call, isOwn, IsChargedKind(arguments[^1], call.Method));
    }

    /// <summary><c>Watch(this, self => self._pages)</c>, <c>Watch(typeof(Log), _ => s_pages)</c></summary>
    private static (ISymbol?, bool) ReadWith(IOperation owner, IOperation read)
    {
        var (field, isOwn) = FieldAt(read);
        if (field is { IsStatic: true })
            return (
                field,
                owner is ITypeOfOperation or IFieldReferenceOperation { Field: { IsStatic: true, IsReadOnly: true } }
            );
        var isOfOwner =
            read is IMemberReferenceOperation
            {
                Instance: IParameterReferenceOperation
                {
                    Parameter.ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.AnonymousFunction }
                }
            };
        return (field, owner is IInstanceReferenceOperation && (isOwn || isOfOwner));
    }

    /// <summary><c>_pages = trace.Watch(new List&lt;byte[]&gt;())</c>. Null if the result is not assigned.</summary>
    private static (ISymbol?, bool)? TargetOf(IOperation value) =>
        value.Parent switch
        {
            IConversionOperation { OperatorMethod: null } conversion => TargetOf(conversion),
            IFieldInitializerOperation { InitializedFields: [var field] } => (field, true),
            IPropertyInitializerOperation { InitializedProperties: [var property] } => (property, true),
            ISimpleAssignmentOperation { Target: IMemberReferenceOperation target } => FieldAt(target),
            _ => null,
        };

    private static (ISymbol?, bool) FieldAt(IOperation use) =>
        use switch
        {
            IMemberReferenceOperation field => (
                field.Member,
                field.Instance
                    is null
                        or IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance }
            ),
            IParameterReferenceOperation { Parameter: var captured }
                when CapturedParameters.FieldOf(captured) is not null => (captured, true),
            _ => default,
        };

    private static bool IsChargedKind(IOperation kind, IMethodSymbol watch) =>
        kind.ConstantValue.HasValue
        && watch.Parameters[^1].Type.GetMembers("CountedCache") is [IFieldSymbol uncharged]
        && !Equals(kind.ConstantValue.Value, uncharged.ConstantValue);
}
