using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The word before the fields of an object, in which .NET keeps the handle of its class.</summary>
/// <remarks>It lies inside every object, and is only compared. Trust it for a class once it has been equal to that class's handle.</remarks>
internal static class ClassHandle
{
    public static nint Of(object value) => Unsafe.Add(ref Unsafe.As<StrongBox<nint>>(value).Value, -1);
}
