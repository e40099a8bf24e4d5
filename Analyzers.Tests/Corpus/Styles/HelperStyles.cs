using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles that take pieces of a body out into private code, which needs no attribute.</summary>
internal static class HelperStyles
{
    /// <summary><c>Helper(cache)</c> for <c>cache.Take()</c>.</summary>
    public static SyntaxNode CopiesByHelpers(SemanticModel model) => CallsByHelpers(model, called => Has(called, "TracksMemoryAttribute"));

    /// <summary><c>Helper(trace, batch)</c> for <c>trace.Report(batch)</c>, and so for hand-overs and releases.</summary>
    public static SyntaxNode ReportsByHelpers(SemanticModel model) =>
        CallsByHelpers(model, called => called.Parameters.Append<ISymbol>(called).Any(part => Has(part, "ReportsMemoryAttribute") || Has(part, "OwnsMemoryAttribute") || Has(part, "ReleasesMemoryAttribute")));

    /// <summary>Each outermost loop that writes no variable from outside is a method of its own.</summary>
    public static SyntaxNode LoopsInHelpers(SemanticModel model) => InHelpers(model, IsLoop);

    /// <summary>The same of each outermost <c>if</c>, <c>switch</c>, <c>try</c> and <c>using</c>.</summary>
    public static SyntaxNode BranchesInHelpers(SemanticModel model) => InHelpers(model, IsBranch);

    /// <summary><c>{ Part(); void Part() { … } }</c> for each outermost loop.</summary>
    public static SyntaxNode LoopsInLocalFunctions(SemanticModel model) => InLocalFunctions(model, IsLoop);

    /// <summary>The same of each outermost <c>if</c>, <c>switch</c>, <c>try</c> and <c>using</c>.</summary>
    public static SyntaxNode BranchesInLocalFunctions(SemanticModel model) => InLocalFunctions(model, IsBranch);

    /// <summary><c>if (Helper(a, b))</c> for <c>if (a &lt; b)</c>.</summary>
    public static SyntaxNode ConditionsByHelpers(SemanticModel model) => ValuesByHelpers(model, value => value.Parent is IfStatementSyntax);

    /// <summary>The same of each computed number that a call is passed or a local begins with.</summary>
    public static SyntaxNode NumbersByHelpers(SemanticModel model) => ValuesByHelpers(model, value =>
        value.Parent is ArgumentSyntax or EqualsValueClauseSyntax && value is not (IdentifierNameSyntax or LiteralExpressionSyntax) && model.GetTypeInfo(value).Type?.SpecialType == SpecialType.System_Int64);

    private static SyntaxNode ValuesByHelpers(SemanticModel model, Func<ExpressionSyntax, bool> isMeant) => Extracted<ExpressionSyntax>(model, (value, name) =>
        isMeant(value) && value.Ancestors().OfType<BlockSyntax>().Any() && !model.GetConstantValue(value).HasValue && model.AnalyzeDataFlow(value) is { Succeeded: true } flow &&
        !value.DescendantNodesAndSelf().Any(part => part is AwaitExpressionSyntax or SingleVariableDesignationSyntax) && HelperFor(model, value, flow, name) is var (call, head)
            ? (ParseExpression(call), $"{head(model.GetTypeInfo(value).Type?.ToDisplayString())} => {value};")
            : null);

    private static SyntaxNode InHelpers(SemanticModel model, Func<SyntaxNode, bool> isMeant) => Extracted<StatementSyntax>(model, (part, name) =>
        FlowOf(model, part, isMeant) is { } flow && HelperFor(model, part, flow, name) is var (call, head) ? (ParseStatement($"{call};"), $"{head("void")} {{ {part} }}") : null);

    /// <summary>The call of a method that is passed what the piece reads, and its head for a type of result; null where the piece writes a variable from outside, or reads a struct or a reference.</summary>
    private static (string Call, Func<string?, string> Head)? HelperFor(SemanticModel model, SyntaxNode piece, DataFlowAnalysis flow, string name)
    {
        var passed = flow.ReadInside.Except(flow.VariablesDeclared, SymbolEqualityComparer.Default)
            .Where(variable => variable is ILocalSymbol || (variable is IParameterSymbol { IsThis: false } && variable.ContainingSymbol.DeclaringSyntaxReferences is [var owner] && owner.GetSyntax() is not TypeDeclarationSyntax))
            .Select(variable => (variable!.Name, Type: (variable as ILocalSymbol)?.Type ?? ((IParameterSymbol)variable).Type)).ToArray();
        if (flow.WrittenInside.Except(flow.VariablesDeclared, SymbolEqualityComparer.Default).Any() || flow.ReadInside.Any(variable => variable is ILocalSymbol { IsRef: true } or IRangeVariableSymbol) ||
            passed.Any(variable => variable.Type is { TypeKind: TypeKind.Struct, SpecialType: SpecialType.None, IsReadOnly: false }))
        {
            return null;
        }

        var modifier = piece.FirstAncestorOrSelf<MemberDeclarationSyntax>()!.Modifiers.Any(SyntaxKind.StaticKeyword) ? "static " : "";
        return ($"{name}({string.Join(", ", passed.Select(variable => variable.Name))})", result => $"private {modifier}{result} {name}({ParametersOf(passed)})");
    }

