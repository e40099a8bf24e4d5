using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Rules.Contracts;

/// <summary>The code that gives the members and variables of one type their values. It knows no order and no paths.</summary>
internal sealed class TypeValues(INamedTypeSymbol type, SemanticModel file, CancellationToken cancellation)
{
    private readonly Dictionary<SyntaxTree, SemanticModel> _models = new() { [file.SyntaxTree] = file };

    private ILookup<ISymbol?, IOperation> Stores =>
        field ??= CodeOf(type)
            .SelectMany(code => code.DescendantsAndSelf())
            .SelectMany(StoresBy)
            .ToLookup(store => store.Target, store => store.Value, SymbolEqualityComparer.Default);

    public static ISymbol? SymbolOf(IOperation operation) =>
        operation switch
        {
            IMemberReferenceOperation { Member: IFieldSymbol { AssociatedSymbol: { } property } } =>
                property.OriginalDefinition,
            IInvocationOperation call => call.TargetMethod.Definition(),
            _ => operation.Referenced()?.OriginalDefinition,
        };

    public static IEnumerable<ISymbol> SymbolsIn(IOperation code) =>
        code.DescendantsAndSelf().Select(SymbolOf).OfType<ISymbol>();

    /// <summary>What the type's own code assigns. For a <c>ref</c> or <c>out</c> argument, it is the call.</summary>
    public IEnumerable<IOperation> AssignedTo(ISymbol variable) => Stores[variable];

    /// <summary>The bodies and initializers in a declaration of this project.</summary>
    public IEnumerable<IOperation> CodeOf(ISymbol symbol) =>
        from declaration in symbol.DeclaringSyntaxReferences
        where file.Compilation.ContainsSyntaxTree(declaration.SyntaxTree)
        from node in declaration.GetSyntax(cancellation).DescendantNodes(outer => !IsCode(outer)).Where(IsCode)
        let code = ModelOf(node.SyntaxTree).GetOperation(node, cancellation)
        where code is not null
        select code;

    private static bool IsCode(SyntaxNode node) =>
        node is BlockSyntax or ArrowExpressionClauseSyntax or EqualsValueClauseSyntax;

    private static IEnumerable<(ISymbol? Target, IOperation Value)> StoresBy(IOperation operation) =>
        operation switch
        {
            IAssignmentOperation store => Pair(store.Target, store.Value),
            IFieldInitializerOperation { InitializedFields: [var target] } start => [(target, start.Value)],
            IPropertyInitializerOperation { InitializedProperties: [var target] } start => [(target, start.Value)],
            IArgumentOperation { Parameter.RefKind: RefKind.Ref or RefKind.Out, Parent: { } call } argument => Pair(
                argument.Value,
                call
            ),
            _ => [],
        };

    private static IEnumerable<(ISymbol? Target, IOperation Value)> Pair(IOperation target, IOperation value) =>
        (target, value.WithoutConversions()) switch
        {
            (ITupleOperation left, ITupleOperation right) => left
                .Elements.Zip(right.Elements, Pair)
                .SelectMany(pairs => pairs),
            (ITupleOperation left, _) => left.Elements.SelectMany(part => Pair(part, value)),
            _ => [(SymbolOf(target), value)],
        };

    private SemanticModel ModelOf(SyntaxTree tree) =>
        _models.TryGetValue(tree, out var model) ? model : _models[tree] = file.Compilation.GetSemanticModel(tree);
}
