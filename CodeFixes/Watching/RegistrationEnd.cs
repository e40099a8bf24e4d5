using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Watching;

/// <summary>
/// Ends a registration when its owner is disposed. Otherwise its bytes stay in the trace until a collection, and a server that
/// refuses requests because of them causes none.
/// </summary>
internal static class RegistrationEnd
{
    public static bool IsDue(ISymbol member) => !member.IsStatic && DisposeMethod.Of(member.ContainingType) is not [];

    /// <summary>Declares a field for the registration, and disposes it. The edit gets a flaw if the class has no place for that.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="type">The part of the class that gets new members.</param>
    /// <param name="member">The member that is measured.</param>
    /// <param name="suffix">Ends the name of the field.</param>
    /// <param name="isReadOnly">Whether only constructors register.</param>
    /// <returns>The name of the field. Null if the class is not disposable.</returns>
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

        var (own, position) = (edit.At(type), type.OpenBraceToken.Span.End);
        var model = own.Source.Model;
        var name = NewMembers.FreeName(own.Source, type.Members[0], NewMembers.FieldName(member.Name, suffix));
        var disposable = model
            .Compilation.GetSpecialType(SpecialType.System_IDisposable)
            .ToMinimalDisplayString(model, position);
        var mark = model.GetNullableContext(position).AnnotationsEnabled() ? "?" : "";
        own.AddField(type, $"private {(isReadOnly ? "readonly " : "")}{disposable}{mark} {name};");

        // A constructor that fails may dispose its object before it has registered.
        NewStatement[] end = [NewStatement.Line($"{name}?.Dispose();")];
        var disposals = DisposeMethod.AllIn(edit.Source, Declarations.Of(member.ContainingType));
        var isEnded = disposals is []
            ? DisposeMethod.TryOverride(own, type, member.ContainingType, end)
            : disposals.TrueForAll(method =>
                DisposeMethod.TryExtend(edit.At(method), method, end, mustFollow: _ => false)
            );
        if (!isEnded)
            edit.Flaw ??=
                $"'{member.ContainingType.Name}' has no 'Dispose' of its own in which a registration could end. Register by hand, and end that where the object's use ends.";
        return name;
    }
}
