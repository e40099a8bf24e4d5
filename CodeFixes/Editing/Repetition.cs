using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Counting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Decides which expressions a fix may evaluate a second time. Any other gets a local, or there is no fix.</summary>
internal static class Repetition
{
    /// <summary>Whether the code only reads variables and computes with them. A getter or an operator of the program may do anything.</summary>
    public static bool IsSafe(Fault fault, ExpressionSyntax code) =>
        code.DescendantNodesAndSelf()
            .OfType<ExpressionSyntax>()
            .All(part => !Effects.HasEffect(part) && !RunsCode(fault, part));

    /// <summary>Whether code with effects could give the expression another value.</summary>
    /// <param name="fault">The finding.</param>
    /// <param name="code">An expression that is safe to repeat.</param>
    /// <param name="between">The code that runs between its two evaluations.</param>
    public static bool MayChange(Fault fault, ExpressionSyntax code, SyntaxNode between) =>
        code.DescendantNodesAndSelf()
            .OfType<ExpressionSyntax>()
            .Any(part =>
                fault.SymbolOf(part) switch
                {
                    IFieldSymbol field => field is { IsReadOnly: false, IsConst: false } && !IsInStruct(field),
                    IPropertySymbol property => !IsFixed(property),
                    (ILocalSymbol or IParameterSymbol) and var variable => MayBeWritten(fault, variable, between),
                    _ => part is ElementAccessExpressionSyntax,
                }
            );

    /// <summary>Whether a getter may depend on the elements of a collection, as the <c>Count</c> of its keys does.</summary>
    public static bool MayReadCollection(IPropertySymbol property) =>
        property.GetMethod?.KnownOperation() is { } operation
            ? operation.Effect != CollectionEffect.Expose
            : !OnlyReads(property) && !(property.IsStatic && property.IsLibrary());

    private static bool RunsCode(Fault fault, ExpressionSyntax part)
    {
        var conversion = fault.Source.Model.GetConversion(part, fault.CancellationToken).MethodSymbol;
        return part is AnonymousFunctionExpressionSyntax or QueryExpressionSyntax or CollectionExpressionSyntax
            || part is ArrayCreationExpressionSyntax or ImplicitArrayCreationExpressionSyntax or WithExpressionSyntax
            || fault.TypeOf(part) is IDynamicTypeSymbol
            || conversion?.IsLibrary() == false
            || fault.SymbolOf(part) switch
            {
                IPropertySymbol property => !OnlyReads(property),
                IMethodSymbol method => !method.IsLibrary(),
                _ => false,
            };
    }

    /// <summary>A static getter of .NET may be a clock, and that of a concurrent collection answers for other threads too.</summary>
    private static bool OnlyReads(IPropertySymbol property)
    {
        var owner = property.ContainingType;
        if (property.IsInSource())
            return property.IsAutomatic() && (owner.IsSealed || property is { IsVirtual: false, IsOverride: false });
        var isPlainValue =
            owner.IsReadOnly
            || owner.SpecialType is SpecialType.System_Array or SpecialType.System_Nullable_T
            || (
                property.IsLibrary()
                && (owner.IsValueType || owner.Name == nameof(Tuple) || BufferTypes.HasSizeAsLength(owner))
            );
        return !property.IsStatic
            && (isPlainValue || (owner.IsKnownCollection() && !CollectionChanges.IsConcurrent(owner)));
    }

    /// <summary>A member of a struct changes only with the variable that has the struct.</summary>
    private static bool IsInStruct(ISymbol member) => member is { IsStatic: false, ContainingType.IsValueType: true };

    private static bool IsFixed(IPropertySymbol property) =>
        !property.IsIndexer
        && (
            IsInStruct(property)
            || property.ContainingType.SpecialType is SpecialType.System_Array or SpecialType.System_String
            || (property.IsAutomatic() && property.SetMethod is null or { IsInitOnly: true })
        );

    /// <summary>A call can write a variable only through a function that has captured it, or if it stands for another place.</summary>
    private static bool MayBeWritten(Fault fault, ISymbol variable, SyntaxNode between) =>
        variable is ILocalSymbol { IsRef: true } or IParameterSymbol { RefKind: RefKind.Ref or RefKind.Out }
        || Substitution
            .UsesOf(fault, variable)
            .Select(OutermostMemberOf)
            .Where(Assignments.MayBeWritten)
            .Any(write => between.Contains(write) || Bodies.Around(write) != Bodies.Around(between));

    /// <summary>The <c>position.Offset</c> around <c>position</c>.</summary>
    private static ExpressionSyntax OutermostMemberOf(ExpressionSyntax use) =>
        use.Parent is MemberAccessExpressionSyntax access ? OutermostMemberOf(access) : use;
}
