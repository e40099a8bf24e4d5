using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace MemTrace;

/// <summary>Recognizes the classes that stand for the outside world in a test.</summary>
[UnconditionalSuppressMessage("Trimming", "IL2070", Justification = Trimmed)]
[UnconditionalSuppressMessage("Trimming", "IL2075", Justification = Trimmed)]
internal static class TestDoubles
{
    private const string Trimmed = "The program cannot call a member that is trimmed, so that makes no double.";

    // Any class may be disposed, compared or hosted. That does not make it a replacement for another.
    private static readonly string[] s_commonTypes =
    [
        "System.Object",
        "System.ValueType",
        "System.IDisposable",
        "System.IAsyncDisposable",
        "System.IEquatable`1",
        "System.IComparable",
        "System.IComparable`1",
        "Microsoft.Extensions.Hosting.IHostedService",
        "Microsoft.Extensions.Hosting.IHostedLifecycleService",
        "Microsoft.Extensions.Hosting.BackgroundService",
    ];

    // The last four are those that a derived record overrides.
    private static readonly string[] s_commonMembers =
    [
        "Dispose",
        "DisposeAsync",
        "DisposeAsyncCore",
        "CompareTo",
        "Equals",
        "get_EqualityContract",
        "PrintMembers",
        "<Clone>$",
    ];

    // ASP.NET Core's factory for tests keeps all that it has made, to dispose of it later. A test fails if these names change.
    private const string HostFactory = "Microsoft.AspNetCore.Mvc.Testing.WebApplicationFactory`1";
    private static readonly string[] s_recordingsOfHostFactory = ["_clients", "_derivedFactories"];

    /// <summary>The name by which a message calls the double, or null if the class is none.</summary>
    /// <remarks>A mock has only the fields of the class that it derives from, and its library's objects. Those are the doubles.</remarks>
    public static string? NameOf(Type type) =>
        Assemblies.OriginOf(type) switch
        {
            _ when type.IsArray => null,
            Origin.Program when IsInMemoryTable(type) => HolderNames.OfClass(type),
            Origin.Tests when !HolderNames.IsGenerated(type) && !ForeignTypesReplacedBy(type).Any() => null,
            _ => NameOfCodeIn(type),
        };

    /// <summary>The same for the lambdas and the suspended methods of a class.</summary>
    public static string? NameOfCodeIn(Type type) =>
        Assemblies.OriginOf(type) switch
        {
            Origin.TestLibrary => type.Assembly.GetName().Name!.Split('.')[0],
            Origin.Tests => HolderNames.OfClass(type),
            _ => null,
        };

    /// <summary>A lambda that captures only <c>this</c> has no closure. Its target is the test itself.</summary>
    public static bool IsTestAsClosure(TypeFacts type, TypeFacts? parent) =>
        parent?.Role == ObjectRole.Delegate && type is { Origin: Origin.Tests, DoubleName: null };

    /// <summary>Whether a class of the tests replaces nothing but types of the test framework, as one with <c>IAsyncLifetime</c> does.</summary>
    public static bool IsFixture(Type type) =>
        ForeignTypesReplacedBy(type).All(replaced => Assemblies.OriginOf(replaced) == Origin.TestLibrary);

    /// <summary>Whether the field of a class that is no double only records what a test has done.</summary>
    public static bool IsRecording(FieldInfo field) =>
        s_recordingsOfHostFactory.Contains(field.Name)
        && HeapLayout.DefinitionOf(field.DeclaringType!).FullName == HostFactory;

    /// <summary>Whether a field of a double belongs to a class of the program that it derives from.</summary>
    public static bool IsInheritedFromProgram(FieldInfo field) =>
        Assemblies.OriginOf(field.DeclaringType!) == Origin.Program && !IsInMemoryTable(field.DeclaringType!);

    /// <summary>Whether the class has code under test. Without such a class, a test has nothing to stand beside.</summary>
    public static bool IsOfProgram(Type type) =>
        ObjectRoles.Lineage(type).Any(one => Assemblies.OriginOf(one) == Origin.Program);

    // The rows of EF Core's in-memory database. A test fails if this name changes.
    private static bool IsInMemoryTable(Type type) =>
        type is { Name: "InMemoryTable`1", Namespace: "Microsoft.EntityFrameworkCore.InMemory.Storage.Internal" };

    private static IEnumerable<Type> ForeignTypesReplacedBy(Type type) =>
        from one in ObjectRoles.Lineage(type)
        where Assemblies.OriginOf(one) == Origin.Tests
        from replaced in ReplacedBy(one)
        where replaced.Assembly != one.Assembly && !IsCommon(replaced)
        select replaced;

    // The interfaces that the class adds, and the classes whose members it overrides.
    private static IEnumerable<Type> ReplacedBy(Type type) =>
        type.GetMethods(HeapLayout.Declared)
            .Where(method => method.IsVirtual && !s_commonMembers.Contains(method.Name))
            .Select(method => method.GetBaseDefinition().DeclaringType!)
            .Concat(type.GetInterfaces().Except(type.BaseType?.GetInterfaces() ?? []));

    private static bool IsCommon(Type type) =>
        s_commonTypes.Contains($"{type.Namespace}.{type.Name}")
        || $"{type.Namespace}.".StartsWith("System.Collections.", StringComparison.Ordinal)
        || Assemblies.IsMemTrace(type.Assembly);
}
