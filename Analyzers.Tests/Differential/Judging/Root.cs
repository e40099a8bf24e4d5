using System.Reflection;
using MemTrace.Analyzers.Tests.Differential.Execution;

namespace MemTrace.Analyzers.Tests.Differential.Judging;

/// <summary>A method of a program that is run by itself.</summary>
internal sealed class Root
{
    private readonly Type _type;
    private readonly MethodInfo _method;
    private readonly (Type Type, bool IsNullable)[] _parameters;
    private readonly bool _isMarked;

    private Root(Type type, MethodInfo method)
    {
        _type = type;
        _method = method;
        _isMarked = method.IsDefined(typeof(TracksMemoryAttribute));
        var nullability = new NullabilityInfoContext();
        _parameters = [.. method.GetParameters().Select(parameter => (parameter.ParameterType, nullability.Create(parameter).WriteState == NullabilityState.Nullable))];
    }

    /// <summary>Others may call it: its contract says what becomes of what it returns.</summary>
    public bool IsEntry => _method.IsPublic;

    /// <summary>The method as a root, or null if it cannot be called from here.</summary>
    public static Root? Of(Type type, MethodInfo method) =>
        method.ContainsGenericParameters || type.IsAbstract || ConstructorOf(type) is null || !method.GetParameters().All(parameter => CanMake(parameter.ParameterType))
            ? null
            : new Root(type, method);

    /// <summary>Runs it.</summary>
    /// <returns>The exception that left the method, or null.</returns>
    public Exception? Run(Ledger ledger)
    {
        using var turns = new OneAtATime();
        try
        {
            var constructor = ConstructorOf(_type)!;
            var instance = constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, [.. constructor.GetParameters().Select(parameter => Argument(parameter.ParameterType, false, ledger.Choices))], null);
            var arguments = _parameters.Select(parameter => Argument(parameter.Type, parameter.IsNullable, ledger.Choices)).ToArray();
            var result = turns.ResultOf(_method.Invoke(_method.IsStatic ? null : instance, BindingFlags.DoNotWrapExceptions, null, arguments, null));
            ledger.Transcript?.Return(result);
            foreach (var copy in result is long bytes ? Amount.CopiesIn(bytes) : CopiesIn.Value(result))
            {
                if (_isMarked)
                    copy.HandOver();
                else if (!IsEntry)
                    copy.IsInCallersHands = true;
            }

            return null;
        }
        catch (Exception exception)
        {
            return exception;
        }
    }

    private static ConstructorInfo? ConstructorOf(Type type) => type.GetConstructors().FirstOrDefault(constructor => constructor.GetParameters().All(parameter => CanMake(parameter.ParameterType)));

    private static bool IsOfNumbers(Type type) => type == typeof(int[]) || (type != typeof(object) && type.IsAssignableFrom(typeof(List<int>)));

    private static bool CanMake(Type type) =>
        type == typeof(string) || IsOfNumbers(type) || type.IsValueType || (type.IsArray && type.GetArrayRank() == 1) ||
        (!type.IsAbstract && !type.IsByRef && !typeof(Delegate).IsAssignableFrom(type) && type.GetConstructor(Type.EmptyTypes) is not null);

    private static object? Argument(Type type, bool isNullable, Choices choices)
    {
        if (isNullable && choices.Next(2) == 1)
            return null;
        if (type == typeof(bool))
            return choices.Next(2) == 1;
        if (type == typeof(int))
            return choices.Next(5) is var answer and < 4 ? answer : -1;
        if (type == typeof(string))
            return "name";
        if (IsOfNumbers(type) && Enumerable.Range(1, choices.Next(4)) is var numbers)
            return type.IsArray ? numbers.ToArray() : numbers.ToList();
        return type.IsArray ? Array.CreateInstance(type.GetElementType()!, 0) : Activator.CreateInstance(type);
    }
}
