using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Collections;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Watching;

/// <summary>The objects that a field gets while its owner is constructed. <c>Watch(collection)</c> can take their place if nothing replaces them.</summary>
internal sealed class FieldValues
{
    private readonly AnalyzedDocument _source;
    private readonly List<ExpressionSyntax> _uses;
    private readonly bool _isPermanent;

    public FieldValues(AnalyzedDocument source, ISymbol field, SyntaxNode declaration)
    {
        _source = source;
        var names = Declarations
            .Of(field.ContainingType)
            .SelectMany(part => part.DescendantNodes().OfType<IdentifierNameSyntax>())
            .Where(name => name.Identifier.ValueText == field.Name);
        _uses =
        [
            .. from name in names
            where ModelOf(name) is null || SymbolFacts.Same(SymbolOf(name), field)
            select name.Parent is MemberAccessExpressionSyntax access && access.Name == name
                ? access
                : (ExpressionSyntax)name,
        ];
        var assigned = _uses.Where(Assignments.MayBeWritten).Select(ValueInConstructor).ToList();
        All =
        [
            .. declaration.ChildNodes().OfType<EqualsValueClauseSyntax>().Select(first => first.Value),
            .. assigned.OfType<ExpressionSyntax>(),
        ];

        var slot = AccessSlot.Of(field);
        _isPermanent =
            (slot.IsReadOnly || field.DeclaredAccessibility == Accessibility.Private)
            && slot.Type!.IsReferenceType
            && !assigned.Contains(null)
            && StoreValues.LibraryAttributeOf(field) is null;
    }

    /// <summary>The initializer, and what the constructors assign.</summary>
    public List<ExpressionSyntax> All { get; }

    public bool IsOnlyInitialized => _isPermanent && All is [{ Parent: EqualsValueClauseSyntax }];

    /// <summary>The class fills a collection that its creator has too. That collection may outlive the object, and so must its watch.</summary>
    public bool IsSharedCollection => _isPermanent && All.Exists(ComesFromParameter) && _uses.Exists(IsFilled);

    /// <summary><c>Watch</c> throws for null.</summary>
    public bool AreNeverNull => All.TrueForAll(IsNeverNull);

    private ExpressionSyntax? ValueInConstructor(ExpressionSyntax write) =>
        write.Parent
            is AssignmentExpressionSyntax
            {
                OperatorToken.Text: "=",
                Parent: not InitializerExpressionSyntax
            } assignment
        && Editing.Bodies.Around(write) is ConstructorDeclarationSyntax
        && ModelOf(write) is not null
            ? assignment.Right
            : null;

    private bool ComesFromParameter(ExpressionSyntax value) =>
        value switch
        {
            BinaryExpressionSyntax { OperatorToken.Text: "??" } fallback => ComesFromParameter(fallback.Left),
            MemberAccessExpressionSyntax member => ComesFromParameter(member.Expression),
            ElementAccessExpressionSyntax element => ComesFromParameter(element.Expression),
            _ => SymbolOf(value) is IParameterSymbol,
        };

    /// <summary><c>_outbox.Enqueue(page)</c>, <c>_outbox.Writer.TryWrite(page)</c>, <c>_lanes[key].Add(page)</c>, <c>_pages[key] = page</c></summary>
    private bool IsFilled(ExpressionSyntax use) =>
        use.Parent is (MemberAccessExpressionSyntax or ElementAccessExpressionSyntax) and ExpressionSyntax outer
        && (
            (SymbolOf(outer) is { } member && StoreUses.OperationAt(outer, member)?.Inserts == true) || IsFilled(outer)
        );

    private bool IsNeverNull(ExpressionSyntax value) =>
        value switch
        {
            BaseObjectCreationExpressionSyntax or ArrayCreationExpressionSyntax or CollectionExpressionSyntax => true,
            BinaryExpressionSyntax { OperatorToken.Text: "??" } fallback => fallback.Right is ThrowExpressionSyntax
                || IsNeverNull(fallback.Right),
            InvocationExpressionSyntax or IdentifierNameSyntax or MemberAccessExpressionSyntax => ModelOf(value)
                ?.GetTypeInfo(value)
                .Nullability.FlowState == NullableFlowState.NotNull,
            _ => false,
        };

    private SemanticModel? ModelOf(SyntaxNode code) => _source.Beside(code.SyntaxTree)?.Model;

    private ISymbol? SymbolOf(ExpressionSyntax code) => ModelOf(code)?.GetSymbolInfo(code).Symbol;
}
