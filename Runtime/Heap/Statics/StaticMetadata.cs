using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;

namespace MemTrace;

/// <summary>Finds classes with static fields, and those fields, without loading an assembly. Not thread-safe.</summary>
/// <remarks>Reflection would load each assembly that a class, the type of a field or an attribute needs.</remarks>
[UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "The tokens come from the loaded assembly.")]
[UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "A field that is trimmed holds nothing.")]
internal sealed class StaticMetadata
{
    private readonly LoadedTypes _loaded = new();

    /// <summary>How often it has left something out because an assembly is not loaded.</summary>
    public int Omissions { get; private set; }

    /// <summary>The assembly's own classes, and the user's generic classes that its code names with all their type arguments.</summary>
    public Type[] FindClasses(Assembly assembly)
    {
        if (_loaded.Open(assembly) is not { Metadata: var metadata } owner)
            return [];

        IEnumerable<EntityHandle> own = metadata
            .TypeDefinitions.Where(type => metadata.GetTypeDefinition(type).GetGenericParameters().Count == 0)
            .Select(type => (EntityHandle)type);
        IEnumerable<EntityHandle> generic = Enumerable
            .Range(1, IsOfUser(assembly) ? metadata.GetTableRowCount(TableIndex.TypeSpec) : 0)
            .Select(row => (EntityHandle)MetadataTokens.TypeSpecificationHandle(row));
        return [.. own.Concat(generic).Select(type => TryLoad(owner, type)).OfType<Type>()];
    }

    /// <summary>The static fields that can hold objects. A field is still null while the assembly of its type is not loaded.</summary>
    public FieldInfo[] FindFields(Type type)
    {
        if (_loaded.Open(type.Assembly) is not { Metadata: var metadata } owner)
            return [];

        return Array.FindAll(type.GetFields(StaticRoot.Statics), field =>
            DefinitionOf(metadata, field) is { } definition
            && MayHoldSharedObjects(metadata, definition)
            && IsLoadable(owner, definition)
            && HeapLayout.HasReferences(field.FieldType)
        );
    }

    private static bool IsOfUser(Assembly assembly) => Assemblies.OriginOf(assembly) is Origin.Program or Origin.Tests;

    // The metadata lacks a field that a hot reload has added.
    private static FieldDefinition? DefinitionOf(MetadataReader metadata, FieldInfo field)
    {
        FieldDefinitionHandle handle = MetadataTokens.FieldDefinitionHandle(field.MetadataToken);
        return MetadataTokens.GetRowNumber(handle) <= metadata.FieldDefinitions.Count
            ? metadata.GetFieldDefinition(handle)
            : null;
    }

    // The compiler's own classes only cache lambdas and constants.
    private static bool HasStaticObjects(DefinedType type) =>
        !type.Metadata.StringComparer.StartsWith(type.Definition.Name, "<>")
        && !type.Metadata.StringComparer.StartsWith(type.Definition.Name, "<PrivateImplementationDetails>")
        && type.Definition.GetFields()
            .Any(field => MayHoldSharedObjects(type.Metadata, type.Metadata.GetFieldDefinition(field)));

    private static bool MayHoldSharedObjects(MetadataReader metadata, FieldDefinition field) =>
        (field.Attributes & (FieldAttributes.Static | FieldAttributes.Literal | FieldAttributes.HasFieldRVA))
            == FieldAttributes.Static
        && SignatureTypes.KindOf(metadata, field) != SignatureTypeKind.Unknown
        && !field.GetCustomAttributes().Any(one => IsThreadStatic(metadata, one));

    private static bool IsThreadStatic(MetadataReader metadata, CustomAttributeHandle attribute) =>
        metadata.StringComparer.Equals(
            AssemblyMetadata.TypeOf(metadata, metadata.GetCustomAttribute(attribute)).Name,
            nameof(ThreadStaticAttribute)
        );

    private Type? TryLoad(LoadedAssembly owner, EntityHandle type)
    {
        try
        {
            return IsCandidate(owner, type)
                ? owner.Assembly.ManifestModule.ResolveType(MetadataTokens.GetToken(type))
                : null;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The program cannot have used a class that does not load.
            return null;
        }
    }

    private bool IsCandidate(LoadedAssembly owner, EntityHandle type)
    {
        EntityHandle head = SignatureTypes.WithoutArguments(owner.Metadata, type);
        bool hasNoStatics =
            head.IsNil
            || (
                owner.Resolve(head) is { } defined
                && !((defined.Owner == owner || IsOfUser(defined.Owner.Assembly)) && HasStaticObjects(defined))
            );
        if (hasNoStatics)
            return false;

        SignatureTypes named = [];
        return named.AddType(owner.Metadata, type) && AreLoadable(owner, named);
    }

    private bool IsLoadable(LoadedAssembly owner, FieldDefinition field)
    {
        SignatureTypes named = [];
        field.DecodeSignature(named, null);
        return AreLoadable(owner, named);
    }

    private bool AreLoadable(LoadedAssembly owner, SignatureTypes types)
    {
        bool areLoadable = _loaded.AreLoadable(owner, types);
        Omissions += areLoadable ? 0 : 1;
        return areLoadable;
    }
}
