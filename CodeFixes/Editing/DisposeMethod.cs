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

    /// <summary>A finalizer calls <c>Dispose(false)</c>, and must not use other objects.</summary>
    public static NewStatement[] UnlessFinalizing(MethodDeclarationSyntax method, NewStatement[] statements) =>
        method.ParameterList.Parameters is [var disposing]
            ? [Block($"if ({disposing.Identifier.Text})", statements)]
            : statements;

    /// <summary>Adds the statements as late as possible, so that the work that the method stops has ended. False if there is no place.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="method">A disposal.</param>
    /// <param name="statements">They may run more than once.</param>
    /// <param name="mustFollow">Whether some code must run after them.</param>
    public static bool TryExtend(
        SourceEdit edit,
        MethodDeclarationSyntax method,
        NewStatement[] statements,
        Func<SyntaxNode, bool> mustFollow
    )
    {
        if (method.ExpressionBody is { } arrow)
        {
            var symbol = edit.Source.Model.GetDeclaredSymbol(method)!;
            var old = edit.TakeBlock(arrow) ?? [Bodies.Last(symbol, $"{arrow.Expression}")];
            edit.ToBlock(
                arrow,
                Bodies.Returns(symbol) || mustFollow(arrow) ? [.. statements, .. old] : [.. old, .. statements]
            );
        }
        else if (method.Body is not { } body)
            return false;
        else if (body.Statements.FirstOrDefault(statement => MayReturn(statement) || mustFollow(statement)) is { } next)
            edit.InsertBefore(next, statements);
        else if (body.Statements is [.., var last])
            edit.InsertAfter(last, statements);
        else
            edit.InsertAtStart(body, statements);
        return true;

        bool MayReturn(StatementSyntax statement) =>
            statement
                .DescendantNodesAndSelf()
                .Any(node => node is ReturnStatementSyntax && Bodies.Around(node) == method);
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
