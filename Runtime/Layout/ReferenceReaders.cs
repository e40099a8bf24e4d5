using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>Passes the references in an object, or in the array element at an index, to a visitor.</summary>
internal delegate void ReferenceReader(object owner, nint index, IReferenceVisitor visitor);

internal interface IReferenceVisitor
{
    void Visit(object? value);
}

/// <summary>Compiles a <see cref="ReferenceReader"/> for a type.</summary>
/// <remarks><see cref="FieldInfo.GetValue"/> would box every struct, and can run the user's static constructors.</remarks>
[RequiresDynamicCode("Emits IL.")]
internal static class ReferenceReaders
{
    private static readonly ConditionalWeakTable<Type, ReferenceReader> s_readers = [];

    /// <summary>A reader keeps about 2 KB alive, and a host has hundreds of types. So types with the same references share one.</summary>
    public static ReferenceReader Of(Type type) => s_readers.GetValue(WithSameReferences(type), Compile);

    private static Type WithSameReferences(Type type)
    {
        if (type.GetElementType() is { } element)
            return element.IsValueType ? type : typeof(object[]);

        // Own fields come before inherited ones, so this is the first base class that adds a reference.
        return ReferenceFields(type).First().DeclaringType!;
    }

    private static ReferenceReader Compile(Type type)
    {
        var method = new DynamicMethod(
            $"Read{type.Name}",
            returnType: null,
            [typeof(object), typeof(nint), typeof(IReferenceVisitor)],
            typeof(IReferenceVisitor).Module,
            skipVisibility: true
        );
        ILGenerator il = method.GetILGenerator();
        il.Emit(OpCodes.Ldarg_0);
        if (type.GetElementType() is { } element)
        {
            EmitElementAddress(il, element);
            EmitVariable(il, element);
        }
        else
        {
            il.Emit(type.IsValueType ? OpCodes.Unbox : OpCodes.Castclass, type);
            EmitFields(il, type);
        }

        il.Emit(OpCodes.Ret);
        return method.CreateDelegate<ReferenceReader>();
    }

    /// <summary>The field of each reference that the reader of a class passes on, in that order. A struct can have several.</summary>
    public static IEnumerable<FieldInfo> FieldsInOrder(Type type) =>
        ReferenceFields(type).SelectMany(field => Enumerable.Repeat(field, CountReferences(field.FieldType)));

    private static int CountReferences(Type type) =>
        type.IsValueType ? RepeatsOf(type) * FieldsInOrder(type).Count() : 1;

    private static int RepeatsOf(Type type) =>
        type.IsValueType ? type.GetCustomAttribute<InlineArrayAttribute>()?.Length ?? 1 : 1;

    private static IEnumerable<FieldInfo> ReferenceFields(Type type) =>
        HeapLayout.FieldsOf(type).Where(field => HeapLayout.HasReferences(field.FieldType));

    // Replaces the array on the stack with the address of the element. Unlike ldelema, it works for any rank.
    private static void EmitElementAddress(ILGenerator il, Type element)
    {
        il.Emit(OpCodes.Castclass, typeof(Array));
        il.Emit(
            OpCodes.Call,
            typeof(MemoryMarshal).GetMethod(nameof(MemoryMarshal.GetArrayDataReference), [typeof(Array)])!
        );
        il.Emit(OpCodes.Ldarg_1);
        il.Emit(OpCodes.Ldc_I4, HeapLayout.OfField(element));
        il.Emit(OpCodes.Mul);
        il.Emit(OpCodes.Add);
    }

    // Takes an object, or the address of a struct, from the stack.
    private static void EmitFields(ILGenerator il, Type type)
    {
        int repeats = RepeatsOf(type);
        foreach (FieldInfo field in ReferenceFields(type))
        {
            for (int index = 0; index < repeats; index++)
            {
                il.Emit(OpCodes.Dup);
                il.Emit(OpCodes.Ldflda, field);
                il.Emit(OpCodes.Ldc_I4, index * HeapLayout.OfField(field.FieldType));
                il.Emit(OpCodes.Add);
                EmitVariable(il, field.FieldType);
            }
        }

        il.Emit(OpCodes.Pop);
    }

    // Takes the address of a field or an element from the stack.
    private static void EmitVariable(ILGenerator il, Type type)
    {
        if (type.IsValueType)
        {
            EmitFields(il, type);
            return;
        }

        il.Emit(OpCodes.Ldind_Ref);
        il.Emit(OpCodes.Ldarg_2);
        il.Emit(OpCodes.Call, new Action<object?, IReferenceVisitor>(Visit).Method);
    }

    private static void Visit(object? value, IReferenceVisitor visitor) => visitor.Visit(value);
}
