using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>
/// Compares written parameter and return types with those of a member. An annotation file has no using directives, so
/// a name matches every type whose full name ends with it.
/// </summary>
/// <param name="pattern">The written member.</param>
/// <param name="typeLength">How many parts of the pattern's path name the containing type.</param>
/// <param name="owner">That type.</param>
internal sealed class SignatureMatcher(MemberPattern pattern, int typeLength, INamedTypeSymbol owner)
{
    /// <summary>A letter that stands for the backtick in <c>`0</c> and <c>``0</c>, so that C# reads them as names.</summary>
    public const char Backtick = '\u02CB';

    public static IReadOnlyList<IParameterSymbol> ParametersOf(ISymbol member) =>
        member switch
        {
            IMethodSymbol method => method.Parameters,
            IPropertySymbol property => property.Parameters,
            INamedTypeSymbol { DelegateInvokeMethod: { } invoke } => invoke.Parameters,
            _ => [],
        };

    /// <summary>Whether the member has the written types. A parameter's <c>ref</c>, <c>out</c> or <c>in</c> may be left out.</summary>
    public bool Matches(ISymbol member)
    {
        var parameters = ParametersOf(member);
        return (pattern.ReturnType is null || (TypeOf(member) is { } type && Matches(pattern.ReturnType, type)))
            && (
                pattern.Parameters is not { } written
                || All(written, parameters, (one, parameter) =>
                    (!one.IsByReference || parameter.RefKind != RefKind.None) && Matches(one.Type, parameter.Type)
                )
            );
    }

    private static ITypeSymbol? TypeOf(ISymbol member) =>
        member switch
        {
            IMethodSymbol method => method.ReturnType,
            IPropertySymbol property => property.Type,
            IFieldSymbol field => field.Type,
            _ => (member as INamedTypeSymbol)?.DelegateInvokeMethod?.ReturnType,
        };

    private bool Matches(TypeSyntax? written, ITypeSymbol type) =>
        (written, type) switch
        {
            (OmittedTypeArgumentSyntax, _) => true,
            (not null, ITypeParameterSymbol parameter) when Names(written.ToString(), parameter) => true,
            (PredefinedTypeSyntax keyword, IDynamicTypeSymbol) => keyword.Keyword.IsKind(SyntaxKind.ObjectKeyword),
            (PredefinedTypeSyntax keyword, _) => keyword.Keyword.Text == KeywordOf(type),
            (
                NullableTypeSyntax nullable,
                INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } value
            ) => Matches(nullable.ElementType, value.TypeArguments[0]),
            (NullableTypeSyntax nullable, { IsValueType: false }) => Matches(nullable.ElementType, type),
            (ArrayTypeSyntax array, _) => MatchesArray(array, type),
            (PointerTypeSyntax pointer, IPointerTypeSymbol target) => Matches(
                pointer.ElementType,
                target.PointedAtType
            ),
            (FunctionPointerTypeSyntax pointer, IFunctionPointerTypeSymbol { Signature: var signature }) => All(
                pointer.ParameterList.Parameters,
                [.. signature.Parameters.Select(parameter => parameter.Type), signature.ReturnType],
                (one, part) => Matches(one.Type, part)
            ),
            (TupleTypeSyntax tuple, INamedTypeSymbol { IsTupleType: true } named) => All(
                tuple.Elements,
                named.TupleElements,
                (one, element) => Matches(one.Type, element.Type)
            ),
            (IdentifierNameSyntax { Identifier.Text: "dynamic" }, { SpecialType: SpecialType.System_Object }) => true,
            (IdentifierNameSyntax { Identifier.Text: "nint" }, { SpecialType: SpecialType.System_IntPtr }) => true,
            (IdentifierNameSyntax { Identifier.Text: "nuint" }, { SpecialType: SpecialType.System_UIntPtr }) => true,
            (NameSyntax name, IDynamicTypeSymbol) => name.ToString() is "dynamic" or "Object" or "System.Object",
            (NameSyntax name, INamedTypeSymbol) => MatchesName(name, type),
            _ => false,
        };

    public static string? KeywordOf(ITypeSymbol type) =>
        type.SpecialType == SpecialType.None ? null : type.ToDisplayString().TrimEnd('?');

    private bool MatchesArray(ArrayTypeSyntax written, ITypeSymbol type)
    {
        foreach (var specifier in written.RankSpecifiers)
        {
            if (type is not IArrayTypeSymbol array || array.Rank != specifier.Rank)
                return false;
            type = array.ElementType;
        }

        return Matches(written.ElementType, type);
    }

    private bool MatchesName(NameSyntax written, ISymbol? symbol) =>
        written switch
        {
            QualifiedNameSyntax name => MatchesName(name.Right, symbol)
                && MatchesName(name.Left, symbol!.ContainingSymbol),
            GenericNameSyntax name => symbol is INamedTypeSymbol type
                && type.Name == name.Identifier.ValueText
                && All(name.TypeArgumentList.Arguments, type.TypeArguments, Matches),
            IdentifierNameSyntax name => symbol?.Name == name.Identifier.ValueText,
            _ => false,
        };

    /// <summary>A type parameter has the name that the line gives it, or else its declared name, and its number.</summary>
    private bool Names(string written, ITypeParameterSymbol parameter)
    {
        var ofMethod = parameter.TypeParameterKind == TypeParameterKind.Method;
        var index = pattern.Path.Length - 1;
        var number = parameter.Ordinal;
        if (!ofMethod)
        {
            for (var outer = parameter.ContainingType.ContainingType; outer is not null; outer = outer.ContainingType)
                number += outer.Arity;
            index = typeLength - 1;
            for (var type = owner; type is not null && !IsDeclaredBy(parameter, type); type = type.ContainingType)
                index--;
        }

        var given = index < 0 ? null : pattern.Path[index].TypeParameters.ElementAtOrDefault(parameter.Ordinal);
        return written == (string.IsNullOrEmpty(given) ? parameter.Name : given)
            || written == new string(Backtick, ofMethod ? 2 : 1) + number;
    }

    private static bool IsDeclaredBy(ITypeParameterSymbol parameter, INamedTypeSymbol type) =>
        SymbolEqualityComparer.Default.Equals(parameter.ContainingType, type);

    private static bool All<TLeft, TRight>(
        IReadOnlyList<TLeft> left,
        IReadOnlyList<TRight> right,
        Func<TLeft, TRight, bool> matches
    ) => left.Count == right.Count && left.Zip(right, matches).All(result => result);
}
