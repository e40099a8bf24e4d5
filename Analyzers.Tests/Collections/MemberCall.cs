using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>Writes a call of one member of a collection. Its arguments follow from their types, and not from what the table says.</summary>
/// <param name="Receiver">The field, or a view of it.</param>
/// <param name="Method">The member.</param>
internal sealed record MemberCall(string Receiver, IMethodSymbol Method)
{
    /// <summary>The expression for each number.</summary>
    public string Number { get; init; } = "id";

    /// <summary>The expression for each element.</summary>
    public string Element { get; init; } = "item";

    public CollectionOperation Operation => Method.Operation()!;

    public string Name =>
        $"{Receiver}.{Method.Name}({string.Join(", ", Method.Definition().Parameters.Select(one => one.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat)))})";

    /// <summary>Statements that make the call, and write its results to <c>log</c>.</summary>
    public string Statements()
    {
        string call = Expression();
        string outputs = string.Concat(
            from parameter in Method.Parameters
            where parameter.RefKind == RefKind.Out
            select $" log.Add(Items.Show(out{parameter.Ordinal}));"
        );
        return Method switch
        {
            { ReturnsByRef: true } => $"ref var slot = ref {call}; if (!Unsafe.IsNullRef(ref slot)) slot = {Element};",
            { ReturnsVoid: true } => $"{call};{outputs}",
            { ReturnType.IsRefLikeType: true } => $"_ = {call};",
            { ReturnType: INamedTypeSymbol { Name: nameof(ValueTask), Arity: 0 } } => $"await {call};",
            { ReturnType.Name: nameof(ValueTask) } => $"var result = await {call}; log.Add(Items.Show(result));",
            _ when Operation.Target == ElementTarget.Yielded =>
                $"{(Method.ReturnType.Name == nameof(IAsyncEnumerable<>) ? "await " : "")}foreach (var result in {call}) {{ log.Add(Items.Show(result)); break; }}",
            { ReturnType.Name: nameof(LinkedListNode<>) } => $"{call}?.ToString();",
            _ => $"var result = {call}; log.Add(Items.Show(result));{outputs}",
        };
    }

    private string Expression()
    {
        IMethodSymbol method = Closed(Method);
        List<string> arguments = [.. method.Parameters.Select(ArgumentFor)];
        string target = method.IsStatic ? method.ContainingType.ToDisplayString() : Receiver;
        string typeArguments = method.IsGenericMethod ? $"<{string.Join(", ", method.TypeArguments)}>" : "";
        return (method.AssociatedSymbol, method.MethodKind) switch
        {
            (IPropertySymbol { IsIndexer: true }, MethodKind.PropertySet) =>
                $"{target}[{arguments[0]}] = {arguments[1]}",
            (IPropertySymbol { IsIndexer: true }, _) => $"{target}[{arguments[0]}]",
            ({ } property, MethodKind.PropertySet) => $"{target}.{property.Name} = {arguments[0]}",
            ({ } property, _) => $"{target}.{property.Name}",
            _ when method.IsExtensionMethod => $"{Receiver}.{method.Name}({string.Join(", ", arguments.Skip(1))})",
            _ => $"{target}.{method.Name}{typeArguments}({string.Join(", ", arguments)})",
        };
    }

    /// <summary>A type parameter of the member itself becomes <c>E</c>.</summary>
    private static IMethodSymbol Closed(IMethodSymbol method) =>
        method.TypeArguments is [ITypeParameterSymbol]
            ? method.Construct(
                Graphs
                    .Closure<INamedTypeSymbol>([method.ContainingType], type =>
                        type.ContainingType is { } outer ? [outer] : []
                    )
                    .SelectMany(type => type.TypeArguments)
                    .First(type => type.Name == "E")
            )
            : method;

    private string ArgumentFor(IParameterSymbol parameter) =>
        parameter switch
        {
            { RefKind: RefKind.Out } => $"out var out{parameter.Ordinal}",
            { Ordinal: 0, ContainingSymbol.IsStatic: true, Type: IArrayTypeSymbol } => $"new[] {{ {Receiver} }}",
            { Ordinal: 0, ContainingSymbol: { IsStatic: true, Name: not "CreateSetComparer" } } => Receiver,
            { Name: "millisecondsTimeout" } => "0",
            // A node that enters must be new. Any other must be in the list.
            { Type.Name: nameof(LinkedListNode<>) }
                when Operation.Inserts && parameter.Ordinal == Method.Parameters.Length - 1 =>
                $"new LinkedListNode<E>({Element})",
            _ => ValueOf(parameter.Type),
        };

    private string ValueOf(ITypeSymbol type) =>
        type switch
        {
            { SpecialType: SpecialType.System_Int32 } => Number,
            { SpecialType: SpecialType.System_Boolean } => $"{Number} % 2 == 0",
            { Name: "E" } => Element,
            IArrayTypeSymbol array => ArrayOf(array.ElementType),
            INamedTypeSymbol { IsTupleType: true } tuple =>
                $"({string.Join(", ", tuple.TypeArguments.Select(ValueOf))})",
            INamedTypeSymbol { Name: nameof(KeyValuePair) } pair =>
                $"KeyValuePair.Create({string.Join(", ", pair.TypeArguments.Select(ValueOf))})",
            INamedTypeSymbol { Name: nameof(IEnumerable<>), TypeArguments: [var item] } =>
                $"(IEnumerable<{item}>){ArrayOf(item)}",
            INamedTypeSymbol { Name: nameof(ReadOnlySpan<>), TypeArguments: [var item] } =>
                $"(ReadOnlySpan<{item}>){ArrayOf(item)}",
            INamedTypeSymbol { Name: "ImmutableArray", TypeArguments: [var item] } =>
                $"ImmutableArray.Create<{item}>({ValueOf(item)})",
            INamedTypeSymbol { Name: "Builder" } => $"ImmutableArray.Create<E>({Element}).ToBuilder()",
            { Name: nameof(LinkedListNode<>) } => $"{Receiver}.First!",
            { Name: nameof(IComparer<>) or nameof(IEqualityComparer<>) }
            and INamedTypeSymbol { TypeArguments: [var compared] } => $"new ById<{compared}>()",
            INamedTypeSymbol { DelegateInvokeMethod: { } invoke } => LambdaFor(invoke),
            _ => $"default({type.WithNullableAnnotation(NullableAnnotation.NotAnnotated)})!",
        };

    private string ArrayOf(ITypeSymbol item) => $"new {item}[] {{ {ValueOf(item)}, {ValueOf(item)} }}";

    private string LambdaFor(IMethodSymbol invoke) =>
        (invoke.Parameters is [_] ? "given" : $"({string.Join(", ", invoke.Parameters.Select(_ => "_"))})")
        + " => "
        + (invoke.ReturnsVoid ? "{ }" : ValueOf(invoke.ReturnType));
}
