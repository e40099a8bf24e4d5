using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>The size of a holder's element. It comes from the element's type, so that each removal can compute it again.</summary>
/// <param name="Terms">All its buffers, and the strings that are payload.</param>
internal sealed record HeldSize(List<SizeTerm> Terms)
{
    /// <summary>Null if a term cannot be measured.</summary>
    public ElementSize? Sum =>
        Terms switch
        {
            _ when Terms.Exists(term => term.Bytes is null) => null,
            [var only] => new(only.Bytes!),
            _ => new(string.Join(" + ", Terms.Select(term => AsSummand(term.Bytes!)))),
        };

    /// <summary>Whether a removal may read another size than the insertion did. <see cref="StoreUses"/> checks what may resize the first term.</summary>
    public bool MayDrift =>
        Terms.Exists(term => term.IsReplaceable) || Terms.Skip(1).Any(term => PlainSizes.CanChange(term.Type));

    /// <summary>
    /// The sizes to try. Beside a buffer, a string is mostly a key or a name, so the first size leaves it out. If it is payload, the
    /// finding stays, and the second size is taken.
    /// </summary>
    public static IEnumerable<HeldSize> Candidates(Fault fault, CollectionChange insertion)
    {
        var terms = TermsOf(fault, insertion);
        var texts = terms.FindAll(term => term is { IsText: true, Bytes: not null });
        if (terms.Exists(term => !term.IsInKey && !(term.IsText && term.IsReplaceable)))
            texts.RemoveAll(text => text.IsReplaceable);
        var payload = terms.FindAll(term => !term.IsText) is [_, ..] buffers
            ? buffers
            : texts.FindAll(text => !text.IsInKey);

        // The size of the keys says nothing about values that have no size, such as parsed documents.
        if (payload.Count == 0 && !insertion.ValueType.IsUnmanagedType)
            yield break;
        if (payload.Count > 0)
            yield return new(payload);
        if (texts.Except(payload).Any())
            yield return new([.. terms.Intersect(payload.Concat(texts))]);
    }

    /// <summary>Why the first of the <see cref="Candidates"/> is missing, or has no <see cref="Sum"/>. It completes a sentence about the element.</summary>
    public static string WhyNone(Fault fault, CollectionChange insertion)
    {
        var terms = TermsOf(fault, insertion);
        var type = insertion.ValueType.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
        return terms.Where(term => term.Bytes is null).OrderBy(term => term.IsText).FirstOrDefault()?.Obstacle
            ?? (
                terms is []
                    ? $"has the type '{type}', whose content the fix cannot measure. Count its bytes by hand."
                    : $"has a key that the fix can measure, but a value of the type '{type}', which may keep more. Count its bytes by hand."
            );
    }

    /// <summary>A copy whose place in the element is known, with the element's other buffers.</summary>
    public static HeldSize Around(Fault fault, CollectionChange insertion, SizeTerm copy)
    {
        // The [MemoryBytes] members of a copy stand for all that it has.
        var terms = TermsOf(fault, insertion).ToLookup(term => term.IsWithin(copy.Path));
        var declared = terms[true].FirstOrDefault(term => term.Path == copy.Path);
        if (
            declared is { Bytes: not null, Type.NullableAnnotation: NullableAnnotation.Annotated }
            && PlainSizes.Has(copy.Type)
        )
            copy = copy with { Bytes = declared.Bytes };
        return new([
            copy with
            {
                IsReplaceable = declared?.IsReplaceable == true,
            },
            .. terms[false].Where(term => !term.IsText),
        ]);
    }

    private static List<SizeTerm> TermsOf(Fault fault, CollectionChange insertion)
    {
        var terms = new SizeTerms(fault);
        var isNeverNull = fault.ChangesOf(insertion.Store).All(change => !change.Inserts || IsNeverNull(fault, change));
        return
        [
            .. insertion.KeyType is { } key ? terms.Of(ElementSize.Key, NotNull(key)) : [],
            .. terms.Of(ElementSize.Value, isNeverNull ? NotNull(insertion.ValueType) : insertion.ValueType),
        ];

        static ITypeSymbol NotNull(ITypeSymbol type) => type.WithNullableAnnotation(NullableAnnotation.NotAnnotated);
    }

    /// <summary>Without nullable annotations, that is known only of a new object.</summary>
    private static bool IsNeverNull(Fault fault, CollectionChange insertion)
    {
        var value = Substitution.ValueOf(fault, insertion.Value!) ?? insertion.Value!;
        var isNew =
            value is ArrayCreationExpressionSyntax or BaseObjectCreationExpressionSyntax
            || (value is InvocationExpressionSyntax && fault.SymbolOf(value)?.Name == nameof(Enumerable.ToArray));
        var isCheckedByCompiler =
            fault.Source.Model.GetNullableContext(value.SpanStart).WarningsEnabled()
            && fault.Source.Model.GetTypeInfo(value, fault.CancellationToken).Nullability.FlowState
                == NullableFlowState.NotNull;
        return !insertion.IsBulk && (isNew || isCheckedByCompiler);
    }

    public static string AsSummand(string term) =>
        SyntaxFactory.ParseExpression(term).IsKind(SyntaxKind.MultiplyExpression) ? term : Substitution.AsOperand(term);
}
