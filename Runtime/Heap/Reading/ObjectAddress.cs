using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The address of an object, as a number.</summary>
/// <remarks>
/// This is safe because nothing is read or written through that number, and it never becomes a reference again. If the object
/// moves, a walk can get a wrong sum, and nothing worse.
/// </remarks>
internal static class ObjectAddress
{
    /// <summary>It is not inlined, so that the address cannot be taken before the caller has tested the object's age.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static nuint Of(object value) => Unsafe.As<object, nuint>(ref value);
}
