using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>A view keeps its whole buffer alive. Its length is its size only if it is known to cover that buffer.</summary>
internal static class ViewSizes
{
    public const string WhySliceHasNoSize =
        "A slice keeps its whole buffer alive, so its length is not its size. Keep an array, or count that buffer by hand.";

    /// <summary>Code may write to the cache through any other view, and a copy would hide that.</summary>
    public static bool CanCopy(ITypeSymbol? type) => type?.MetadataName == "ReadOnlyMemory`1";

    /// <summary>Whether an inserted element has a view that is not known to cover its buffer.</summary>
    public static bool MayStoreSlice(Fault fault, CollectionChange insertion, HeldSize size) =>
        size.Terms.Exists(term =>
            BufferTypes.IsView(term.Type)
            && !ElementParts.Of(fault, insertion).Any(part => part.Path == term.Path && IsWhole(fault, part.Code))
        );

    /// <summary>Whether the code gives all of a buffer, or nothing. The length of a <c>[TracksMemory]</c> copy is its size by contract.</summary>
    public static bool IsWhole(Fault fault, ExpressionSyntax code) =>
        code switch
        {
            ConditionalExpressionSyntax choice => IsWhole(fault, choice.WhenTrue) && IsWhole(fault, choice.WhenFalse),
            CastExpressionSyntax cast => IsWhole(fault, cast.Expression),
            LiteralExpressionSyntax or DefaultExpressionSyntax => true,
            _ when code == fault.Value && fault is { Subject: SubjectKind.Copy, KindOfHolder: null } => true,
            _ when Substitution.ValueOf(fault, code) is { } value => IsWhole(fault, value),
            _ => fault.TypeOf(code) is IArrayTypeSymbol or { SpecialType: SpecialType.System_String },
        };
}
