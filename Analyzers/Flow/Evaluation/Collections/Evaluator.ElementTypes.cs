using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Queries that go by what the elements are, whatever the sequence is declared to be of: <c>OfType</c>, <c>Distinct</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The elements of a type; null where it is not known of each of them whether it is.</summary>
    private Value? OfType(IInvocationOperation call, Value source, ITypeSymbol wanted)
    {
        wanted = Bound(wanted, Frame);
        if (AreAll(source, IsWanted) || OnceMade(source, call, all => IsNone(all) || AreAll(all, IsWanted)))
            return source;
        if (S.Object<ContainerObject>(source) is { IsExact: true, Keyed.Length: 0, Items: var few } && few.All(IsOneCopy))
            return MakeContainer(call.Syntax, few.Where(item => Choose(IsType(item, wanted, staticType: null, negated: false))).ToArray(), part: "of type");
        return Sorted(source, item => S.Object<CopyObject>(item) is { Site.Type: var type } ? IsWanted(type) ? true : MayBe(type) ? null : false : null) is { } found
            ? MakeContainer(call.Syntax, found, isExact: found.Length == 0, "of type")
            : null;

        // The messages of other cases have no copy that could be left out.
        bool IsWanted(ITypeSymbol type) => IsDerived(type, wanted) || (Context.Shapes.CarryingCases(type) is { IsEmpty: false } cases && cases.All(one => IsDerived(one, wanted)));

        bool MayBe(ITypeSymbol type) => Context.Compilation.ClassifyCommonConversion(type, wanted).Exists;
    }

    /// <summary>Copies that are compared by reference are equal only where they are the same: nothing is left out.</summary>
    private Value? Distinct(IInvocationOperation call, Value source)
    {
        if (!AreAll(source, IsComparedByReference))
            return (IsProjected(source) || MakesCopies(source)) && call.TargetMethod.TypeArguments is [var element] && Contracts.IsReportable(element) && IsComparedByReference(element) ? source : null;
        return S.Object<ContainerObject>(source) is { Acquires: null, IsExact: true } few ? MakeContainer(call.Syntax, few.AllItems.Distinct(), part: "distinct") : source;
    }

    /// <summary>
    /// A set refuses a copy that equals another one in it, <c>if (!seen.Add(record))</c>, and keeps nothing of it. Code that does not ask knows that there is none.
    /// </summary>
    private bool MayHoldEqual(ContainerObject set, Value value, IInvocationOperation call) =>
        call.Parent is not IExpressionStatementOperation && S.Object<CopyObject>(value) is { IsBorrowed: false, Whole: 0 } copy && set.IsEmpty != true && !(set.IsExact && !set.AllItems.Any()) &&
        (call.TargetMethod.ContainingType.Name.Contains("Sorted") || !IsComparedByReference(copy.Site.Type)) && !IsByReference(call.Syntax);

    /// <summary><c>new HashSet&lt;Page>(ReferenceEqualityComparer.Instance)</c>, or the code has asked already: <c>if (!seen.Contains(page))</c>.</summary>
    private static bool IsByReference(SyntaxNode add) =>
        add.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == "ReferenceEqualityComparer") == true ||
        add.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText is "Contains" or "TryGetValue" && name.SpanStart < add.SpanStart) == true;

    /// <summary>Of equal sizes a set keeps one: <c>batch.Select(r => r.Size).ToHashSet().Sum()</c></summary>
    private TermValue? AsSetOfSizes(IOperation call, Value source) =>
        call.Type is INamedTypeSymbol { Name: var kind, TypeArguments: [var element] } && kind.EndsWith("Set", System.StringComparison.Ordinal) && IsNumeric(element) &&
        Outcomes(() => Sum(source, null, call) ?? Unknown(call)).Exists(sum => sum is AmountValue)
            ? new TermValue(TermKind.Slice, SliceKind.Part, Materialize(call, source))
            : null;

    /// <summary>What is put in twice is in it once.</summary>
    private static bool IsSet(IOperation at) => at is IInvocationOperation { TargetMethod: { Name: "Add", ReturnType.SpecialType: SpecialType.System_Boolean } };

    /// <summary>The number may be in the set already: <c>sizes.Add(entry.Size)</c></summary>
    private static Value AddedToSet(ContainerObject set, Value value, IInvocationOperation call) =>
        value is AmountValue size && IsSet(call) && (set.IsEmpty == false || Loops.IsInLoop(call.Syntax)) ? size.AsPart() : value;

    public static bool IsComparedByReference(ITypeSymbol type)
    {
        for (var current = type; current is { IsReferenceType: true, IsRecord: false, TypeKind: TypeKind.Class }; current = current.BaseType!)
        {
            if (current.SpecialType == SpecialType.System_Object)
                return true;
            if (current.GetMembers("Equals").OfType<IMethodSymbol>().Any(equals => equals.Parameters.Length == 1))
                return false;
        }

        return false;
    }

    /// <summary>The sequence has nothing but copies of such types, or makes them.</summary>
    private bool AreAll(Value source, System.Func<ITypeSymbol, bool> isSuch) => source is ReferenceValue && S.Object<ContainerObject>(source) is { } container &&
        (container.Acquires is { } lazy
            ? isSuch(lazy.ElementType)
            : container.AllItems.Any() && container.AllItems.All(item => S.Object<CopyObject>(item) is { Whole: 0 } copy && isSuch(copy.Site.Type)));
}
