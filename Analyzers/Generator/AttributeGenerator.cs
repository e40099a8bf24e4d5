using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Generator;

/// <summary>Adds the attributes and <c>MemoryPortion</c> to a project as internal types, unless it already has them.</summary>
[Generator(LanguageNames.CSharp)]
public sealed class AttributeGenerator : IIncrementalGenerator
{
    /// <inheritdoc/>
    public void Initialize(IncrementalGeneratorInitializationContext context)
    {
        var isEnabled = context.AnalyzerConfigOptionsProvider.Select(
            static (options, _) =>
                !options.GlobalOptions.TryGetValue("build_property.MemTraceGenerateAttributes", out var value)
                || !value.Equals("false", StringComparison.OrdinalIgnoreCase)
        );

        // Only names leave this step, so an edit that changes none of them generates nothing again.
        var missing = context
            .CompilationProvider.Combine(isEnabled)
            .SelectMany(static (input, _) => input.Right ? MissingTypes((CSharpCompilation)input.Left) : []);
        context.RegisterSourceOutput(missing, static (output, name) =>
            output.AddSource(name + ".g.cs", AttributeSources.Of(name))
        );
    }

    private static ImmutableArray<string> MissingTypes(CSharpCompilation compilation)
    {
        var roots = compilation.GlobalNamespace.GetMembers(MemoryAttributeNames.Namespace).ToArray();
        var existing = roots
            .OfType<INamespaceSymbol>()
            .SelectMany(root => AttributeSources.Names.SelectMany(name => root.GetTypeMembers(name)))
            .Where(type => IsInScope(type, compilation))
            .ToArray();

        // In these projects the generated code would not compile, or its namespace would hide a type.
        if (
            compilation.LanguageVersion < LanguageVersion.CSharp7_3
            || roots.OfType<INamedTypeSymbol>().Any(type => IsInScope(type, compilation))
            || (
                roots.Length == 0
                && compilation.ContainsSymbolsWithName(MemoryAttributeNames.Namespace, SymbolFilter.Type)
            )
            || existing.Any(IsUnusablePortion)
        )
        {
            return [];
        }

        // A name that two references declare is ambiguous, unless this project declares it too.
        var usable = existing
            .GroupBy(static type => type.Name)
            .Where(same => same.Count() == 1 || same.Any(type => IsOwn(type, compilation)));
        var missing = AttributeSources.Names.RemoveRange(usable.Select(static same => same.Key));
        return missing.IsEmpty || compilation.Assembly.GetTypeByMetadataName(AttributeSources.Embedded) is not null
            ? missing
            : missing.Add(AttributeSources.Embedded);
    }

    private static bool IsInScope(INamedTypeSymbol type, Compilation compilation) =>
        type is { Arity: 0, IsFileLocal: false }
        && (
            IsOwn(type, compilation)
            || (compilation.IsSymbolAccessibleWithin(type, compilation.Assembly) && !IsEmbedded(type))
        );

    private static bool IsOwn(INamedTypeSymbol type, Compilation compilation) =>
        SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, compilation.Assembly);

    private static bool IsEmbedded(INamedTypeSymbol type) =>
        type.GetAttributes()
            .Any(static attribute => attribute.AttributeClass?.ToDisplayString() == AttributeSources.Embedded);

    /// <summary>The constructors of the attributes need <c>MemoryPortion.All</c>.</summary>
    private static bool IsUnusablePortion(INamedTypeSymbol type) =>
        type.Name == nameof(MemoryPortion)
        && (type.TypeKind != TypeKind.Enum || !type.MemberNames.Contains(nameof(MemoryPortion.All)));
}
