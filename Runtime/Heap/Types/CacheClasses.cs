using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace MemTrace;

/// <summary>Recognizes a class with <c>LendsMemory</c> or <c>TracksMemory</c>, as an attribute or an annotation line.</summary>
/// <remarks>It compares names, because a project without this library generates its own attributes. It runs no attribute's code.</remarks>
[UnconditionalSuppressMessage("Trimming", "IL2026", Justification = Trimmed)]
[UnconditionalSuppressMessage("Trimming", "IL2070", Justification = Trimmed)]
[UnconditionalSuppressMessage("Trimming", "IL2075", Justification = Trimmed)]
internal static class CacheClasses
{
    private const string Trimmed = "Without its annotation, a cache only loses its place in the order of the rows.";
    private const BindingFlags Declared =
        BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.DeclaredOnly;

    private static readonly string[] s_names = ["LendsMemory", "TracksMemory"];

    public static bool Includes(Type type)
    {
        try
        {
            return ObjectRoles
                .Lineage(type)
                .Concat(type.GetInterfaces().SelectMany(ObjectRoles.Lineage))
                .Any(one => Assemblies.IsOwn(one) && (HasLine(one) || HasAttribute(one)));
        }
        catch (Exception exception) when (exception is TypeLoadException or IOException or BadImageFormatException)
        {
            // A signature names an assembly that is not deployed. The fields can still be walked.
            return false;
        }
    }

    private static bool HasAttribute(Type type) =>
        type.GetMembers(Declared)
            .SelectMany(AttributesOf)
            .Any(attribute => attribute.AttributeType is { Namespace: nameof(MemTrace) } one && HasName(one.Name));

    private static IEnumerable<CustomAttributeData> AttributesOf(MemberInfo member) =>
        member is MethodInfo method
            ? method.CustomAttributes.Concat(
                method.GetParameters().Append(method.ReturnParameter).SelectMany(one => one.CustomAttributes)
            )
            : member.CustomAttributes;

    // The analyzer exports each line as "LendsMemory ; Shop.Cache.Get", a tab, and the member's ID, "M:Shop.Cache.Get(System.Int32)".
    private static bool HasLine(Type type)
    {
        object? lines = type.Assembly.GetType("__MemTraceAnnotations")?.GetField("Lines")?.GetRawConstantValue();
        return $"{lines}"
            .Split('\n')
            .Any(line => line.Split('\t') is [var text, var id] && HasName(text.Split(';')[0]) && Declares(type, id));
    }

    private static bool Declares(Type type, string id) =>
        id.Split('(')[0].Split(':', '.') is [_, .. var path, _]
        && string.Join('.', path) == type.FullName!.Replace('+', '.');

    private static bool HasName(string text) =>
        Array.Exists(s_names, name => text.Contains(name, StringComparison.OrdinalIgnoreCase));
}
