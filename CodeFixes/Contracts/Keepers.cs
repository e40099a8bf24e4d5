using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Contracts;

/// <summary>Fields and properties that a copy is stored in, itself or inside of a collection, and that do not own it yet.</summary>
internal sealed class Keepers
{
    public const string Key = "MemTrace.Own";

    private readonly Fault _fault;
    private readonly ISymbol[] _symbols;
    private readonly SyntaxNode[] _declarations;

    private Keepers(Fault fault, ISymbol[] symbols)
    {
        _fault = fault;
        _symbols = symbols;
        Title = MarkEdits.Title(MemoryAttributeKind.Owns, symbols);
        Exist = symbols.Length != 0;
        _declarations =
        [
            .. symbols.SelectMany(static symbol => symbol.DeclaringSyntaxReferences)
                .Where(reference => reference.SyntaxTree == fault.Source.Root.SyntaxTree)
                .Select(reference => reference.GetSyntax(fault.CancellationToken).FirstAncestorOrSelf<MemberDeclarationSyntax>())
                .OfType<SyntaxNode>()
                .Distinct(),
        ];
    }

    public string Title { get; }

    /// <summary>The copy is kept beyond the end of the member: what releases it there would release it too early.</summary>
    public bool Exist { get; }

    /// <summary>Whether another member uses the field and may report what it holds: itself, by a helper, or through a new owner.</summary>
    public bool MayBeReported => OtherUsers.SelectMany(static member => member.DescendantNodes().OfType<InvocationExpressionSyntax>()).Any(call =>
        _fault.Source.Model.GetSymbolInfo(call, _fault.CancellationToken).Symbol is IMethodSymbol method && _fault.Source.Contracts.For(method.ReducedFrom ?? method) is var contract
        && (contract.Reports || method.DeclaredAccessibility == Accessibility.Private || method.Parameters.Any(parameter => contract.Parameter(parameter.Ordinal).Owns is not null)));

    /// <summary>The members that name the field, other than the one that stores the copy.</summary>
    public IEnumerable<SyntaxNode> OtherUsers => _declarations
        .SelectMany(static declaration => declaration.Parent!.DescendantNodes().OfType<IdentifierNameSyntax>())
        .Where(name => _symbols.Any(symbol => symbol.Name == name.Identifier.ValueText))
        .Select(Bodies.Member)
        .Where(member => member != Bodies.Member(_fault.Acquisition))
        .Distinct();

    public static Keepers Of(Fault fault)
    {
        var symbols = Bodies.Member(fault.Acquisition).DescendantNodesAndSelf()
            .Select(node => StoreAt(fault, node))
            .Where(symbol => symbol is IFieldSymbol or IPropertySymbol && fault.Source.Contracts.For(symbol).Owns is null)
            .Distinct<ISymbol?>(SymbolEqualityComparer.Default);
        return new Keepers(fault, [.. symbols!]);
    }

    /// <summary>Marks them all, besides another edit; nothing where there is none in this file.</summary>
    /// <param name="portion">What is left to report of a copy as it is stored.</param>
    /// <param name="besides">The other edit.</param>
    public IEnumerable<SourceEdit> Marked(MemoryPortion portion, SourceEdit? besides = null)
    {
        if (_declarations.Length == 0)
            yield break;
        var mark = MarkEdits.Text(MemoryAttributeKind.Owns, portion);
        yield return _declarations.Aggregate(besides ?? new SourceEdit(_fault.Source), (edit, declaration) => edit.Add(declaration, mark));
    }

    /// <summary>What a node stores the copy in.</summary>
    private static ISymbol? StoreAt(Fault fault, SyntaxNode node)
    {
        var target = node switch
        {
            AssignmentExpressionSyntax assignment when IsCopy(fault, assignment.Right) => assignment.Left is ElementAccessExpressionSyntax slot ? slot.Expression : assignment.Left,
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: var collection } } call
                when call.ArgumentList.Arguments.Any(argument => IsCopy(fault, argument.Expression)) && HoldsCopies(fault, collection) => collection,
            _ => null,
        };
        if (target is not null)
            return fault.Source.Model.GetSymbolInfo(target, fault.CancellationToken).Symbol;
        return node is VariableDeclaratorSyntax { Parent.Parent: FieldDeclarationSyntax, Initializer.Value: { } value } && IsCopy(fault, value)
            ? fault.Source.Model.GetDeclaredSymbol(node, fault.CancellationToken)
            : null;
    }

    private static bool HoldsCopies(Fault fault, ExpressionSyntax value) =>
        fault.Source.Shapes.Of(fault.Source.Model.GetTypeInfo(value, fault.CancellationToken).Type).Kind == ShapeKind.Collection;

    private static bool IsCopy(Fault fault, ExpressionSyntax value) =>
        fault.Acquisition is ExpressionSyntax acquisition && acquisition.Span.Length != 0 && value.Span.Contains(acquisition.Span)
            ? ValueOf.Outermost(acquisition, fault.Source.Model, fault.Source.Contracts, fault.CancellationToken) == value
            : value is IdentifierNameSyntax name && name.Identifier.ValueText == fault.Local;
}
