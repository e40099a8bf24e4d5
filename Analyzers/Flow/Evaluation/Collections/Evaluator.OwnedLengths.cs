using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// How many slots an owned array has, where its type makes it in one way only, <c>new Batch?[Slots]</c>: a loop up to that number comes to all of them, and so does code that names each.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, object?> _ownedLengths = new(SymbolEqualityComparer.Default);

    /// <remarks>Of a ring, or of an array whose filled slots are counted, other numbers tell what is in it.</remarks>
    private Value? OwnedLengthOf(Value? instance, ISymbol array, ITypeSymbol type, IOperation at)
    {
        if (TypeShapes.InlineArray(type) is { } slots)
            return new ConstantValue(slots.Length);
        var fields = Contracts.FillFields;
        if (type is not IArrayTypeSymbol { Rank: var rank } || array is not (IFieldSymbol or IPropertySymbol) || fields.CounterOf(array) is not null || fields.RingCounterOf(array) is not null || fields.RingEndsOf(array) is not null)
            return null;
        if (!_ownedLengths.TryGetValue(array, out var length))
            _ownedLengths.Add(array, length = DeclaredLengthOf(array));
        return rank == 1 || length is object[] ? Now(length) : null;

        Value? Now(object? number) => number switch
        {
            IParameterSymbol parameter => Value.This.Equals(instance) ? Read(Variable.Of(parameter), parameter.Type, at) : null,
            ISymbol member => S.Get(Variable.Of(instance, member)) ?? AsFound(instance, member),
            object[] lengths => lengths.Select(Now).OfType<Value>().ToImmutableArray() is var sides && sides.Length == lengths.Length ? new TermValue(TermKind.Multiply, rank > 1 ? Lengths : null, sides) : null,
            _ => number as Value,
        };
    }

    /// <returns>A constant, or the member or parameter that says it, of a grid those for its sides; null where the array may have another length.</returns>
    private object? DeclaredLengthOf(ISymbol array)
    {
        if (array is not (IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null }) && array.DeclaredAccessibility != Accessibility.Private)
            return null;
        object? length = null;
        foreach (var write in Writes.Of(array.ContainingType, array.Name, Context.CancellationToken))
        {
            if (write.Value is LiteralExpressionSyntax)
                continue;
            if (write.Value is null || LengthMadeBy(write.Value) is not { } made || (length is not null && !IsSame(length, made)))
                return null;
            length = made;
        }

        return length;

        static bool IsSame(object one, object other) => one switch
        {
            ISymbol symbol => SymbolEqualityComparer.Default.Equals(symbol, other as ISymbol),
            object[] sides => other is object[] others && sides.Length == others.Length && sides.Zip(others, IsSame).All(isSame => isSame),
            _ => one.Equals(other),
        };
    }

    private object? LengthMadeBy(ExpressionSyntax creation) => creation switch
    {
        ArrayCreationExpressionSyntax { Initializer: null, Type.RankSpecifiers: [{ Sizes: [var size] }, ..] } => FixedNumber(size),
        ArrayCreationExpressionSyntax { Initializer: null, Type.RankSpecifiers: [{ Sizes: var sizes }, ..] } => FixedNumbers(sizes),
        ArrayCreationExpressionSyntax { Initializer.Expressions.Count: var count } => new ConstantValue((long)count),
        ImplicitArrayCreationExpressionSyntax { Initializer.Expressions.Count: var count } => new ConstantValue((long)count),
        InitializerExpressionSyntax { Expressions.Count: var count } => new ConstantValue((long)count),
        CollectionExpressionSyntax { Elements: var elements } when elements.All(element => element is ExpressionElementSyntax) => new ConstantValue((long)elements.Count),
        _ => null,
    };

    /// <summary>A number that stays as it is for the object's life: a constant, a readonly member, or a parameter of the constructor that is kept.</summary>
    private object? FixedNumber(ExpressionSyntax size)
    {
        var model = Context.Graphs.ModelOf(size.SyntaxTree);
        if (model.GetConstantValue(size, Context.CancellationToken) is { HasValue: true } constant)
            return Constant(constant.Value);
        if (size is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.MultiplyExpression } area)
            return FixedNumbers(new[] { area.Left, area.Right });
        return model.GetSymbolInfo(size, Context.CancellationToken).Symbol switch
        {
            IFieldSymbol { IsReadOnly: true } field => field,
            IPropertySymbol { SetMethod: null, BackingField: not null } property => property,
            IParameterSymbol { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } constructor } parameter => KeptIn(constructor, parameter) ?? (IsOfPrimaryConstructor(parameter) ? parameter : null),
            _ => null,
        };
    }

    private object? FixedNumbers(IEnumerable<ExpressionSyntax> sizes) => sizes.Select(FixedNumber).ToArray() is var sides && sides.All(side => side is not null and not object[]) ? sides : null;

    private bool IsOfPrimaryConstructor(IParameterSymbol parameter) =>
        parameter.DeclaringSyntaxReferences.Any(reference => reference.GetSyntax(Context.CancellationToken).Parent?.Parent is TypeDeclarationSyntax) &&
        !Writes.Of(parameter.ContainingType, parameter.Name, Context.CancellationToken).Any(write => write.Kind != WriteKind.Declared);

    /// <summary><c>_size = size;</c></summary>
    private ISymbol? KeptIn(IMethodSymbol constructor, IParameterSymbol parameter) =>
        constructor.ContainingType.GetMembers().FirstOrDefault(member => member is IFieldSymbol { IsReadOnly: true, IsStatic: false, IsImplicitlyDeclared: false } or IPropertySymbol { SetMethod: null, IsStatic: false } &&
            Writes.Of(constructor.ContainingType, member.Name, Context.CancellationToken).ToArray() is { Length: > 0 } writes && writes.All(write => write.Value is IdentifierNameSyntax value && value.Identifier.ValueText == parameter.Name));

    /// <summary>The owned array whose slots a method takes by the index that it is passed, or an indexer: <c>for (var i = 0; i &lt; Slots; i++) Flush(i);</c>, <c>this[i] = null;</c></summary>
    private Value? IndexedByCallee(Variable index, IOperation at)
    {
        if (index.Owner is not ILocalSymbol { Name: var name } || at.Syntax.Parent is not { } loop)
            return null;
        var model = Context.Graphs.ModelOf(loop.SyntaxTree);
        foreach (var slot in loop.DescendantNodes().OfType<ElementAccessExpressionSyntax>())
        {
            if (slot is { Expression: ThisExpressionSyntax, ArgumentList.Arguments: [{ Expression: IdentifierNameSyntax passed }] } && passed.Identifier.ValueText == name &&
                model.GetSymbolInfo(slot, Context.CancellationToken).Symbol is IPropertySymbol { SetMethod: { } setter, Parameters: [var key] } && IsOwnSetter(setter) && SlotTakenBy(setter, key.Name) is { } array)
            {
                return Evaluate(array);
            }
        }

        foreach (var call in loop.DescendantNodes().OfType<InvocationExpressionSyntax>())
        {
            var ordinal = call.ArgumentList.Arguments.IndexOf(argument => argument.Expression is IdentifierNameSyntax passed && passed.Identifier.ValueText == name);
            if (ordinal >= 0 && MemberNames.WrittenIn(call.Expression) is not null && model.GetSymbolInfo(call, Context.CancellationToken).Symbol is IMethodSymbol { IsStatic: false } method && (IsPrivate(method) || IsInlined(method)) &&
                ordinal < method.Parameters.Length && SlotTakenBy(method, method.Parameters[ordinal].Name) is { } array)
            {
                return Evaluate(array);
            }
        }

        return null;
    }

    private IMemberReferenceOperation? SlotTakenBy(IMethodSymbol method, string index) =>
        method.DeclaringSyntaxReferences.Select(reference => reference.GetSyntax(Context.CancellationToken)).SelectMany(body => body.DescendantNodes()).OfType<ElementAccessExpressionSyntax>()
            .Where(slot => slot.ArgumentList.Arguments is [{ Expression: IdentifierNameSyntax place }] && place.Identifier.ValueText == index)
            .Select(slot => Context.Graphs.ModelOf(slot.SyntaxTree).GetOperation(slot.Expression, Context.CancellationToken)?.Stored).OfType<IMemberReferenceOperation>()
            .FirstOrDefault(field => field.Instance is IInstanceReferenceOperation && Contracts.For(field.Member).Owns is not null);
}
