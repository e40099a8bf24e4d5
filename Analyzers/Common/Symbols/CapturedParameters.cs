using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common;

/// <summary>Parameters of a primary constructor that members read, and the fields that the compiler makes for them.</summary>
internal static class CapturedParameters
{
    /// <summary>The parameter that the field was made for; null of any other field.</summary>
    public static IParameterSymbol? In(IFieldSymbol field) =>
        field.IsImplicitlyDeclared ? field.ContainingType.InstanceConstructors.SelectMany(constructor => constructor.Parameters).FirstOrDefault(parameter => field.Name == NameFor(parameter)) : null;

    /// <summary>The field that keeps the parameter; null where none does.</summary>
    public static IFieldSymbol? FieldOf(IParameterSymbol parameter) =>
        parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor, ContainingType: { } type } ? type.GetMembers(NameFor(parameter)).OfType<IFieldSymbol>().FirstOrDefault() : null;

    /// <summary>The name that the source has for the member.</summary>
    public static string NameOf(ISymbol member) => ((member is IFieldSymbol field ? In(field) : null) ?? member).Name;

    /// <summary>The object keeps the parameter for its disposal: it has one, and nothing that it begins with is made of the parameter.</summary>
    public static bool IsKeptForDisposal(IParameterSymbol parameter) =>
        parameter.ContainingType.GetMembers().Any(member => MemberNames.LastPart(member.Name) is "Dispose" or "DisposeAsync") &&
        !Declarations.Of(parameter.ContainingType).OfType<TypeDeclarationSyntax>().SelectMany(Beginnings).SelectMany(beginning => beginning.DescendantNodes().OfType<IdentifierNameSyntax>())
            .Any(name => name.Identifier.ValueText == parameter.Name && name.Parent is not MemberAccessExpressionSyntax);

    private static IEnumerable<SyntaxNode> Beginnings(TypeDeclarationSyntax type) =>
        type.Members.Select(member => member is FieldDeclarationSyntax ? member : (SyntaxNode?)(member as PropertyDeclarationSyntax)?.Initializer).Append(type.BaseList).OfType<SyntaxNode>();

    private static string NameFor(IParameterSymbol parameter) => $"<{parameter.Name}>P";
}
