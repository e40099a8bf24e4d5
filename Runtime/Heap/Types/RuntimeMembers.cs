using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;

namespace MemTrace;

/// <summary>Calls internal members of the runtime's own managed code, so that a walk needs to know no offset in its structures.</summary>
[RequiresDynamicCode("Emits IL.")]
internal static class RuntimeMembers
{
    public const BindingFlags Any =
        BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>Compiles a chain, in which each field or method is applied to the result of the one before.</summary>
    /// <returns>Null if a member is missing, or if the last one has no <typeparamref name="TResult"/>. A pointer is an <see cref="nint"/>.</returns>
    public static Func<T, TResult>? Chain<T, TResult>(params MemberInfo?[] members)
    {
        if (members.Contains(null) || ResultOf(members[^1]!) != typeof(TResult))
            return null;

        return Compile<T, TResult>(members[^1]!.Name, code =>
        {
            foreach (MemberInfo? member in members)
            {
                if (member is FieldInfo field)
                    code.Emit(OpCodes.Ldfld, field);
                else
                    code.Emit(OpCodes.Call, (MethodInfo)member!);
            }
        });
    }

    /// <summary>Compiles <c>value is type</c>.</summary>
    public static Func<object, bool> TypeTest(Type type) => Compile<object, bool>(type.Name, code =>
        {
            code.Emit(OpCodes.Isinst, type);
            code.Emit(OpCodes.Ldnull);
            code.Emit(OpCodes.Cgt_Un);
        });

    private static Type ResultOf(MemberInfo member)
    {
        Type result = member is FieldInfo field ? field.FieldType : ((MethodInfo)member).ReturnType;
        return result.IsPointer ? typeof(nint) : result;
    }

    // A delegate that is bound to a first argument is called without a stub that moves the others.
    private static Func<T, TResult> Compile<T, TResult>(string name, Action<ILGenerator> emit)
    {
        var method = new DynamicMethod(
            name,
            typeof(TResult),
            [typeof(object), typeof(T)],
            restrictedSkipVisibility: true
        );
        ILGenerator code = method.GetILGenerator();
        code.Emit(OpCodes.Ldarg_1);
        emit(code);
        code.Emit(OpCodes.Ret);
        return method.CreateDelegate<Func<T, TResult>>(target: null);
    }
}
