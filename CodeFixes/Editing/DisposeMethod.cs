using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Makes statements run when an object of the type around a finding is disposed.</summary>
internal static class DisposeMethod
{
    private const string Summary = "/// <summary>Releases the bytes that this object still holds.</summary>";

    /// <summary>The type's own disposals. One that calls another is left out.</summary>
    public static List<MethodDeclarationSyntax> AllIn(Fault fault) => AllIn(fault.Source, [fault.Type]);

    /// <summary>The same in some parts of a type, as far as they can be edited.</summary>
    public static List<MethodDeclarationSyntax> AllIn(AnalyzedDocument source, IEnumerable<SyntaxNode> parts)
    {
        var all = (
            from method in parts.SelectMany(part => part.ChildNodes().OfType<MethodDeclarationSyntax>())
            let model = source.Beside(method.SyntaxTree)?.Model
            let symbol = model?.GetDeclaredSymbol(method)
            where symbol?.IsDisposal() == true
            select (Code: method, Symbol: symbol, Model: model)
        ).ToList();
        return
        [
            .. from method in all
            let used = method
                .Code.DescendantNodes()
                .OfType<IdentifierNameSyntax>()
                .Select(name => method.Model.GetSymbolInfo(name).Symbol)
            where
                !all.Exists(other => other.Code != method.Code && used.Any(one => SymbolFacts.Same(one, other.Symbol)))
            select method.Code,
        ];
    }

    /// <summary>The disposals of a type and its base types.</summary>
    public static List<IMethodSymbol> Of(INamedTypeSymbol type) =>
        [
            .. type.SelfAndBases()
                .SelectMany(part => part.GetMembers())
                .OfType<IMethodSymbol>()
                .Where(method => method.IsDisposal()),
        ];

    /// <summary>A finalizer calls <c>Dispose(false)</c>, and must not use other objects. A parameter for which a disposal passes anything but <c>true</c> means something else.</summary>
    public static NewStatement[] UnlessFinalizing(
        Fault fault,
        MethodDeclarationSyntax method,
        NewStatement[] statements
    )
    {
        if (method.ParameterList.Parameters is not [var flag])
            return statements;
        var given =
            from use in Expressions.UsesOf(
                fault,
                fault.Source.Model.GetDeclaredSymbol(method, fault.CancellationToken)!
            )
            where Bodies.Member(use) is MethodDeclarationSyntax { Identifier.ValueText: nameof(IDisposable.Dispose) }
            from argument in (use.Parent as InvocationExpressionSyntax)?.ArgumentList.Arguments ?? default
            select argument.Expression;
        return given.All(value => value.IsKind(SyntaxKind.TrueLiteralExpression))
            ? [Block($"if ({flag.Identifier.Text})", statements)]
            : statements;
    }

    /// <summary>The code of a disposal that will run after new statements. These go as late as possible, so that the work which it stops has ended.</summary>
    /// <param name="edit">The edit of its file.</param>
    /// <param name="method">The disposal.</param>
    /// <param name="mustFollow">Whether some code must run after the statements.</param>
    /// <param name="mayPrecede">Whether a <c>return</c> may skip them.</param>
    public static List<SyntaxNode> Rest(
        SourceEdit edit,
        MethodDeclarationSyntax method,
        Func<SyntaxNode, bool> mustFollow,
        Func<ReturnStatementSyntax, bool> mayPrecede
    )
    {
        if (method.ExpressionBody is { } arrow)
            return Bodies.Returns(edit.Source.Model.GetDeclaredSymbol(method)!) || mustFollow(arrow) ? [arrow] : [];
        return
        [
            .. method.Body?.Statements.SkipWhile(statement => !MayLeave(statement) && !mustFollow(statement)) ?? [],
        ];

        bool MayLeave(StatementSyntax statement) =>
            statement
                .DescendantNodesAndSelf()
                .OfType<ReturnStatementSyntax>()
                .Any(exit => Bodies.Around(exit) == method && !mayPrecede(exit));
    }

