using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.States;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Passes a field to <c>MemoryTrace.Watch</c>: with its owner in each constructor, or else in its initializer.</summary>
internal static class WatchEdit
{
    /// <summary>Returns an edit with a flaw if the field cannot be watched.</summary>
    /// <param name="source">Any file that sees the field.</param>
    /// <param name="declaration">The declaration of the field, in a file that can be edited.</param>
    /// <param name="kind">Null for a holder.</param>
    public static SourceEdit Of(AnalyzedDocument source, SyntaxNode declaration, CacheWatch? kind)
    {
        var edit = new SourceEdit(source);
        var own = edit.At(declaration);
        edit.Terms.MayRunUnderNativeAot = NativeAot.MayRun(own.Source.Document.Project);
        var field = own.Source.Model.GetDeclaredSymbol(declaration);
        if (field is not (IFieldSymbol or IPropertySymbol { GetMethod: not null }))
            return Refuse(edit, "only a field or a property can be watched. Store the value in a field.");
        if (field is IPropertySymbol property && HasGetterCode(property))
            return Refuse(edit, "a timer would run the code of a getter. Store the value in a field.");
        if (WatchLimits.Of(field, own.Source.Unconstructed) is { } limit)
            return Refuse(edit, $"{limit}, so a watch can miss its bytes. Count them by hand.");

        var values = new FieldValues(own.Source, field, declaration);
        if (values.IsGivenAndFilled)
            return values.WhyGivenCannotBeWatched is { } cause
                ? Refuse(edit, $"'{field.Name}' {cause}. Watch that collection where it is created.")
                : WatchValues(field, values, edit, kind);

        var registration = new Registration(field, TraceMembers.Watch, (owner, file) =>
            owner + NewNames.Escaped(field.Name) + KindArgument(field, file, kind)
        );
        return registration.ObstacleIn(edit) is { } obstacle
            ? WithoutOwner(field, values, obstacle, edit, kind)
            : AddToConstructors(registration, edit, declaration);
    }

    public static SourceEdit AddToConstructors(Registration registration, SourceEdit edit, SyntaxNode declaration)
    {
        registration.AddToConstructors(edit, declaration.FirstAncestorOrSelf<TypeDeclarationSyntax>()!);
        return edit.IsPossible || edit.Terms.Flaw is not null
            ? edit
            : Refuse(edit, "a comment of a constructor or of 'Dispose' would be lost. Give that member a block.");
    }

    public static SourceEdit Refuse(SourceEdit edit, string reason)
    {
        edit.Terms.Flaw = reason;
        return edit;
    }

    /// <summary>A virtual property, or one that only its interface can name, is read through a call that an override may take.</summary>
    public static bool HasGetterCode(IPropertySymbol property) =>
        !property.IsAutomatic() || property.IsVirtual || !property.CanBeReferencedByName;

    /// <summary>Watches the initializer, because <paramref name="obstacle"/> leaves no constructor that could register the owner.</summary>
    private static SourceEdit WithoutOwner(
        ISymbol field,
        FieldValues values,
        string obstacle,
        SourceEdit edit,
        CacheWatch? kind
    ) =>
        values is { IsOnlyInitialized: true, AreNeverNull: true }
            ? WatchValues(field, values, edit, kind)
            : Refuse(
                edit,
                $"{obstacle}, and '{field.Name}' does not keep one object from its initializer. Make it a read-only collection."
            );

    private static SourceEdit WatchValues(ISymbol field, FieldValues values, SourceEdit edit, CacheWatch? kind)
    {
        edit.Terms.OutlivesDispose = RegistrationEnd.IsDue(field);
        foreach (var value in values.All)
            WatchValue(field, value, edit.At(value), KindArgument(field, edit.At(value), kind));
        return edit;
    }

    private static string KindArgument(ISymbol field, SourceEdit file, CacheWatch? kind)
    {
        var part = field.ContainingType.Locations.First(place => place.SourceTree == file.Source.Root.SyntaxTree);
        return kind is null ? "" : $", {TraceNode.NameOfType("WatchKind", file, part.SourceSpan.Start)}.{kind}";
    }

    /// <summary>Only the parameters of the constructor are in scope, because a field that has a trace may get it later.</summary>
    private static void WatchValue(ISymbol field, ExpressionSyntax value, SourceEdit edit, string kind)
    {
        var model = edit.Source.Model;
        var constructors = field.ContainingType.InstanceConstructors.Where(one =>
            !field.IsStatic && one.DeclaringSyntaxReferences.Any(code => IsScopeOfValue(code.GetSyntax()))
        );
        var parent = TraceNode.ParentOf(
            constructors.SelectMany(constructor => constructor.Parameters),
            preferred: null,
            edit,
            value.SpanStart
        );

        if (value.Parent?.Parent is TupleExpressionSyntax)
            WatchAfterDeconstruction(field, value, edit, parent, kind);
        else
            WatchInPlace(field, value, edit, parent, kind);

        // The build looks for the attribute on the member with the call, and a publication on the constructor that runs it.
        var member = value.FirstAncestorOrSelf<MemberDeclarationSyntax>()!;
        NativeAot.SuppressWarning(edit, member);
        if (
            member
                is { Parent: TypeDeclarationSyntax { ParameterList: not null } primary }
                    and not ConstructorDeclarationSyntax
            && !field.IsStatic
        )
            NativeAot.SuppressWarning(edit, primary, "method: ");

        bool IsScopeOfValue(SyntaxNode constructor) =>
            value.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is { } written
                ? constructor == written
                : constructor is TypeDeclarationSyntax;
    }

    private static void WatchInPlace(ISymbol field, ExpressionSyntax value, SourceEdit edit, string parent, string kind)
    {
        // 'new()' and '[]' take their type from the field.
        var type = value is ObjectCreationExpressionSyntax or InvocationExpressionSyntax
            ? ""
            : $"<{AccessSlot.TypeOf(field)!.WithNullableAnnotation(NullableAnnotation.NotAnnotated).ToMinimalDisplayString(edit.Source.Model, value.SpanStart)}>";
        string[] calls = [parent, TraceNode.ChildFor(field), $".{TraceMembers.Watch}{type}("];
        var otherLength = edit.Source.Text.Lines.GetLineFromPosition(value.SpanStart).Span.Length + kind.Length + 1;
        edit.Insert(value.SpanStart, TraceNode.Chain(calls, otherLength, edit, value.SpanStart))
            .Insert(value.Span.End, kind + ")");
    }

    /// <summary>The analysis does not follow a watched value through a tuple, so the field is watched once it has that value.</summary>
    private static void WatchAfterDeconstruction(
        ISymbol field,
        ExpressionSyntax value,
        SourceEdit edit,
        string parent,
        string kind
    )
    {
        var target = (field.IsStatic ? "" : "this.") + NewNames.Escaped(field.Name);
        var call = NewStatement.Line($"{parent}{TraceNode.ChildFor(field)}.{TraceMembers.Watch}({target}{kind});");
        if (value.FirstAncestorOrSelf<ArrowExpressionClauseSyntax>() is { } arrow)
            edit.ToBlock(arrow, NewStatement.Line($"{arrow.Expression};"), call);
        else
            edit.InsertAfter(value.FirstAncestorOrSelf<StatementSyntax>()!, call);
    }
}
