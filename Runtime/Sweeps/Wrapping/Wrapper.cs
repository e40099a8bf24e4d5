using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Wraps one object, and the streams that it returns. Each stand-in has it in a field. Immutable.</summary>
[RequiresDynamicCode(WrapperEmitter.NeedsDynamicCode)]
[RequiresUnreferencedCode(WrapperEmitter.NeedsDynamicCode)]
internal sealed class Wrapper(FaultInjector injector, Func<Exception>? failure)
{
    // The objects that stand for a call's result, each with that result.
    private static readonly ConditionalWeakTable<object, object> s_results = [];

    public FaultInjector Injector => injector;

    /// <summary>Whether a result of this type goes on reading from the outside, or writing to it.</summary>
    public static bool IsWrappedAsResult(Type type) =>
        type == typeof(Stream)
        || HeapLayout.DefinitionOf(type) == typeof(IAsyncEnumerable<>)
        || HeapLayout.DefinitionOf(type) == typeof(IAsyncEnumerator<>);

    /// <summary>The outside may expect the very stream that it has returned.</summary>
    public static Stream? UnwrapResult(Stream? argument) =>
        argument is not null && s_results.TryGetValue(argument, out object? result) ? (Stream)result : argument;

    /// <summary>Makes the object of this type that stands for another.</summary>
    public object Wrap(Type type, object outside)
    {
        Type emitted = WrapperEmitter.ClassFor(type);
        object standIn = RuntimeHelpers.GetUninitializedObject(emitted);
        emitted.GetField(WrapperEmitter.OutsideField)!.SetValue(standIn, outside);
        emitted.GetField(WrapperEmitter.WrapperField)!.SetValue(standIn, this);
        if (type.IsSubclassOf(typeof(Delegate)))
            return Delegate.CreateDelegate(type, standIn, nameof(Action.Invoke));

        // No constructor has run, and the members that are not virtual need their fields.
        foreach (FieldInfo field in HeapLayout.FieldsOf(type))
            field.SetValue(standIn, field.GetValue(outside));
        return standIn;
    }

    /// <summary>Each method that can fail calls this first. It throws if the call fails at once.</summary>
    public WrappedCall Begin(string method, bool isAsync, CancellationToken token)
    {
        var call = new WrappedCall(this, injector.NoteCall(method, isAsync, token.CanBeCanceled), token);
        call.ThrowIfFailingAtOnce(isAsync);
        return call;
    }

    public Exception CreateFailure(string message) => failure?.Invoke() ?? new IOException(message);

    public T WrapResult<T>(T result)
    {
        if (result is null || !IsWrappedAsResult(typeof(T)) || WrapperEmitter.HasWritten(result.GetType()))
            return result;

        object standIn = Wrap(typeof(T), result);
        s_results.Add(standIn, result);
        return (T)standIn;
    }
}
