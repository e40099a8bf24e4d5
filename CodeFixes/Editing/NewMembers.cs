using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Adds members to the type around a finding. A member is given as its lines, without the indentation of the type.</summary>
internal static class NewMembers
{
    /// <summary>A name that hides nothing, and that no variable of the type hides.</summary>
    public static string FreeName(Fault fault, string stem)
    {
        var name = stem;
        for (var number = 2; IsTaken(); number++)
            name = stem + number;
        return name;

        bool IsTaken() =>
            fault.Type.DescendantTokens().Any(token => token.ValueText == name)
            || !fault.Source.Model.LookupSymbols(fault.Node.SpanStart, name: name).IsEmpty;
    }

    /// <summary>Adds a member after the fields and constructors that open the type.</summary>
    public static SourceEdit AddAfterFields(this SourceEdit edit, Fault fault, params string[] lines) =>
        edit.AddAfterFields((TypeDeclarationSyntax)fault.Type, lines);

    public static SourceEdit AddAfterFields(this SourceEdit edit, TypeDeclarationSyntax type, params string[] lines)
    {
        var members = type.Members;
        if (
            members
                .TakeWhile(member => member is FieldDeclarationSyntax or ConstructorDeclarationSyntax)
                .LastOrDefault() is
            { } last
        )
            return edit.AddAfter(last, lines);
        var end = edit.Source.Layout.EndOfLine;
        return edit.Insert(members[0].FullSpan.Start, TextOf(edit, members[0], lines) + end + end);
    }

    /// <summary>Adds a member after all others, but before the nested types.</summary>
    public static SourceEdit AddLast(this SourceEdit edit, Fault fault, params string[] lines) =>
        edit.AddAfter(
            ((TypeDeclarationSyntax)fault.Type).Members.Last(member => member is not BaseTypeDeclarationSyntax),
            lines
        );

    public static string[] Method(Fault fault, string head, params NewStatement[] body) =>
        [.. NewStatement.Braced(head, body).Lines("", fault.Source.Layout)];

    /// <summary>The shortest name of a type in the finding's file. Null if the project does not reference it.</summary>
    public static string? NameOf(Fault fault, string metadataName) =>
        fault
            .Source.Model.Compilation.GetTypeByMetadataName(metadataName)
            ?.ToMinimalDisplayString(fault.Source.Model, fault.Node.SpanStart);

    private static SourceEdit AddAfter(this SourceEdit edit, MemberDeclarationSyntax above, string[] lines)
    {
        var end = edit.Source.Layout.EndOfLine;
        return edit.Insert(Comments.End(above), end + end + TextOf(edit, above, lines));
    }

    private static string TextOf(SourceEdit edit, MemberDeclarationSyntax sibling, string[] lines) =>
        string.Join(
            edit.Source.Layout.EndOfLine,
            lines.Select(line => edit.Source.Layout.IndentAt(sibling.SpanStart) + line)
        );
}
