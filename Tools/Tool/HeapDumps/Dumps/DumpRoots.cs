using System.Runtime.InteropServices;
using MemTrace.Tool.HeapDumps.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Lists what keeps objects alive in a dump: handles, static fields and stacks.</summary>
internal sealed class DumpRoots(ClrRuntime runtime, DumpMemory memory, DumpPlaces places)
{
    private const ulong MaxStackBytes = 16 << 20;

    private readonly List<ClrThread> _threads = [.. runtime.Threads.Where(thread => thread.IsAlive)];

    /// <summary>Whether a thread was stopped in managed code, where the runtime may not know its roots.</summary>
    public bool HasRunningThread => _threads.Exists(IsRunning);

    /// <summary>The solution's types with static fields. A dump does not list the instantiations of a generic type.</summary>
    public List<ClrType> TypesWithStatics =>
        field ??= [
            .. runtime
                .EnumerateModules()
                .Where(places.IsOwn)
                .SelectMany(module => module.EnumerateTypesWithStaticFields()),
        ];

    /// <summary>The class whose finalizer is running, or null. A finalizer calls that of its base class, so the outermost counts.</summary>
    public ClrType? RunningFinalizer =>
        _threads
            .Where(thread => thread.IsFinalizer)
            .SelectMany(thread => thread.EnumerateStackTrace())
            .LastOrDefault(frame => frame.Method?.Name == WellKnownMemberNames.DestructorName)
            ?.Method?.Type;

    /// <summary>The address of each static reference that the dump names, and its field.</summary>
    public IEnumerable<(ulong Address, Place Place)> StaticSlots()
    {
        var shared =
            from type in TypesWithStatics
            from field in type.StaticFields
            where !field.IsPrimitive
            select (Address: field.GetAddress(runtime.AppDomains[0]), places.OfStatic(field));
        var ofThreads =
            from type in TypesWithStatics
            from field in type.ThreadStaticFields
            where !field.IsPrimitive
            from thread in _threads
            select (Address: field.GetAddress(thread), places.OfStatic(field));
        var ofLibraries =
            from module in runtime.EnumerateModules()
            where !places.IsOwn(module)
            from type in module.EnumerateTypesWithStaticFields()
            from field in type.StaticFields
            where field.IsObjectReference
            select (Address: field.GetAddress(runtime.AppDomains[0]), places.OfStatic(field));
        return shared.Concat(ofThreads).Concat(ofLibraries).Where(slot => slot.Address != 0);
    }

    /// <summary>The other objects, each with its root.</summary>
    public IEnumerable<(ulong Object, Place Place)> Objects() =>
        runtime
            .Heap.EnumerateRoots()
            .Where(root => root is not ClrStackRoot)
            .Select(root => (root.Object.Address, PlaceOf(root)))
            .Concat(_threads.Select(thread => (ThreadStatics.ArrayOf(thread, memory), Place.OtherStatics)))
            .Concat(_threads.SelectMany(LocalsOf))
            .Concat(_threads.Where(IsRunning).SelectMany(PossibleLocalsOf));

    /// <summary>The runtime keeps static fields in arrays on the pinned heap. A program cannot easily put such an array there.</summary>
    private Place PlaceOf(ClrRoot root) =>
        root.RootKind == ClrRootKind.FinalizerQueue ? Place.FinalizerQueue
        : root.Object.Type?.Name == "System.Object[]" && IsPinned(root.Object) ? Place.OtherStatics
        : Place.Handles;

    private bool IsPinned(ulong address) => runtime.Heap.GetSegmentByAddress(address)?.Kind == GCSegmentKind.Pinned;

    private static bool IsRunning(ClrThread thread) => thread.GCMode == GCMode.Cooperative;

    /// <summary>A variable of a library's method goes to the nearest caller in the solution.</summary>
    private IEnumerable<(ulong, Place)> LocalsOf(ClrThread thread)
    {
        var frames = thread
            .EnumerateStackTrace()
            .Where(frame => frame.Method is { } method && places.IsOwn(method.Type.Module))
            .ToList();
        return from root in thread.EnumerateStackRoots()
            let caller = frames.Find(frame => frame.StackPointer >= (root.StackFrame?.StackPointer ?? 0))
            select (root.Object.Address, caller is null ? Place.OtherStacks : places.Of(caller.Method!));
    }

    /// <summary>A dump stops a thread at any instruction. So each word in its registers and on its stack counts, if it points into an object.</summary>
    private IEnumerable<(ulong, Place)> PossibleLocalsOf(ClrThread thread)
    {
        var registers = new byte[Math.Max(AMD64Context.Size, Arm64Context.Size)];
        if (!runtime.DataTarget.DataReader.GetThreadContext(thread.OSThreadId, 0, registers))
            return [];
        var top = runtime.DataTarget.DataReader.Architecture switch
        {
            Architecture.X64 => MemoryMarshal.Read<AMD64Context>(registers).Rsp,
            Architecture.Arm64 => MemoryMarshal.Read<Arm64Context>(registers).Sp,
            _ => thread.StackBase,
        };
        var stack = new byte[thread.StackBase > top ? Math.Min(thread.StackBase - top, MaxStackBytes) : 0];
        memory.Read(top, stack);
        ulong[] words = [.. MemoryMarshal.Cast<byte, ulong>(registers), .. MemoryMarshal.Cast<byte, ulong>(stack)];
        return from word in words.Distinct()
            where runtime.Heap.GetSegmentByAddress(word) is not null
            let around = runtime.Heap.FindPreviousObjectOnSegment(word + 1)
            where around.IsValid && word < around.Address + around.Size
            select (around.Address, Place.RunningThread);
    }
}
