using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>Where the references are in the objects of one type, or in the elements of one array type. Thread-safe.</summary>
/// <remarks>
/// No API gives the offset of a field, so a compiled method takes the addresses in the first object that is read. It is then
/// dropped, because it keeps about 2 KB alive, and a host has hundreds of types.
/// </remarks>
internal sealed class ReferenceOffsets
{
    // Zero unless the type is an array.
    private readonly int _elementBytes;

    // Invariant: the offsets are set before the probe is dropped.
    private volatile Probe? _probe;
    private volatile int[]? _offsets;

    [RequiresDynamicCode("Emits IL.")]
    public ReferenceOffsets(Type type)
    {
        Type? element = type.GetElementType();
        _elementBytes = element is null ? 0 : HeapLayout.OfField(element);
        _probe = Compile(type, element);
    }

    // Adds the distance of each reference from the start of the fields or of the element.
    private delegate void Probe(object owner, ref byte start, List<int> offsets);

    /// <summary>A <see cref="ReferenceReader"/>. The caller guarantees the owner's type, and that an array has the index.</summary>
    public void Read(object owner, nint index, IReferenceVisitor visitor)
    {
        ref byte start = ref _elementBytes == 0
            ? ref Unsafe.As<StrongBox<byte>>(owner).Value
            : ref Unsafe.Add(ref MemoryMarshal.GetArrayDataReference(Unsafe.As<Array>(owner)), index * _elementBytes);
        foreach (int offset in _offsets ?? Find(owner, ref start))
            visitor.Visit(Unsafe.As<byte, object?>(ref Unsafe.Add(ref start, offset)));
    }

    [RequiresDynamicCode("Emits IL.")]
    private static Probe Compile(Type type, Type? element)
    {
        var method = new DynamicMethod(
            $"Probe{type.Name}",
            returnType: null,
            [typeof(object), typeof(byte).MakeByRefType(), typeof(List<int>)],
            typeof(ReferenceOffsets).Module,
            skipVisibility: true
        );
        ILGenerator il = method.GetILGenerator();
        if (element is null)
        {
            il.Emit(OpCodes.Ldarg_0);
            il.Emit(type.IsValueType ? OpCodes.Unbox : OpCodes.Castclass, type);
            EmitFields(il, type);
        }
        else
        {
            il.Emit(OpCodes.Ldarg_1);
            EmitVariable(il, element);
        }

        il.Emit(OpCodes.Ret);
        return method.CreateDelegate<Probe>();
    }

    // Takes an object, or the address of a struct, from the stack.
    private static void EmitFields(ILGenerator il, Type type)
    {
        int repeats = ReferenceReaders.RepeatsOf(type);
        foreach (FieldInfo field in ReferenceReaders.ReferenceFields(type))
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

        il.Emit(OpCodes.Ldarg_1);
        il.Emit(OpCodes.Sub);
        il.Emit(OpCodes.Ldarg_2);
        il.Emit(OpCodes.Call, new Action<nint, List<int>>(AddOffset).Method);
    }

    private static void AddOffset(nint offset, List<int> offsets) => offsets.Add((int)offset);

    private int[] Find(object owner, ref byte start)
    {
        if (_probe is { } probe)
        {
            List<int> offsets = [];
            probe(owner, ref start, offsets);
            _offsets = [.. offsets];
            _probe = null;
        }

        return _offsets!;
    }
}
