using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Counting;

/// <summary>
/// Ends a registration when its owner is disposed. Otherwise its bytes stay in the trace until a collection, and a server that
/// refuses requests because of them causes none.
/// </summary>
internal static class RegistrationEnd
{
    public static bool IsDue(ISymbol member) => !member.IsStatic && DisposeMethod.Of(member.ContainingType) is not [];

    /// <summary>The name of the field that keeps a registration.</summary>
    public static string NameFor(SourceEdit edit, TypeDeclarationSyntax type, ISymbol member, string suffix) =>
        NewMembers.FreeName(edit.Source, type.Members[0], NewMembers.FieldName(member.Name, suffix));

    /// <summary>The type of that field, as a class names it.</summary>
    public static string TypeAt(SourceEdit edit, TypeDeclarationSyntax type) =>
        edit
            .Source.Model.Compilation.GetSpecialType(SpecialType.System_IDisposable)
            .ToMinimalDisplayString(edit.Source.Model, type.OpenBraceToken.Span.End);

    /// <summary>Declares a field for the registration, and disposes it, if the class has a disposal after which it is not used.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="type">The part of the class that gets new members.</param>
    /// <param name="member">The member that is measured.</param>
    /// <param name="suffix">Ends the name of the field.</param>
    /// <param name="isReadOnly">Whether only constructors register.</param>
    /// <returns>The name of the field. Null if the registration ends when its owner is collected.</returns>
    public static string? Write(
        SourceEdit edit,
        TypeDeclarationSyntax type,
        ISymbol member,
        string suffix,
        bool isReadOnly
    )
    {
        if (!IsDue(member))
            return null;

        var disposals = DisposeMethod.AllIn(edit.Source, Declarations.Of(member.ContainingType));
        var inherited = disposals is [] ? DisposeMethod.Of(member.ContainingType).Find(CanOverride) : null;
        var hasPlace = disposals is []
            ? inherited is not null
            : disposals.TrueForAll(method => Bodies.Of(method) is not null);
        edit.Terms.OutlivesDispose = !hasPlace || new ObjectReuse(edit.Source, member.ContainingType).IsSuspected();
        if (edit.Terms.OutlivesDispose)
            return null;

        var own = edit.At(type);
        var name = NameFor(own, type, member, suffix);
        var mark = own.Source.Model.GetNullableContext(type.OpenBraceToken.Span.End).AnnotationsEnabled() ? "?" : "";
        own.AddField(type, $"private {(isReadOnly ? "readonly " : "")}{TypeAt(own, type)}{mark} {name};");

        // The constructor of a base class may dispose the object before it has registered.
        var end = Line($"{name}?.Dispose();");
        foreach (var method in disposals)
            Extend(edit.At(method), method, end);
        if (inherited is not null)
            Override(own, type, inherited, end);
        return name;
    }

    private static bool CanOverride(IMethodSymbol disposal) =>
        disposal is { ReturnsVoid: true, IsSealed: false, ContainingType.TypeKind: TypeKind.Class }
        && (disposal.IsVirtual || disposal.IsOverride);

    /// <summary>The statement goes as late as it can without being skipped, so that the work which the disposal stops has ended.</summary>
    private static void Extend(SourceEdit edit, MethodDeclarationSyntax method, NewStatement end)
    {
        if (method.ExpressionBody is { } arrow)
        {
            var symbol = edit.Source.Model.GetDeclaredSymbol(method)!;
            var old = edit.TakeBlock(arrow) ?? [Bodies.Last(symbol, $"{arrow.Expression}")];
            edit.ToBlock(arrow, Bodies.Returns(symbol) ? [end, .. old] : [.. old, end]);
        }
        else if (method.Body!.Statements.FirstOrDefault(MayReturn) is { } exit)
            edit.InsertBefore(exit, end);
        else if (method.Body.Statements is [.., var last])
            edit.InsertAfter(last, end);
        else
            edit.InsertAtStart(method.Body, end);

        bool MayReturn(StatementSyntax statement) =>
            statement
                .DescendantNodesAndSelf()
                .OfType<ReturnStatementSyntax>()
                .Any(exit => Bodies.Around(exit) == method);
    }

    private static void Override(SourceEdit edit, TypeDeclarationSyntax type, IMethodSymbol inherited, NewStatement end)
    {
        var (layout, head) = (
            edit.Source.Layout,
            $"{SyntaxFacts.GetText(inherited.DeclaredAccessibility)} override void Dispose"
        );
        var lines = inherited.Parameters.IsEmpty
            ? NewMembers.Method(layout, $"{head}()", Line("base.Dispose();"), end)
            : NewMembers.Method(
                layout,
                $"{head}(bool disposing)",
                Line("base.Dispose(disposing);"),
                Block("if (disposing)", end)
            );
        edit.AddLast(
            type,
            ["/// <summary>Takes the bytes of this object out of the memory trace.</summary>", .. lines]
        );
    }
}
