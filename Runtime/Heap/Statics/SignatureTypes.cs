using System.Collections.Immutable;
using System.Reflection.Metadata;

namespace MemTrace;

/// <summary>Lists the types that signatures name. Decoding one returns whether it is free of type parameters. Not thread-safe.</summary>
internal sealed class SignatureTypes : List<EntityHandle>, ISignatureTypeProvider<bool, object?>
{
    /// <summary>Whether a field has a class, a struct or something else, also with type arguments or as a volatile field.</summary>
    public static SignatureTypeKind KindOf(MetadataReader metadata, FieldDefinition field)
    {
        BlobReader signature = metadata.GetBlobReader(field.Signature);
        signature.ReadSignatureHeader();
        while (true)
        {
            var code = (SignatureTypeCode)signature.ReadByte();
            if (code is SignatureTypeCode.RequiredModifier or SignatureTypeCode.OptionalModifier)
                signature.ReadTypeHandle();
            else if (code is not SignatureTypeCode.GenericTypeInstance)
                return code is > SignatureTypeCode.Void and < SignatureTypeCode.String ? SignatureTypeKind.Unknown
                    : (SignatureTypeKind)code == SignatureTypeKind.ValueType ? SignatureTypeKind.ValueType
                    : SignatureTypeKind.Class;
        }
    }

    /// <summary>The definition of a generic type, or else the same type. It is nil for an array or a type parameter.</summary>
    public static EntityHandle WithoutArguments(MetadataReader metadata, EntityHandle type)
    {
        if (type.Kind != HandleKind.TypeSpecification)
            return type;

        BlobReader signature = metadata.GetBlobReader(
            metadata.GetTypeSpecification((TypeSpecificationHandle)type).Signature
        );
        if (signature.ReadSignatureTypeCode() != SignatureTypeCode.GenericTypeInstance)
            return default;

        signature.ReadSignatureTypeCode();
        return signature.ReadTypeHandle();
    }

    /// <returns>Whether it is free of type parameters.</returns>
    public bool AddType(MetadataReader metadata, EntityHandle type)
    {
        if (type.Kind == HandleKind.TypeSpecification)
            return metadata.GetTypeSpecification((TypeSpecificationHandle)type).DecodeSignature(this, null);

        Add(type);
        return true;
    }

    public bool GetTypeFromDefinition(MetadataReader reader, TypeDefinitionHandle handle, byte rawTypeKind) =>
        AddType(reader, handle);

    public bool GetTypeFromReference(MetadataReader reader, TypeReferenceHandle handle, byte rawTypeKind) =>
        AddType(reader, handle);

    public bool GetTypeFromSpecification(
        MetadataReader reader,
        object? genericContext,
        TypeSpecificationHandle handle,
        byte rawTypeKind
    ) => AddType(reader, handle);

    public bool GetGenericInstantiation(bool genericType, ImmutableArray<bool> typeArguments) =>
        !typeArguments.Contains(false);

    public bool GetGenericMethodParameter(object? genericContext, int index) => false;

    public bool GetGenericTypeParameter(object? genericContext, int index) => false;

    public bool GetPrimitiveType(PrimitiveTypeCode typeCode) => true;

    public bool GetFunctionPointerType(MethodSignature<bool> signature) => true;

    public bool GetModifiedType(bool modifier, bool unmodifiedType, bool isRequired) => unmodifiedType;

    public bool GetArrayType(bool elementType, ArrayShape shape) => elementType;

    public bool GetSZArrayType(bool elementType) => elementType;

    public bool GetByReferenceType(bool elementType) => elementType;

    public bool GetPointerType(bool elementType) => elementType;

    public bool GetPinnedType(bool elementType) => elementType;
}
