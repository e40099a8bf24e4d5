using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>Finds the symbols that annotation lines name.</summary>
internal static class AnnotatedMembers
{
    /// <summary>All members that the files name in this compilation.</summary>
    public static ImmutableArray<ISymbol> Resolve(ImmutableArray<AnnotationFile> files, Compilation compilation) =>
    [
        .. files.SelectMany(static file => file.Lines)
            .Where(static line => line.Annotation is not null)
            .SelectMany(line => Resolve(line.Annotation!, compilation, out _))
            .Select(static member => member is IMethodSymbol { MethodKind: MethodKind.DelegateInvoke } ? member.ContainingType : member)
            .Distinct(SymbolEqualityComparer.Default)!,
    ];

    /// <summary>The members that a line names; where there are none, <paramref name="problem"/> says why.</summary>
    public static ImmutableArray<ISymbol> Resolve(MemoryAnnotation annotation, Compilation compilation, out string? problem)
    {
        problem = null;
        var symbols = DocumentationCommentId.GetSymbolsForDeclarationId(annotation.DocumentationId, compilation);
        if (symbols.IsEmpty)
        {
            problem = "no such symbol is in reach of this project";
            return symbols;
        }

        if (annotation.DocumentationId[0] == 'T')
        {
            symbols = symbols.RemoveAll(static symbol => symbol is not INamedTypeSymbol { TypeKind: TypeKind.Delegate });
            if (symbols.IsEmpty)
                problem = "the type is not a delegate";
        }

        if (annotation.Parameter < 0 || symbols.IsEmpty)
            return symbols;
        var having = symbols.RemoveAll(symbol => ParametersOf(symbol).Length <= annotation.Parameter);
        if (having.IsEmpty)
            problem = ParametersOf(symbols[0]).Length is > 0 and var count ? $"its last parameter is #{count - 1}" : "it has no parameters";
        return having;
    }

    /// <summary>The parameters that a line can name by their index.</summary>
    public static ImmutableArray<IParameterSymbol> ParametersOf(ISymbol symbol) => symbol switch
    {
        IMethodSymbol method => method.Parameters,
        IPropertySymbol property => property.Parameters,
        INamedTypeSymbol { DelegateInvokeMethod: { } invoke } => invoke.Parameters,
        _ => ImmutableArray<IParameterSymbol>.Empty,
    };
}
