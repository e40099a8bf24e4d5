using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Gives a sum a name, so that the insertions and removals do not repeat it.</summary>
internal static class SizeMethod
{
    /// <summary>Declares the method, and returns the size as a call of it. A single length stays as it is.</summary>
    public static ElementSize Declare(Fault fault, SourceEdit edit, CollectionChange insertion, HeldSize size)
    {
        var sum = size.Sum!;
        var hasQuery = SyntaxFactory
            .ParseTokens(sum.Text)
            .Any(token => token.IsKind(SyntaxKind.EqualsGreaterThanToken));
        if (size.Terms.Count == 1 && !hasQuery)
            return sum;

        var (model, position) = (fault.Source.Model, insertion.Node.SpanStart);
        if (hasQuery)
            edit.ImportType(position, nameof(Enumerable), typeof(Enumerable).Namespace);
        var value = sum.AllowsNull
            ? insertion.ValueType
            : insertion.ValueType.WithNullableAnnotation(NullableAnnotation.None);
        var (parameters, arguments) = ($"{value.ToMinimalDisplayString(model, position)} item", ElementSize.Value);
        if (sum.Uses(ElementSize.Key) > 0)
        {
            parameters = $"{insertion.KeyType!.ToMinimalDisplayString(model, position)} key, {parameters}";
            arguments = $"{ElementSize.Key}, {arguments}";
        }

        var name = NewMembers.FreeName(fault, "SizeOf");
        edit.AddLast(
            fault,
            $"private static long {name}({parameters}) =>",
            $"{fault.Source.Layout.Unit}{sum.For("key", "item")};"
        );
        return new($"{name}({arguments})");
    }
}
