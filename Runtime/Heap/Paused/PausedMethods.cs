using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Recognizes and reads the objects in which runtime async keeps the variables of a paused method. Immutable.</summary>
/// <remarks>
/// Their classes have no metadata, and <see cref="object.GetType"/> throws for them. The names here are internal to .NET, and are
/// constants so that a trimmer keeps them. A test fails if they change.
/// </remarks>
internal sealed class PausedMethods
{
    private readonly CollectorDescriptors? _descriptors;
    private readonly Func<object, nint>? _readResumeInfo;
    private readonly Func<nint, nint>? _readAddress;
    private readonly Func<nint, MethodBase?>? _findMethod;

    [RequiresDynamicCode("Emits IL.")]
    private PausedMethods(Type baseClass, FieldInfo? resumeInfo, MethodTables? tables)
    {
        (BaseClass, Includes) = (baseClass, RuntimeMembers.TypeTest(baseClass));
        _readResumeInfo = RuntimeMembers.Chain<object, nint>(resumeInfo);
        _readAddress = RuntimeMembers.Chain<nint, nint>(
            Type.GetType("System.Runtime.CompilerServices.ResumeInfo, System.Private.CoreLib")
                ?.GetField("DiagnosticIP", RuntimeMembers.Any)
        );
        _findMethod = RuntimeMembers.Chain<nint, MethodBase?>(
            typeof(StackFrame).GetMethod("GetMethodFromNativeIP", RuntimeMembers.Any)
        );
        bool hasAllMembers = _readResumeInfo is not null && _readAddress is not null && _findMethod is not null;
        _descriptors = hasAllMembers ? CollectorDescriptors.TryCreate(tables) : null;
    }

    /// <summary>Null if this runtime has no such objects.</summary>
    public static PausedMethods? OfRuntime { get; } = Find(static tables => tables);

    public Type BaseClass { get; }

    public Func<object, bool> Includes { get; }

    /// <param name="adapt">Tests change what the runtime answers, to stand for one with another format.</param>
    public static PausedMethods? Find(Func<MethodTables?, MethodTables?> adapt)
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
            return null;

        Type? baseClass = Type.GetType("System.Runtime.CompilerServices.Continuation, System.Private.CoreLib");
        return baseClass is not null
            ? new(baseClass, baseClass.GetField("ResumeInfo", RuntimeMembers.Any), adapt(MethodTables.Find()))
            : null;
    }

    /// <summary>The other members may be called only for an object of <see cref="Includes"/> for which this holds.</summary>
    public bool CanRead(object paused) => _descriptors?.CanRead(paused) == true;

    public long BytesOf(object paused) => _descriptors!.BytesOf(paused);

    /// <inheritdoc cref="ReferenceReader"/>
    public void Read(object paused, nint _, IReferenceVisitor visitor) => _descriptors!.Read(paused, visitor);

    /// <summary>The address of the <c>await</c> at which it has paused, or zero.</summary>
    public nint AddressOf(object paused)
    {
        nint resumeInfo = _readResumeInfo!(paused);
        nint address = resumeInfo == 0 ? 0 : _readAddress!(resumeInfo);

        // It keeps code loaded that could be unloaded.
        GC.KeepAlive(paused);
        return address;
    }

    /// <summary>The runtime looks the address up, so one without code gives null.</summary>
    public MethodBase? MethodAt(nint address) => address == 0 ? null : _findMethod!(address);
}
