using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The classes of one assembly that have <c>LendsMemory</c> or <c>TracksMemory</c>, as an attribute or an annotation line.</summary>
/// <remarks>It compares names, because a project without this library generates its own attributes. Immutable.</remarks>
internal sealed class CacheClasses
{
    private static readonly string[] s_names = ["LendsMemory", "TracksMemory"];
    private static readonly ConditionalWeakTable<Assembly, CacheClasses?> s_all = [];

    private readonly HashSet<int> _tokensWithAttributes = [];
    private readonly HashSet<string> _namesWithLines = [];

    private CacheClasses(MetadataReader metadata)
    {
        HashSet<EntityHandle> annotated =
        [
            .. metadata
                .CustomAttributes.Select(metadata.GetCustomAttribute)
                .Where(attribute => IsAnnotation(metadata, attribute))
                .Select(attribute => attribute.Parent),
        ];
        foreach (TypeDefinitionHandle handle in metadata.TypeDefinitions)
        {
            TypeDefinition type = metadata.GetTypeDefinition(handle);
            if (annotated.Count > 0 && MembersOf(metadata, type).Any(annotated.Contains))
                _tokensWithAttributes.Add(MetadataTokens.GetToken(handle));
            if (metadata.StringComparer.Equals(type.Name, "__MemTraceAnnotations"))
                _namesWithLines.UnionWith(LinesOf(metadata, type).Select(ClassOf).OfType<string>());
        }
    }

    /// <summary>Whether the type, a base class or an interface is one.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "An interface that is trimmed lends nothing.")]
    public static bool Includes(Type type) =>
        ObjectRoles.Lineage(type).Concat(type.GetInterfaces()).Any(one => Assemblies.IsOwn(one) && IsAnnotated(one));

    private static bool IsAnnotated(Type type) =>
        s_all.GetValue(type.Assembly, static one => AssemblyMetadata.Read(one, metadata => new CacheClasses(metadata)))
            is { } classes
        && (
            classes._tokensWithAttributes.Contains(type.MetadataToken)
            || classes._namesWithLines.Contains(HeapLayout.DefinitionOf(type).FullName!.Replace('+', '.'))
        );

    private static bool IsAnnotation(MetadataReader metadata, CustomAttribute attribute) =>
        AssemblyMetadata.TypeOf(metadata, attribute) is var (@namespace, name)
        && metadata.StringComparer.Equals(@namespace, nameof(MemTrace))
        && HasName(metadata.GetString(name));

    // The parameters of a method include its return value.
    private static IEnumerable<EntityHandle> MembersOf(MetadataReader metadata, TypeDefinition type) =>
        [
            .. type.GetFields(),
            .. type.GetProperties(),
            .. type.GetMethods(),
            .. type.GetMethods().SelectMany(method => metadata.GetMethodDefinition(method).GetParameters()),
        ];

    private static IEnumerable<string> LinesOf(MetadataReader metadata, TypeDefinition annotations) =>
        annotations
            .GetFields()
            .Select(metadata.GetFieldDefinition)
            .Where(field => metadata.StringComparer.Equals(field.Name, "Lines") && !field.GetDefaultValue().IsNil)
            .Select(field => metadata.GetBlobReader(metadata.GetConstant(field.GetDefaultValue()).Value))
            .SelectMany(text => text.ReadUTF16(text.Length).Split('\n'));

    // The analyzer exports each line as "LendsMemory ; Shop.Cache.Get", a tab, and the member's ID, "M:Shop.Cache.Get(System.Int32)".
    private static string? ClassOf(string line) =>
        line.Split('\t') is [var text, var id]
        && HasName(text.Split(';')[0])
        && id.Split('(')[0].Split(':', '.') is [_, .. var path, _]
            ? string.Join('.', path)
            : null;

    private static bool HasName(string text) =>
        Array.Exists(s_names, name => text.Contains(name, StringComparison.OrdinalIgnoreCase));
}
