using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Counters;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Sizes;

/// <summary>Replaces the <see cref="Views"/> in inserted elements with copies. An element then keeps exactly the bytes that are counted.</summary>
internal static class ViewCopies
{
    /// <summary>
    /// The new element for each insertion that needs one. <see cref="ElementSize.Value"/> in it stands for the old element. Null if
    /// a view can be neither measured nor copied.
    /// </summary>
    public static Dictionary<CollectionChange, string>? For(
        Fault fault,
        IEnumerable<CollectionChange> insertions,
        HeldSize size
    )
    {
        var elements = new Dictionary<CollectionChange, string>();
        foreach (var insertion in insertions)
        {
            var parts = ElementParts.Of(fault, insertion).ToList();
            var slices = size.Terms.FindAll(term =>
                Views.IsOne(term.Type)
                && !parts.Exists(part => part.Path == term.Path && Views.IsWhole(fault, part.Code))
            );
            if (slices.Count == 0)
                continue;
            var canCopy =
                insertion.Form is ChangeForm.Insert or ChangeForm.Replace or ChangeForm.Assign
                && slices.TrueForAll(slice => Views.CanCopy(slice.Type) && !slice.IsInKey)
                && !StoreUses.ComparesElements(fault, insertion)
                && !MayBeWrittenLater(fault, insertion);
            if (!canCopy || Rewrite(fault, insertion.Value!, parts, slices) is not { } element)
                return null;
            elements[insertion] = element;
        }

        return elements;
    }

    /// <summary>A slice of a buffer that the class can write shows what is written later, and a copy would not.</summary>
    private static bool MayBeWrittenLater(Fault fault, CollectionChange insertion)
    {
        var hasBuffer = insertion
            .Store.ContainingType.GetMembers()
            .OfType<IFieldSymbol>()
            .Any(field => IsWritable(field.Type));
        return Expressions
            .WithOrigins(fault, [insertion.Value!])
            .Exists(code =>
                (
                    IsWritable(fault.TypeOf(code))
                    && (code is ArrayCreationExpressionSyntax || IsOwnVariable(fault, code))
                ) || (hasBuffer && OwnCode.MayRunIn(fault, code))
            );
    }

    private static bool IsWritable(ITypeSymbol? type) =>
        ByteHolders.IsOne(type) && !Views.CanCopy(type) && type!.SpecialType != SpecialType.System_String;

    /// <summary>A field or a parameter, but no member of another object, such as the payload of a cache entry.</summary>
    private static bool IsOwnVariable(Fault fault, ExpressionSyntax code) =>
        code is IdentifierNameSyntax
        && (
            code.Parent is not MemberAccessExpressionSyntax access
            || access.Name != code
            || access.Expression is ThisExpressionSyntax
        )
        && fault.SymbolOf(code) is IFieldSymbol or IPropertySymbol or IParameterSymbol;

    /// <summary>Each view is copied at the innermost expression that has it.</summary>
    private static string? Rewrite(
        Fault fault,
        ExpressionSyntax element,
        List<ElementPart> parts,
        List<SizeTerm> slices
    )
    {
        var copies = slices
            .GroupBy(slice => parts.FindLast(part => element.Contains(part.Code) && slice.IsWithin(part.Path)))
            .Where(inPart => inPart.Key is not null)
            .ToDictionary(inPart => inPart.Key.Code, inPart => CopyOf(fault, inPart.Key, [.. inPart]));
        var overlap = copies.Keys.Any(code => code.Ancestors().OfType<ExpressionSyntax>().Any(copies.ContainsKey));
        if (overlap)
            return CopyOf(fault, new(element, ElementSize.Value), slices);
        return copies.ContainsValue(null)
            ? null
            : Expressions.Rewrite(
                element,
                code => copies.TryGetValue(code, out var copy) ? copy : null,
                isVerbatim: true
            );
    }

    private static string? CopyOf(Fault fault, ElementPart part, List<SizeTerm> slices)
    {
        var code = Expressions.AsOperand($"{part.Code}");
        if (slices[0].Path == part.Path)
            return $"{code}.ToArray()";

        var members = slices.ConvertAll(slice => slice.Path.Substring(part.Path.Length + 1));
        var old =
            part.Path == ElementSize.Value ? ElementSize.Value
            : Repetition.IsSafe(fault, part.Code) ? code
            : null;
        if (old is null || members.Exists(member => member.Contains('.')))
            return null;
        return fault.Source.Model.GetTypeInfo(part.Code, fault.CancellationToken).ConvertedType switch
        {
            // The runtime's entry has no setters.
            { Name: "LogEntry", ContainingNamespace.Name: nameof(MemTrace) } entry =>
                $"new {entry.ToMinimalDisplayString(fault.Source.Model, part.Code.SpanStart)}"
                    + $"({old}.Index, {old}.Term, {old}.Type, {old}.Data.ToArray(), {old}.Context.ToArray())",
            { } type when type.IsValueType || IsImmutableRecord(type) =>
                $"{old} with {{ {string.Join(", ", members.Select(member => $"{member} = {old}.{member}.ToArray()"))} }}",
            _ => null,
        };
    }

    /// <summary>Code that still has the original could otherwise change it, and the stored copy would not show that.</summary>
    private static bool IsImmutableRecord(ITypeSymbol type) =>
        type is { IsRecord: true, NullableAnnotation: NullableAnnotation.NotAnnotated }
        && !type.SelfAndBases()
            .SelectMany(part => part.GetMembers())
            .Any(member =>
                member
                    is { IsStatic: false }
                        and (IFieldSymbol { IsReadOnly: false } or IPropertySymbol { SetMethod.IsInitOnly: false })
            );
}