    /// <summary>Adds statements, which may run more than once, in front of the <see cref="Rest"/> of a disposal. False if it has no body.</summary>
    public static bool TryExtend(
        SourceEdit edit,
        MethodDeclarationSyntax method,
        NewStatement[] statements,
        List<SyntaxNode> rest
    )
    {
        if (method.ExpressionBody is { } arrow)
        {
            var old = edit.TakeBlock(arrow)
                ?? [Bodies.Last(edit.Source.Model.GetDeclaredSymbol(method)!, $"{arrow.Expression}")];
            edit.ToBlock(arrow, rest is [] ? [.. old, .. statements] : [.. statements, .. old]);
        }
        else if (method.Body is not { } body)
            return false;
        else if (rest is [StatementSyntax next, ..])
            edit.InsertBefore(next, statements);
        else if (body.Statements is [.., var last])
            edit.InsertAfter(last, statements);
        else
            edit.InsertAtStart(body, statements);
        return true;
    }

    /// <summary>Overrides an inherited <c>Dispose</c> in a part of a class. False if there is no such method.</summary>
    public static bool TryOverride(
        SourceEdit edit,
        TypeDeclarationSyntax part,
        INamedTypeSymbol owner,
        NewStatement[] statements
    )
    {
        var overridable = Of(owner)
            .Find(method =>
                method
                    is { ReturnsVoid: true, IsSealed: false, ContainingType.TypeKind: TypeKind.Class }
                        and ({ IsVirtual: true } or { IsOverride: true })
            );
        if (overridable is null)
            return false;

        var head = $"{SyntaxFacts.GetText(overridable.DeclaredAccessibility)} override void Dispose";
        var lines = overridable.Parameters.IsEmpty
            ? NewMembers.Method(edit.Source.Layout, $"{head}()", [Line("base.Dispose();"), .. statements])
            : NewMembers.Method(
                edit.Source.Layout,
                $"{head}(bool disposing)",
                Line("base.Dispose(disposing);"),
                Block("if (disposing)", statements)
            );
        edit.AddLast(part, [Summary, .. lines]);
        return true;
    }

    /// <summary>Overrides an inherited <c>Dispose</c>, or implements <see cref="IDisposable"/>. False if neither is possible.</summary>
    public static bool TryDeclare(Fault fault, SourceEdit edit, INamedTypeSymbol owner, NewStatement[] statements)
    {
        if (TryOverride(edit, (TypeDeclarationSyntax)fault.Type, owner, statements))
            return true;

        // A copy of a struct or a record shares the collection, so neither owns it.
        if (Of(owner) is not [] || fault.Type is not ClassDeclarationSyntax type)
            return false;

        var name = NewMembers.NameOf(fault, typeof(IDisposable).FullName);
        var before = type.ConstraintClauses.FirstOrDefault()?.WhereKeyword ?? type.OpenBraceToken;
        edit.Insert(before.GetPreviousToken().Span.End, (type.BaseList is null ? " : " : ", ") + name);
        edit.AddLast(fault, [Summary, .. NewMembers.Method(fault, "public void Dispose()", statements)]);
        edit.NewDisposable = owner;
        return true;
    }

    public static bool IsCreatedInProject(Fault fault, INamedTypeSymbol type) =>
        (
            from file in fault.Source.Model.Compilation.SyntaxTrees
            where Mentions.TokensOf(file, type.Name) is not []
            let model = fault.Source.Model.Compilation.GetSemanticModel(file)
            from creation in file.GetRoot(fault.CancellationToken)
                .DescendantNodes()
                .OfType<BaseObjectCreationExpressionSyntax>()
            select model.GetTypeInfo(creation, fault.CancellationToken).Type
        ).Any(created => SymbolFacts.Same(created, type));
}
