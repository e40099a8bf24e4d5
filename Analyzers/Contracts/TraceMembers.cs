using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>The members of the runtime by which a trace asks for bytes.</summary>
internal static class TraceMembers
{
    public const string Type = "MemoryTrace";
    public const string Add = "Add";
    public const string Watch = "Watch";
    public const string Gauge = "Gauge";

    /// <summary>Null without the runtime, and for a version that has no watches and gauges.</summary>
    public static INamedTypeSymbol? TypeIn(Compilation project) =>
        project.GetTypeByMetadataName($"{MemoryAttributeNames.Namespace}.{Type}") is { } trace
        && trace.GetMembers(Watch).Any()
            ? trace
            : null;

    public static bool IsTrace(ITypeSymbol? type) => IsRuntimeType(type, Type);

    public static bool IsRuntimeType(ITypeSymbol? type, string name) =>
        type?.Name == name
        && type.ContainingSymbol
            is { Name: MemoryAttributeNames.Namespace, ContainingNamespace.IsGlobalNamespace: true };

    public static bool IsGauge(IMethodSymbol method) => method.Name == Gauge && IsTrace(method.ContainingType);

    /// <summary><c>Watch(collection)</c>, which returns its argument.</summary>
    public static bool IsWatchOfValue(IMethodSymbol method) =>
        method is { Name: Watch, OriginalDefinition.ReturnType: ITypeParameterSymbol }
        && IsTrace(method.ContainingType);
}
