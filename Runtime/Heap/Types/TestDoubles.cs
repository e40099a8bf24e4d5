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

    /// <summary>The name by which a message calls the double, or null if the class is none.</summary>
    /// <remarks>A mock has only the fields of the class that it derives from, and its library's objects. Those are the doubles.</remarks>
    public static string? NameOf(Type type) =>
        Assemblies.OriginOf(type) switch
        {
            _ when type.IsArray => null,
            Origin.TestLibrary => type.Assembly.GetName().Name!.Split('.')[0],
            Origin.Tests when HolderNames.IsGenerated(type) || ReplacesForeignType(type) => HolderNames.OfClass(type),
            _ => null,
        };

    /// <summary>Whether the class has code under test. Without such a class, a test has nothing to stand beside.</summary>
    public static bool IsOfProgram(Type type) =>
        ObjectRoles.Lineage(type).Any(one => Assemblies.OriginOf(one) == Origin.Program);

    private static bool ReplacesForeignType(Type type) =>
        ObjectRoles
            .Lineage(type)
            .Where(one => Assemblies.OriginOf(one) == Origin.Tests)
            .Any(one => ReplacedBy(one).Any(replaced => replaced.Assembly != one.Assembly && !IsCommon(replaced)));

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
