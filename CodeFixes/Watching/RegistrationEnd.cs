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

    /// <summary>The name of the field that keeps a registration.</summary>
    public static string NameFor(SourceEdit edit, TypeDeclarationSyntax type, ISymbol member, string suffix) =>
        NewMembers.FreeName(edit.Source, type.Members[0], NewMembers.FieldName(member.Name, suffix));

    /// <summary>The type of that field, as a class names it.</summary>
    public static string TypeAt(SourceEdit edit, TypeDeclarationSyntax type) =>
        edit
            .Source.Model.Compilation.GetSpecialType(SpecialType.System_IDisposable)
            .ToMinimalDisplayString(edit.Source.Model, type.OpenBraceToken.Span.End);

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

        var own = edit.At(type);
        var name = NameFor(own, type, member, suffix);
        var mark = own.Source.Model.GetNullableContext(type.OpenBraceToken.Span.End).AnnotationsEnabled() ? "?" : "";
        own.AddField(type, $"private {(isReadOnly ? "readonly " : "")}{TypeAt(own, type)}{mark} {name};");

        // A constructor that fails may dispose its object before it has registered.
        NewStatement[] end = [NewStatement.Line($"{name}?.Dispose();")];
        var disposals = DisposeMethod.AllIn(edit.Source, Declarations.Of(member.ContainingType));
        var isEnded = disposals is []
            ? DisposeMethod.TryOverride(own, type, member.ContainingType, end)
            : disposals.TrueForAll(method =>
                DisposeMethod.TryExtend(
                    edit.At(method),
                    method,
                    end,
                    DisposeMethod.Rest(edit.At(method), method, mustFollow: _ => false, mayPrecede: _ => false)
                )
            );
        edit.Flaw ??= new Disposals(edit.Source, member.ContainingType).Obstacle;
        if (!isEnded)
            edit.Flaw ??=
                $"'{member.ContainingType.Name}' has no 'Dispose' of its own that could end the measurement. Call 'MemoryTrace.Watch' or 'Gauge' by hand, and dispose the result after the object's last use.";
        return name;
    }
}
