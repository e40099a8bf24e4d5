using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Watching;

/// <summary>Passes a field to <c>MemoryTrace.Watch</c>: with its owner in each constructor, or else in its initializer.</summary>
internal static class WatchEdit
{
    /// <summary>Returns an edit with a flaw if the field cannot be watched.</summary>
    /// <param name="source">Any file that sees the field.</param>
    /// <param name="declaration">The declaration of the field, in a file that can be edited.</param>
    /// <param name="kind">A member of <c>WatchKind</c>. Null for a holder.</param>
    public static SourceEdit Of(AnalyzedDocument source, SyntaxNode declaration, string? kind = null)
    {
        var edit = new SourceEdit(source);
        var own = edit.At(declaration);
        if (
            own.Source.Model.GetDeclaredSymbol(declaration)
            is not ((IFieldSymbol or IPropertySymbol { GetMethod: not null }) and var field)
        )
            return Refuse(edit, "only a field or a property can be watched. Store the value in a field.");
        if (
            field is IPropertySymbol property
            && (!property.IsAutomatic() || property.IsVirtual || !property.CanBeReferencedByName)
        )
            return Refuse(edit, "a timer would run the code of a getter. Store the value in a field.");

        var registration = new Registration(field, TraceMembers.Watch, (owner, file) =>
            owner + TraceNode.NameOf(field) + KindIn(file)
        );
        if (registration.ObstacleIn(edit) is not { } obstacle)
        {
            registration.AddToConstructors(edit, declaration.FirstAncestorOrSelf<TypeDeclarationSyntax>()!);
            return edit.IsPossible
                ? edit
                : Refuse(edit, "a comment of a constructor would be lost. Give that constructor a block.");
        }

        if (OnlyValueOf(field, declaration, own.Source.Model) is not { } value)
            return Refuse(
                edit,
                $"{obstacle}, and '{field.Name}' does not keep one object from its initializer. Make it a read-only collection."
            );

        var primary = field.ContainingType.InstanceConstructors.Where(one =>
            !field.IsStatic && one.DeclaringSyntaxReferences.Any(code => code.GetSyntax() is TypeDeclarationSyntax)
        );
        var node = TraceNode.Of(field, primary.SelectMany(constructor => constructor.Parameters), own, value.SpanStart);

        // 'new()' and '[]' take their type from the field.
        var type = value is ObjectCreationExpressionSyntax or InvocationExpressionSyntax
            ? ""
            : $"<{AccessSlot.TypeOf(field)!.WithNullableAnnotation(NullableAnnotation.NotAnnotated).ToMinimalDisplayString(own.Source.Model, value.SpanStart)}>";
        own.Insert(value.SpanStart, $"{node}.{TraceMembers.Watch}{type}(").Insert(value.Span.End, KindIn(own) + ")");
        return edit;

        string KindIn(SourceEdit file)
        {
            var part = field.ContainingType.Locations.First(place => place.SourceTree == file.Source.Root.SyntaxTree);
            return kind is null ? "" : $", {TraceNode.NameOfType("WatchKind", file, part.SourceSpan.Start)}.{kind}";
        }
    }

    public static SourceEdit Refuse(SourceEdit edit, string reason)
    {
        edit.Flaw = reason;
        return edit;
    }

    /// <summary>The initializer, if it gives an object and nothing can replace that. <c>Watch</c> throws for null.</summary>
    private static ExpressionSyntax? OnlyValueOf(ISymbol field, SyntaxNode declaration, SemanticModel model)
    {
        var slot = AccessSlot.Of(field);
        var isPermanent =
            (slot.IsReadOnly || field.DeclaredAccessibility == Accessibility.Private)
            && !Declarations.Of(field.ContainingType).SelectMany(Assignments.NamesIn).Contains(field.Name);
        var value = declaration.ChildNodes().OfType<EqualsValueClauseSyntax>().FirstOrDefault()?.Value;
        var isObject = value switch
        {
            BaseObjectCreationExpressionSyntax or ArrayCreationExpressionSyntax or CollectionExpressionSyntax => true,
            InvocationExpressionSyntax or IdentifierNameSyntax => model.GetTypeInfo(value).Nullability.FlowState
                == NullableFlowState.NotNull,
            _ => false,
        };
        return isPermanent && isObject && slot.Type!.IsReferenceType ? value : null;
    }
}