    private static SyntaxNode InLocalFunctions(SemanticModel model, Func<SyntaxNode, bool> isMeant) => model.Replace<StatementSyntax>((known, part) =>
        FlowOf(model, known, isMeant) is null ? null : ParseStatement($"{{ Part{known.SpanStart}(); void Part{known.SpanStart}() {{ {part} }} }}", options: CorpusCompiler.ParseOptions));

    private static bool Has(ISymbol symbol, string attribute) => symbol.GetAttributes().Any(mark => mark.AttributeClass?.Name == attribute);

    private static SyntaxNode CallsByHelpers(SemanticModel model, Func<IMethodSymbol, bool> isMeant) => Extracted<InvocationExpressionSyntax>(model, (call, name) =>
    {
        if (call.Expression is not MemberAccessExpressionSyntax { Expression: var receiver and (IdentifierNameSyntax or MemberAccessExpressionSyntax) } || call.Ancestors().OfType<ConditionalAccessExpressionSyntax>().Any() ||
            model.GetSymbolInfo(call).Symbol is not IMethodSymbol { MethodKind: MethodKind.Ordinary, IsStatic: false, IsGenericMethod: false, IsConditional: false, ContainingType.IsReferenceType: true } called || !isMeant(called) ||
            called.Parameters.Any(parameter => parameter is not { RefKind: RefKind.None, IsParams: false, IsOptional: false }))
        {
            return null;
        }

        var result = called.ReturnType.ToDisplayString();
        var parameters = called.Parameters.Select(parameter => (parameter.Name, parameter.Type)).Prepend(("theOne", model.GetTypeInfo(receiver).Type!));
        return (ParseExpression($"{name}({string.Join(", ", call.ArgumentList.Arguments.Prepend<SyntaxNode>(receiver))})"),
            $"private static {result} {name}({ParametersOf(parameters)}) => theOne.{called.Name}({string.Join(", ", called.Parameters.Select(parameter => parameter.Name))});");
    });

    /// <summary>Null of anything but an outermost statement of those that are meant that is left at its end alone, and awaits nothing.</summary>
    private static DataFlowAnalysis? FlowOf(SemanticModel model, StatementSyntax part, Func<SyntaxNode, bool> isMeant) =>
        isMeant(part) && !part.Ancestors().Any(isMeant) && !part.DescendantTokens().Any(token => token.Kind() is SyntaxKind.AwaitKeyword or SyntaxKind.YieldKeyword) &&
        model.AnalyzeControlFlow(part) is { Succeeded: true, ExitPoints: [], EntryPoints: [], EndPointIsReachable: true }
            ? model.AnalyzeDataFlow(part)
            : null;

    private static bool IsLoop(SyntaxNode node) => node is ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax or DoStatementSyntax;

    private static bool IsBranch(SyntaxNode node) => node is IfStatementSyntax or SwitchStatementSyntax or TryStatementSyntax or UsingStatementSyntax;

    private static string ParametersOf(IEnumerable<(string Name, ITypeSymbol Type)> parameters) => string.Join(", ", parameters.Select(parameter => $"{parameter.Type.ToDisplayString()} {parameter.Name}"));

    /// <param name="model">The program.</param>
    /// <param name="extract">Is given a piece and a name; gives what takes its place, and the member of that name that its class gets. Null leaves the piece.</param>
    private static SyntaxNode Extracted<T>(SemanticModel model, Func<T, string, (SyntaxNode Use, string Helper)?> extract)
        where T : SyntaxNode
    {
        var found = new Dictionary<SyntaxNode, (SyntaxNode Use, string Helper)>();
        foreach (var piece in model.SyntaxTree.GetRoot().DescendantNodes().OfType<T>().Where(piece => piece.FirstAncestorOrSelf<TypeDeclarationSyntax>() is ClassDeclarationSyntax))
        {
            if (!piece.Ancestors().Any(found.ContainsKey) && extract(piece, $"Helper{piece.SpanStart}x{piece.Span.Length}") is { } taken)
                found.Add(piece, taken);
        }

        return model.Replace<SyntaxNode>((known, node) => found.TryGetValue(known, out var taken) ? taken.Use
            : (node as ClassDeclarationSyntax)?.AddMembers([.. found.Where(one => one.Key.FirstAncestorOrSelf<TypeDeclarationSyntax>() == known).Select(one => ParseMemberDeclaration($" {one.Value.Helper} ", options: CorpusCompiler.ParseOptions)!)]));
    }
}
