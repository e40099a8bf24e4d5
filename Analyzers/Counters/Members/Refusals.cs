using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>Decides whether a channel or a blocking collection can be full when a member offers it an element.</summary>
internal static class Refusals
{
    public static Refusal Of(Field collection, IMethodSymbol member, LoweringContext context) =>
        IsBounded(Creations.OfVariable(context, (ISymbol)collection.Member!), context) switch
        {
            false => Refusal.Never,
            true when !MayEnsureRoom(member, context) => Refusal.Reachable,
            _ => Refusal.Unknown,
        };

    /// <summary>Null if the creation is out of sight. A channel that drops its elements refuses none.</summary>
    private static bool? IsBounded(IOperation? creation, LoweringContext context) =>
        creation switch
        {
            IInvocationOperation call when MemberOperations.HasTag(call, ModelTag.Caps) => !ChannelWrites.Drops(
                context,
                call
            ),
            IInvocationOperation call when MemberOperations.HasTag(call, ModelTag.Uncapped) => false,
            IObjectCreationOperation { Constructor: { } made } when made.IsLibrary() => made.Parameters.Any(one =>
                one.Type.SpecialType == SpecialType.System_Int32
            ),
            _ => null,
        };

    /// <summary>A test, a wait or a call before the insertion may show that there is room. So may the callers of private code.</summary>
    private static bool MayEnsureRoom(IMethodSymbol member, LoweringContext context) =>
        !member.IsVisibleOutside()
        || member.MethodKind == MethodKind.Constructor
        || MemberOperations
            .Of(member, context)
            .TakeWhile(step =>
                !(step is IInvocationOperation call && MemberOperations.OperationOf(call)?.Inserts == true)
            )
            .Any(step =>
                step
                    is IConditionalOperation
                        or ISwitchOperation
                        or ILoopOperation
                        or IAwaitOperation
                        or IInvocationOperation
            );
}
