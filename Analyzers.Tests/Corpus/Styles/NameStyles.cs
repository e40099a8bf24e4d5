using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles of naming things.</summary>
internal static class NameStyles
{
    /// <summary><c>Batch batch = …</c> for <c>var batch = …</c>.</summary>
    public static SyntaxNode ExplicitTypes(SemanticModel model) => model.Replace<IdentifierNameSyntax>((known, _) =>
        known is { IsVar: true, Parent: VariableDeclarationSyntax or ForEachStatementSyntax or DeclarationExpressionSyntax { Designation: SingleVariableDesignationSyntax } } &&
        NameOf(known, model) is { } type
            ? ParseTypeName(type)
            : null);

    /// <summary><c>this._batch</c> for <c>_batch</c>, and so for properties, events and methods.</summary>
    public static SyntaxNode ThisQualified(SemanticModel model) => model.Replace<IdentifierNameSyntax>((known, name) =>
        (model.GetOperation(known) ?? model.GetOperation(known.Parent!)) switch
        {
            IMemberReferenceOperation member when member.Syntax == known => member.Instance,
            IInvocationOperation { Syntax: InvocationExpressionSyntax call } invoked when call.Expression == known => invoked.Instance,
            _ => null,
        } is IInstanceReferenceOperation { IsImplicit: true, ReferenceKind: InstanceReferenceKind.ContainingTypeInstance }
            ? ParseExpression($"this.{name}")
            : null);

    /// <summary>Locals, parameters and private members have names that say nothing.</summary>
    public static SyntaxNode Renamed(SemanticModel model)
    {
        var root = model.SyntaxTree.GetRoot();
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        return root.ReplaceTokens(
            root.DescendantTokens().Where(token => token.IsKind(SyntaxKind.IdentifierToken) && token.ValueText != "_" && IsFreelyNamed(model.GetDeclaredSymbol(token.Parent!) ?? model.GetSymbolInfo(token.Parent!).Symbol)),
            (token, _) =>
            {
                names.TryAdd(token.ValueText, $"name{names.Count}");
                return Identifier(names[token.ValueText]).WithTriviaFrom(token);
            });
    }

    /// <summary><c>trace.Report(batch: taken)</c>; of two arguments that are names or literals the second one comes first.</summary>
    public static SyntaxNode ArgumentsNamed(SemanticModel model) => model.Replace<ArgumentListSyntax>((known, list) =>
    {
        var parameters = known.Arguments.Select(argument => (model.GetOperation(argument) as IArgumentOperation)?.Parameter?.Name).ToArray();
        if (parameters.Length == 0 || parameters.Contains(null))
            return null;
        var named = list.Arguments.Select((argument, place) => argument.WithNameColon(NameColon("@" + parameters[place])));
        return list.WithArguments(SeparatedList(list.Arguments.All(argument => argument is { Expression: IdentifierNameSyntax or LiteralExpressionSyntax, RefKindKeyword.RawKind: 0 }) ? named.Reverse() : named));
    });

    /// <summary>Private fields that nothing needs the place of are properties.</summary>
    public static SyntaxNode FieldsAsProperties(SemanticModel model) => model.Replace<FieldDeclarationSyntax>((known, field) =>
        known.Declaration.Variables is [var only] && model.GetDeclaredSymbol(only) is IFieldSymbol { DeclaredAccessibility: Accessibility.Private, IsConst: false, IsVolatile: false } symbol &&
        (symbol.Type.IsReferenceType || symbol.Type.SpecialType != SpecialType.None) && !known.Parent!.ToString().Contains($"ref {symbol.Name}", StringComparison.Ordinal)
            ? ParseMemberDeclaration($"{field.AttributeLists} private {(symbol.IsStatic ? "static" : "")} {field.Declaration.Type} {symbol.Name} {{ get; {(symbol.IsReadOnly ? "" : "set;")} }} {(only.Initializer is { } first ? $"{first};" : "")}")
            : null);

    /// <summary>The type as it can be written there; null of one that has no name.</summary>
    public static string? NameOf(TypeSyntax type, SemanticModel model) =>
        model.GetTypeInfo(type).Type?.ToMinimalDisplayString(model, type.SpanStart) is { } name && !name.Contains("anonymous", StringComparison.Ordinal) ? name : null;

    private static bool IsFreelyNamed(ISymbol? symbol) => symbol is { IsImplicitlyDeclared: false, DeclaringSyntaxReferences.IsEmpty: false } && symbol switch
    {
        ILocalSymbol or IRangeVariableSymbol => true,
        IParameterSymbol parameter => parameter is not { ContainingType.IsRecord: true, ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } },
        IMethodSymbol { MethodKind: MethodKind.LocalFunction } => true,
        // The disposal is known by its name.
        IMethodSymbol { MethodKind: MethodKind.Ordinary, Name: not ("Dispose" or "Main") } or IFieldSymbol or IPropertySymbol { ExplicitInterfaceImplementations.IsEmpty: true } => symbol.DeclaredAccessibility == Accessibility.Private,
        _ => false,
    };
}
