using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Reads a static field without running the static constructor of the field's type.</summary>
/// <remarks>To box a struct runs that constructor, and to store it in an array does not. So an array stands for such a struct.</remarks>
internal static class StaticValue
{
    private static readonly ConditionalWeakTable<FieldInfo, Func<object>> s_copiers = [];

    public static object? Of(FieldInfo field)
    {
        if (RuntimeFeature.IsDynamicCodeSupported)
        {
            if (IsStructWithConstructor(Nullable.GetUnderlyingType(field.FieldType) ?? field.FieldType))
                return s_copiers.GetValue(field, CompileCopier)();
        }

        return field.GetValue(null);
    }

    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "A constructor that is trimmed cannot run.")]
    private static bool IsStructWithConstructor(Type type) => type is { IsValueType: true, TypeInitializer: not null };

    [RequiresDynamicCode("Emits IL.")]
    private static Func<object> CompileCopier(FieldInfo field)
    {
        var method = new DynamicMethod(
            $"Copy{field.Name}",
            typeof(object),
            [],
            typeof(StaticValue).Module,
            skipVisibility: true
        );
        ILGenerator il = method.GetILGenerator();
        il.Emit(OpCodes.Ldc_I4_1);
        il.Emit(OpCodes.Newarr, field.FieldType);
        il.Emit(OpCodes.Dup);
        il.Emit(OpCodes.Ldc_I4_0);
        il.Emit(OpCodes.Ldsfld, field);
        il.Emit(OpCodes.Stelem, field.FieldType);
        il.Emit(OpCodes.Ret);
        return method.CreateDelegate<Func<object>>();
    }
}
