using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>Recognizes <c>Google.Protobuf</c>, whose buffers and collections follow the conventions of the .NET libraries.</summary>
internal static class ProtobufTypes
{
    /// <summary>A class that <c>protoc</c> has written. It only carries data, and a user can add no count to it.</summary>
    public static bool IsMessage(INamedTypeSymbol? type) =>
        type?.Interfaces.Any(parent => parent.Name == "IMessage" && IsOfRuntime(parent)) == true;

    /// <summary><c>ByteString</c>, <c>RepeatedField</c> and their helpers, but no message.</summary>
    public static bool IsOfRuntime(ITypeSymbol type) => IsRoot(type.ContainingNamespace) || IsCollection(type);

    public static bool IsCollection(ITypeSymbol type) =>
        type.ContainingNamespace is { Name: "Collections", ContainingNamespace: var outer } && IsRoot(outer);

    private static bool IsRoot(INamespaceSymbol? space) =>
        space is { Name: "Protobuf", ContainingNamespace.Name: "Google" };
}
