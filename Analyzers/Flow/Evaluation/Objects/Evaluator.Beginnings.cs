using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the fields of a new object of a private type hold before its constructor runs.</summary>
internal sealed partial class Evaluator
{
    /// <returns>The object, which may have another identity where its place makes one after the other.</returns>
    private Value Begin(INamedTypeSymbol type, Value instance, IOperation at, bool isDefault = false, string part = "")
    {
        var mark = _held;
        var made = Hold(instance);
        foreach (var field in FieldsOf(type))
        {
            if (Contracts.For(Storing(field)) == MemberContract.None && ((isDefault ? PlainDefaultOf(field.Type) : BeginningOf(field)) ?? NestedDefaultOf(field, at, part) ?? (isDefault ? null : EmptyCollectionOf(field, at, part))) is { } value)
                S.Set(Variable.Of(S.Get(made) ?? instance, Storing(field)), value);
        }

        var begun = S.Get(made) ?? instance;
        Drop(mark);
        return begun;
    }

    /// <summary>A struct that stands in another has nothing in it yet.</summary>
    private Value? NestedDefaultOf(IFieldSymbol field, IOperation at, string part) =>
        IsLookedInto(field.Type) && !HasInitializer(Storing(field)) ? DefaultOf(field.Type, at, $"{part}.{field.Name}") : null;

    /// <summary><c>List&lt;Page> Pages = new();</c> Of what has copies only in its members, by a wider type or as numbers of bytes, no shape tells that the collection matters.</summary>
    private Value? EmptyCollectionOf(IFieldSymbol field, IOperation at, string part) =>
        field.Type is INamedTypeSymbol { TypeArguments: [.., var element] } type && IsSystem(type) && TypeShapes.SequenceElement(type) is not null &&
        (element is { TypeKind: TypeKind.Interface or TypeKind.TypeParameter } or { SpecialType: SpecialType.System_Object or SpecialType.System_Int64 } || (element.IsReferenceType && IsPrivate(element))) && !Context.Shapes.Of(type).HasCopies &&
        InitializerOf(Storing(field), Context.CancellationToken) is BaseObjectCreationExpressionSyntax { ArgumentList: null or { Arguments.Count: 0 }, Initializer: null } or CollectionExpressionSyntax { Elements.Count: 0 }
            ? MakeContainer(at.Syntax, ImmutableArray<Value>.Empty, part: $"{part}.{field.Name}")
            : null;

    /// <summary>What the declaration of a field or property says that it begins with.</summary>
    public static ExpressionSyntax? InitializerOf(ISymbol member, System.Threading.CancellationToken cancellationToken) => SyntaxOf(member, cancellationToken) switch
    {
        VariableDeclaratorSyntax variable => variable.Initializer?.Value,
        PropertyDeclarationSyntax property => property.Initializer?.Value,
        _ => null,
    };

    /// <summary>The declaration takes a copy, which is there before a constructor runs: <c>Batch _page = cache.Take();</c></summary>
    private bool BeginsWithCopy(ISymbol member) =>
        Frame.Root.Method is not null && InitializerOf(member, Context.CancellationToken) is { } first && Contracts.MayAcquire(first) && Context.Graphs.ModelOf(first.SyntaxTree) is var model &&
        first.DescendantNodesAndSelf(node => node is not AnonymousFunctionExpressionSyntax).OfType<ExpressionSyntax>().Any(part => Contracts.For(model.GetSymbolInfo(part, Context.CancellationToken).Symbol).Tracks is not null);

    /// <summary>A constant that the declaration says, or the type's default; null where something is computed.</summary>
    private Value? BeginningOf(IFieldSymbol field)
    {
        var initializer = InitializerOf(Storing(field), Context.CancellationToken);
        if (initializer is PostfixUnaryExpressionSyntax)
            return null;
        if (initializer is not null)
            return Context.Graphs.ModelOf(initializer.SyntaxTree).GetConstantValue(initializer, Context.CancellationToken) is { HasValue: true } constant ? Constant(constant.Value) : null;
        return PlainDefaultOf(field.Type);
    }

    /// <summary>What <c>default</c> is; a struct whose fields can be changed one by one, or that nobody else knows, is looked into.</summary>
    private Value DefaultOf(ITypeSymbol type, IOperation at, string part = "")
    {
        if (PlainDefaultOf(type) is { } plain)
            return plain;
        if (TypeShapes.TaskResult(type) is { } result)
            return new TermValue(TermKind.Task, System.Threading.Tasks.TaskStatus.RanToCompletion, DefaultOf(result, at, part));
        var shape = Context.Shapes.Of(type);
        if (shape.Kind == ShapeKind.Tuple)
            return new TermValue(TermKind.Tuple, shape.Parts.Select(p => p.Name).ToArray(), shape.Parts.Select(p => DefaultOf(p.Shape.Type, at, $"{part}.{p.Name}")).ToImmutableArray());
        if (EmptyInlineArray(type, at) is { } slots)
            return slots;
        if (type is INamedTypeSymbol { IsRecord: true } record && IsNamedNumber(record) && FieldsOf(record).Select(field => Storing(field).Name).ToArray() is var numbers && record.InstanceConstructors.Any(made => made.Parameters.Select(part => part.Name).SequenceEqual(numbers)))
            return new TermValue(TermKind.Tuple, numbers, [.. numbers.Select(_ => (Value)Value.Zero)]);
        if (!IsLookedInto(type))
            return type is INamedTypeSymbol { IsReadOnly: true } && !shape.HasCopies ? new TermValue(TermKind.Default, type) : Unknown(at, part);
        return Begin((INamedTypeSymbol)type, MakeInstance(at, type, part), at, isDefault: true, part);
    }

    /// <summary><c>Guid.Empty</c>, <c>CancellationToken.None</c>, <c>TimeSpan.Zero</c>: the default of their type by a name of its own.</summary>
    private static bool IsNamedDefault(ISymbol member, ITypeSymbol type) =>
        member is { IsStatic: true, Name: "Empty" or "None" or "Zero", ContainingType: { IsReadOnly: true, IsGenericType: false } owner } && IsSystem(owner) && SymbolEqualityComparer.Default.Equals(owner, type);

    private static bool IsLookedInto(ITypeSymbol type) =>
        type is INamedTypeSymbol { TypeKind: TypeKind.Struct, IsRecord: false, DeclaringSyntaxReferences.IsEmpty: false } structure && TypeShapes.InlineArray(type) is null && (!structure.IsReadOnly || IsPrivate(type));

    private Value? PlainDefaultOf(ITypeSymbol type) =>
        type.IsReferenceType || type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T || IsOnlyCopy(type) ? Value.Null
        : type.SpecialType == SpecialType.System_Boolean ? Value.False
        : IsNumeric(type) || type.TypeKind == TypeKind.Enum ? Value.Zero
        : null;

    /// <summary>What a call that is not followed may have set in the object that it was called on is not known.</summary>
    private void ForgetBeginnings(Value receiver)
    {
        foreach (var variable in S.Variables.Where(v => v.Key.Member is IFieldSymbol { IsReadOnly: false } or IPropertySymbol { SetMethod: not null } && receiver.Equals(v.Key.Instance)).ToArray())
        {
            if (variable.Value is ConstantValue)
                S.Remove(variable.Key);
            else if (S.Object<InstanceObject>(variable.Value) is { Type.TypeKind: TypeKind.Struct })
                ForgetBeginnings(variable.Value);
        }
    }
}
