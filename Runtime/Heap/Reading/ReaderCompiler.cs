using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>Compiles the <see cref="ReferenceReader"/> of one type.</summary>
/// <remarks>
/// <para>
/// The reader is safe because it names each field, as compiled C# does, and the runtime finds that field in each object anew.
/// A remembered offset would not be: a field that hot reload has added lies outside its object. The only arithmetic is the
/// index of an array or an inline array, within its length.
/// </para>
/// <para><see cref="FieldInfo.GetValue"/> would box every struct, and can run the user's static constructors.</para>
/// </remarks>
[RequiresDynamicCode("Emits IL.")]
internal sealed class ReaderCompiler
{
    private readonly ILGenerator _il;

    private ReaderCompiler(ILGenerator il) => _il = il;

    private delegate ref byte ArrayStart(Array array);

    /// <param name="type">A class, a boxed struct or an array.</param>
    /// <param name="fields">Its fields that have references.</param>
    public static ReferenceReader Compile(Type type, FieldInfo[] fields)
    {
        var method = new DynamicMethod(
            $"Read{type.Name}",
            returnType: null,
            [typeof(object), typeof(nint), typeof(IReferenceVisitor)],
            typeof(ReaderCompiler).Module,
            skipVisibility: true
        );
        ILGenerator il = method.GetILGenerator();
        if (type.GetElementType() is { } element)
            new ReaderCompiler(il).EmitElement(element);
        else
            new ReaderCompiler(il).EmitObject(type, fields);
        il.Emit(OpCodes.Ret);
        return method.CreateDelegate<ReferenceReader>();
    }

    // An array of any rank has its elements in one row.
    private void EmitElement(Type element) => EmitVariable(element, position: 0, () =>
        {
            _il.Emit(OpCodes.Ldarg_0);
            _il.Emit(OpCodes.Call, new ArrayStart(MemoryMarshal.GetArrayDataReference).Method);
            _il.Emit(OpCodes.Ldarg_1);
            EmitIndexing(element);
        });

    private void EmitObject(Type type, FieldInfo[] fields)
    {
        LocalBuilder owner = _il.DeclareLocal(type.IsValueType ? type.MakeByRefType() : type);
        _il.Emit(OpCodes.Ldarg_0);
        _il.Emit(type.IsValueType ? OpCodes.Unbox : OpCodes.Castclass, type);
        _il.Emit(OpCodes.Stloc, owner);
        for (int position = 0; position < fields.Length; position++)
            EmitField(fields[position], position, () => _il.Emit(OpCodes.Ldloc, owner));
    }

    private void EmitField(FieldInfo field, int position, Action loadOwner)
    {
        Type owner = field.DeclaringType!;
        if (owner.IsValueType && owner.GetCustomAttribute<InlineArrayAttribute>() is { } inline)
            EmitInlineArray(field.FieldType, inline.Length, position, LoadAddress);
        else
            EmitVariable(field.FieldType, position, LoadAddress);

        void LoadAddress()
        {
            loadOwner();
            _il.Emit(OpCodes.Ldflda, field);
        }
    }

    // A loop, because nested inline arrays can have millions of elements. The runtime refuses a length of zero.
    private void EmitInlineArray(Type element, int length, int position, Action loadFirst)
    {
        (LocalBuilder index, Label body) = (_il.DeclareLocal(typeof(int)), _il.DefineLabel());
        _il.Emit(OpCodes.Ldc_I4_0);
        _il.Emit(OpCodes.Stloc, index);
        _il.MarkLabel(body);
        EmitVariable(element, position, () =>
        {
            loadFirst();
            _il.Emit(OpCodes.Ldloc, index);
            EmitIndexing(element);
        });
        _il.Emit(OpCodes.Ldloc, index);
        _il.Emit(OpCodes.Ldc_I4_1);
        _il.Emit(OpCodes.Add);
        _il.Emit(OpCodes.Dup);
        _il.Emit(OpCodes.Stloc, index);
        _il.Emit(OpCodes.Ldc_I4, length);
        _il.Emit(OpCodes.Blt, body);
    }

    // Replaces the address of the first element and an index with the address of that element.
    private void EmitIndexing(Type element)
    {
        _il.Emit(OpCodes.Sizeof, element);
        _il.Emit(OpCodes.Mul);
        _il.Emit(OpCodes.Add);
    }

    private void EmitVariable(Type type, int position, Action loadAddress)
    {
        if (type.IsValueType)
        {
            foreach (FieldInfo field in TypeReferences.FieldsOf(type))
                EmitField(field, position, loadAddress);
            return;
        }

        _il.Emit(OpCodes.Ldarg_2);
        loadAddress();
        _il.Emit(OpCodes.Ldind_Ref);
        _il.Emit(OpCodes.Ldc_I4, position);
        _il.Emit(OpCodes.Callvirt, typeof(IReferenceVisitor).GetMethod(nameof(IReferenceVisitor.Visit))!);
    }
}
