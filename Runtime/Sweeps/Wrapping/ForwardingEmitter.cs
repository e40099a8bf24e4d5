using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;

namespace MemTrace;

/// <summary>Writes the body of one method of a stand-in.</summary>
/// <remarks>
/// <code>
/// WrappedCall call = Wrapper.Begin("IDisk.WriteAsync", isAsync: true, token);
/// Task result = default;
/// if (call.ReachesOutside)
///     result = Outside.WriteAsync(data, token);
/// return call.EndTask(result);
/// </code>
/// </remarks>
[RequiresDynamicCode(WrapperEmitter.NeedsDynamicCode)]
[RequiresUnreferencedCode(WrapperEmitter.NeedsDynamicCode)]
internal sealed class ForwardingEmitter(MethodBuilder body, MethodInfo method, FieldInfo outside, FieldInfo wrapper)
{
    private static readonly Dictionary<Type, string> s_endsOfTasks = new()
    {
        [typeof(Task)] = nameof(WrappedCall.EndTask),
        [typeof(Task<>)] = nameof(WrappedCall.EndTaskOf),
        [typeof(ValueTask)] = nameof(WrappedCall.EndValueTask),
        [typeof(ValueTask<>)] = nameof(WrappedCall.EndValueTaskOf),
    };

    private readonly ILGenerator _il = body.GetILGenerator();
    private readonly ParameterInfo[] _parameters = method.GetParameters();
    private readonly Type _result = method.ReturnType;

    private bool IsPropertyOrEvent => method.IsSpecialName;

    private bool IsOfObject => method.GetBaseDefinition().DeclaringType == typeof(object);

    // No program can clean up if that fails too.
    private bool IsCleanup =>
        method.Name is "Dispose" or "DisposeAsync" or "DisposeAsyncCore" or "Close" or "CloseAsync"
        || method.IsDefined(typeof(ReleasesMemoryAttribute))
        || Array.Exists(_parameters, one => one.IsDefined(typeof(ReleasesMemoryAttribute)));

    /// <param name="name">What a fault calls the method.</param>
    public void Emit(string name)
    {
        if (IsPropertyOrEvent || IsOfObject || IsCleanup)
            EmitCall();
        else
            EmitCallWithFault(name);
        _il.Emit(OpCodes.Ret);
    }

    private static MethodInfo MethodOfCall(string name, params Type[] typeArguments)
    {
        MethodInfo found = typeof(WrappedCall).GetMethod(name)!;
        return typeArguments is [] ? found : found.MakeGenericMethod(typeArguments);
    }

    private void EmitCallWithFault(string name)
    {
        string? endOfTask = s_endsOfTasks.GetValueOrDefault(HeapLayout.DefinitionOf(_result));
        LocalBuilder call = EmitBegin(name, isAsync: endOfTask is not null);
        if (endOfTask is null && !Wrapper.IsWrappedAsResult(_result))
        {
            // The result stays on the stack, because a span or a reference can be no type argument.
            EmitCall();
            _il.Emit(OpCodes.Ldloc, call);
            _il.Emit(OpCodes.Call, MethodOfCall(nameof(WrappedCall.End)));
            return;
        }

        (LocalBuilder result, Label end) = (_il.DeclareLocal(_result), _il.DefineLabel());
        _il.Emit(OpCodes.Ldloc, call);
        _il.Emit(OpCodes.Call, MethodOfCall($"get_{nameof(WrappedCall.ReachesOutside)}"));
        _il.Emit(OpCodes.Brfalse, end);
        EmitCall();
        _il.Emit(OpCodes.Stloc, result);
        _il.MarkLabel(end);
        _il.Emit(OpCodes.Ldloc, call);
        _il.Emit(OpCodes.Ldloc, result);
        _il.Emit(
            OpCodes.Call,
            endOfTask is null
                ? MethodOfCall(nameof(WrappedCall.EndWithResult), _result)
                : MethodOfCall(endOfTask, _result.GenericTypeArguments)
        );
    }

    private LocalBuilder EmitBegin(string name, bool isAsync)
    {
        _il.Emit(OpCodes.Ldarg_0);
        _il.Emit(OpCodes.Ldfld, wrapper);
        _il.Emit(OpCodes.Ldstr, name);
        _il.Emit(isAsync ? OpCodes.Ldc_I4_1 : OpCodes.Ldc_I4_0);
        if (Array.Find(_parameters, one => one.ParameterType == typeof(CancellationToken)) is { } token)
            EmitArgument(token);
        else
            _il.Emit(OpCodes.Ldloc, _il.DeclareLocal(typeof(CancellationToken)));
        _il.Emit(OpCodes.Call, typeof(Wrapper).GetMethod(nameof(Wrapper.Begin))!);
        LocalBuilder call = _il.DeclareLocal(typeof(WrappedCall));
        _il.Emit(OpCodes.Stloc, call);
        return call;
    }

    private void EmitCall()
    {
        _il.Emit(OpCodes.Ldarg_0);
        _il.Emit(OpCodes.Ldfld, outside);
        Array.ForEach(_parameters, EmitArgument);
        _il.Emit(
            OpCodes.Callvirt,
            method.IsGenericMethod ? method.MakeGenericMethod(body.GetGenericArguments()) : method
        );
    }

    private void EmitArgument(ParameterInfo parameter)
    {
        _il.Emit(OpCodes.Ldarg, (short)(parameter.Position + 1));
        if (parameter.ParameterType == typeof(Stream))
            _il.Emit(OpCodes.Call, typeof(Wrapper).GetMethod(nameof(Wrapper.UnwrapResult))!);
    }
}
