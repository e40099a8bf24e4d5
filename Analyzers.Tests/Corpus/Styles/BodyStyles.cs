using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles of where a method does its work. But for one, they change the methods that give no result.</summary>
internal static class BodyStyles
{
    /// <summary><c>void M(int n) => MCore(n); private void MCore(int n) { … }</c></summary>
    public static SyntaxNode InHelpers(SemanticModel model) => InHelpers(model, hasResult: false);

    /// <summary>The same of the methods that give a result.</summary>
    public static SyntaxNode ResultsByHelpers(SemanticModel model) => InHelpers(model, hasResult: true);

    private static SyntaxNode InHelpers(SemanticModel model, bool hasResult) => model.Replace<TypeDeclarationSyntax>((known, type) => type.WithMembers([.. type.Members.SelectMany((member, place) =>
    {
        if (member is not MethodDeclarationSyntax method || !IsPlain(model, known.Members[place], hasResult))
            return [member];
        var name = $"{method.Identifier}Core{place}";
        var modifiers = string.Concat(method.Modifiers.Where(modifier => modifier.Kind() is SyntaxKind.StaticKeyword or SyntaxKind.AsyncKeyword).Select(modifier => $"{modifier} "));
        var call = $"{name}{method.TypeParameterList}({string.Join(", ", method.ParameterList.Parameters.Select(parameter => parameter.Identifier))})";
        return new[]
        {
            Doing(method, $"{(hasResult ? "return " : "")}{Await(method)}{call};"),
            ParseMemberDeclaration($" private {modifiers}{method.ReturnType} {name}{method.TypeParameterList}{method.ParameterList} {method.ConstraintClauses} {method.Body}")!,
        };
    })]));

    /// <summary><c>Work(); void Work() { … }</c></summary>
    public static SyntaxNode InLocalFunctions(SemanticModel model) =>
        Wrapped(model, method => $"{Await(method)}TheWork(); {Async(method)}{method.ReturnType} TheWork() {method.Body}");

    /// <summary><c>Action work = () => { … }; work();</c></summary>
    public static SyntaxNode InLambdas(SemanticModel model) =>
        Wrapped(model, method => $"{(Async(method) is "" ? "Action" : "Func<Task>")} theWork = {Async(method)}() => {method.Body}; {Await(method)}theWork();");

    /// <summary><c>lock (gate) { … }</c>, where nothing is awaited.</summary>
    public static SyntaxNode Locked(SemanticModel model) => Wrapped(model, method => Async(method) is "" ? $"lock (typeof(Sink)) {method.Body}" : null);

    /// <summary><c>try { … } finally { Console.WriteLine(); }</c></summary>
    public static SyntaxNode LoggedAtEnd(SemanticModel model) => Wrapped(model, method => $"try {method.Body} finally {{ System.Console.WriteLine(); }}");

    private static SyntaxNode Wrapped(SemanticModel model, Func<MethodDeclarationSyntax, string?> statements) =>
        model.Replace<MethodDeclarationSyntax>((known, method) => IsPlain(model, known) && statements(method) is { } done ? Doing(method, done) : null);

    private static MethodDeclarationSyntax Doing(MethodDeclarationSyntax method, string statements) => method.WithBody((BlockSyntax)ParseStatement($"{{ {statements} }}", options: CorpusCompiler.ParseOptions));

    /// <summary>It has a block, and no parameter that is passed by reference.</summary>
    private static bool IsPlain(SemanticModel model, MemberDeclarationSyntax member, bool hasResult = false) =>
        member is MethodDeclarationSyntax { Body: not null } method && model.GetDeclaredSymbol(method) is { ContainingType.TypeKind: TypeKind.Class } symbol &&
        hasResult != (symbol.IsAsync ? method.ReturnType is IdentifierNameSyntax { Identifier.ValueText: "Task" } : symbol.ReturnsVoid) &&
        method.ParameterList.Parameters.All(parameter => parameter is { Modifiers: [], AttributeLists: [] });

    private static string Async(MethodDeclarationSyntax method) => method.Modifiers.Any(SyntaxKind.AsyncKeyword) ? "async " : "";

    private static string Await(MethodDeclarationSyntax method) => method.Modifiers.Any(SyntaxKind.AsyncKeyword) ? "await " : "";
}
