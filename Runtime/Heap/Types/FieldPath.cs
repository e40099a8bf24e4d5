using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;

namespace MemTrace;

/// <summary>A field of a class, or a field of a struct in such a field. Immutable.</summary>
internal sealed class FieldPath(List<FieldInfo> fields)
{
    public Type Type => fields[^1].FieldType;

    /// <summary>Null unless the class has such a field, and that holds a <typeparamref name="T"/>.</summary>
    /// <param name="type">The class.</param>
    /// <param name="names">The names of the fields, with dots between them.</param>
    public static Func<object, T>? ReaderOf<T>(Type type, string? names) => Find(type, names)?.Compile<T>();

    /// <inheritdoc cref="ReaderOf" path="/param"/>
    public static FieldPath? Find(Type type, string? names)
    {
        if (names is null)
            return null;

        List<FieldInfo> path = [];
        foreach (string name in names.Split('.'))
        {
            if (HeapLayout.FieldsOf(type).FirstOrDefault(one => one.Name == name) is not { } field)
                return null;

            path.Add(field);
            type = field.FieldType;
        }

        return new(path);
    }

    /// <summary>Null unless the field holds a <typeparamref name="T"/>.</summary>
    [UnconditionalSuppressMessage("AOT", "IL3050", Justification = "Nothing is walked without dynamic code.")]
    public Func<object, T>? Compile<T>()
    {
        if (Type.IsValueType ? Type != typeof(T) : !Type.IsAssignableTo(typeof(T)))
            return null;

        var method = new DynamicMethod(fields[^1].Name, typeof(T), [typeof(object)], restrictedSkipVisibility: true);
        ILGenerator code = method.GetILGenerator();
        code.Emit(OpCodes.Ldarg_0);
        code.Emit(OpCodes.Castclass, fields[0].DeclaringType!);
        foreach (FieldInfo field in fields)
            code.Emit(OpCodes.Ldfld, field);
        code.Emit(OpCodes.Ret);
        return method.CreateDelegate<Func<object, T>>();
    }
}
