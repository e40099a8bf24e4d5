using MemTrace.Tool.HeapDumps.Graph;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Tells which place of the source a field or a stack frame in a dump stands for.</summary>
/// <param name="names">The names of its types.</param>
/// <param name="ownAssemblies">The names of the solution's assemblies.</param>
internal sealed class DumpPlaces(TypeNames names, IReadOnlySet<string> ownAssemblies)
{
    /// <summary>The classes that have the entries of a library's cache, each with the name that its users know.</summary>
    private static readonly Dictionary<string, string> s_libraryCaches = new()
    {
        ["Microsoft.Extensions.Caching.Memory.MemoryCache"] = "Microsoft.Extensions.Caching.Memory.MemoryCache",
        ["BitFaster.Caching.Lru.ConcurrentLruCore`5"] = "BitFaster.Caching.Lru.ConcurrentLru",
        ["BitFaster.Caching.Lru.ClassicLru`2"] = "BitFaster.Caching.Lru.ClassicLru",
        ["BitFaster.Caching.Lfu.ConcurrentLfu`2"] = "BitFaster.Caching.Lfu.ConcurrentLfu",
        ["BitFaster.Caching.Lfu.ConcurrentTLfu`2"] = "BitFaster.Caching.Lfu.ConcurrentTLfu",
        ["MemTrace.CopyLedger"] = "MemTrace.EntryCache",
    };

    public bool IsOwn(ClrModule module) => ownAssemblies.Contains(TypeNames.AssemblyOf(module));

    /// <summary>The place of the field that has an offset. Null if it has no name that tells a user anything.</summary>
    public Place? At(ClrType type, int offset)
    {
        if (FieldAt(type, offset) is not { } field)
            return null;

        // In an optimized build, a state machine is a struct in a library's object.
        if (
            field is { IsValueType: true, Name: "StateMachine" }
            && FieldAt(field.Type, offset - field.Offset) is { } variable
        )
            field = variable;
        if (IsOwn(field.ContainingType.Module))
            return Of(field);
        var owner = names.Of(field.ContainingType);
        if (s_libraryCaches.TryGetValue(owner, out var cache))
            return new(PlaceKind.LibraryCache, "", cache, "");

        // A task or a cancellation token does not hold the data of those who wait for it.
        if (field.Name is "m_continuationObject" or "_registrations")
            return new(PlaceKind.Library, "", owner, field.Name);
        var isGenerated = TypeNames.Split(owner).Generated is not null;
        return isGenerated || LibraryTypes.IsGeneral(owner)
            ? null
            : new(PlaceKind.LibraryField, "", owner, field.Name ?? "");
    }

    public Place OfStatic(ClrField field) =>
        IsOwn(field.ContainingType.Module)
            ? Of(field) ?? Place.OtherStatics
            : new(PlaceKind.LibraryStatic, "", names.Of(field.ContainingType), field.Name ?? "");

    /// <summary>Null for a field in which the compiler caches a delegate, and for a closure's own object.</summary>
    public Place? Of(ClrField field)
    {
        var type = field.ContainingType;
        var (assembly, name) = (TypeNames.AssemblyOf(type.Module), names.Of(type));
        var (written, generated) = TypeNames.Split(name);
        if (generated is null)
        {
            // An anonymous type or a collection expression's list is data, and has no declaration.
            return name.StartsWith("<>", StringComparison.Ordinal)
                ? null
                : new(field is ClrInstanceField ? PlaceKind.Field : PlaceKind.Static, assembly, name, field.Name ?? "");
        }

        var isAsync = type.EnumerateInterfaces()
            .Any(one => one.Name == "System.Runtime.CompilerServices.IAsyncStateMachine");

        // The 'this' of an asynchronous lambda is its closure, which has its variables.
        var isUsersObject = field.Name == "<>4__this" && name == $"{written}+{generated}";
        if (field is not ClrInstanceField || field.Name == "<>t__builder" || isUsersObject)
            return isAsync ? Place.Libraries : null;
        return new(isAsync ? PlaceKind.Await : PlaceKind.Capture, assembly, written, MemberOf(type, generated));
    }

    public Place Of(ClrMethod method)
    {
        var (written, generated) = TypeNames.Split(names.Of(method.Type));
        var member = CompilerNames.MemberIn(generated ?? "") is not "" and var stateMachine
            ? stateMachine
            : CompilerNames.MemberIn(method.Name ?? "");
        return new(PlaceKind.Local, TypeNames.AssemblyOf(method.Type.Module), written, member);
    }

    /// <summary>The name of a closure's class has no member, but the names of its lambdas do.</summary>
    private static string MemberOf(ClrType type, string generated) =>
        type
            .Methods.Select(method => method.Name ?? "")
            .Where(name => name.StartsWith('<'))
            .Prepend(generated)
            .Select(CompilerNames.MemberIn)
            .FirstOrDefault(member => member is not "", "");

    private static ClrInstanceField? FieldAt(ClrType? type, int offset) =>
        type?.Fields.Where(field => field.Offset <= offset).MaxBy(field => field.Offset);
}
