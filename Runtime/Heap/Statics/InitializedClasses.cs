using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Asks the runtime whether the static constructor of a class has finished. Immutable.</summary>
/// <remarks>
/// No public API tells that. This calls the managed code with which the runtime itself decides it, so it knows no offset and no
/// flag. The names are internal to .NET. A test fails if they change.
/// </remarks>
internal sealed class InitializedClasses
{
    private readonly Func<nint, bool> _isInitialized;

    private InitializedClasses(Func<nint, bool> isInitialized) => _isInitialized = isInitialized;

    /// <summary>Null if this runtime cannot be asked.</summary>
    public static InitializedClasses? OfRuntime { get; } = TryCreate(CompileQuestion());

    /// <summary>Null unless the answers are right for two classes whose state is known.</summary>
    /// <param name="isInitialized">Takes the handle of a class.</param>
    public static InitializedClasses? TryCreate(Func<nint, bool>? isInitialized)
    {
        GC.KeepAlive(Used.Value);
        InitializedClasses? classes = isInitialized is null ? null : new(isInitialized);
        return classes?.Includes(typeof(Used)) == true && !classes.Includes(typeof(Unused)) ? classes : null;
    }

    /// <summary>Whether reading the static fields of this class runs no code.</summary>
    public bool Includes(Type type)
    {
        // The handle of a pointer or of a type parameter has another form, and that of a foreign Type may be anything.
        bool isClass = type.GetType() == typeof(object).GetType() && HasMethodTable(type);
        bool isInitialized = isClass && _isInitialized(type.TypeHandle.Value);
        GC.KeepAlive(type);
        return isInitialized;
    }

    private static bool HasMethodTable(Type type) =>
        type is { HasElementType: false, IsFunctionPointer: false, ContainsGenericParameters: false };

    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "Without the members, the answer is null.")]
    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "Without the members, the answer is null.")]
    private static Func<nint, bool>? CompileQuestion()
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
            return null;

        Type? table = typeof(object).Assembly.GetType("System.Runtime.CompilerServices.MethodTable");
        FieldInfo? data = table?.GetField("AuxiliaryData", RuntimeMembers.Any);
        MethodInfo? getter = data?.FieldType.GetElementType()?.GetMethod("get_IsClassInited", RuntimeMembers.Any, []);
        return RuntimeMembers.Chain<nint, bool>(data, getter);
    }

    private static class Used
    {
        public static readonly object Value = new();
    }

    // An explicit constructor, so that the runtime may not run it early, and a trimmer keeps it.
    private static class Unused
    {
        static Unused() => GC.KeepAlive(new object());
    }
}
