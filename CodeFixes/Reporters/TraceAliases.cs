using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Reporters;

/// <summary>Finds second names of a value, so that one trace with two names does not count as two traces.</summary>
internal static class TraceAliases
{
    /// <summary>The symbols to ignore, because another one of them is the same value.</summary>
    public static IEnumerable<ISymbol> Of(Fault fault, ISymbol[] symbols)
    {
        var stores = (Bodies.Member(fault.Acquisition) as ConstructorDeclarationSyntax)?.Body?.Statements ?? default;
        foreach (var statement in stores.OfType<ExpressionStatementSyntax>())
        {
            // A constructor stores its parameter: _trace = trace;
            if (
                statement.Expression is AssignmentExpressionSyntax store
                && Find(store.Right) is IParameterSymbol
                && Find(store.Left) is { } field
            )
                yield return field;
        }

        foreach (var symbol in symbols.Where(symbol => symbol is IFieldSymbol or IPropertySymbol))
        {
            var declaration = symbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(fault.CancellationToken);
            // A property returns a field: Trace => _trace;
            if (
                declaration is PropertyDeclarationSyntax property
                && Find(property.ExpressionBody?.Expression) is IFieldSymbol
            )
                yield return symbol;

            // A parameter of the primary constructor initializes the member: _trace = trace;
            var initializer = declaration?.ChildNodes().OfType<EqualsValueClauseSyntax>().FirstOrDefault();
            if (
                Find(initializer?.Value) is IParameterSymbol
                {
                    ContainingSymbol.Name: WellKnownMemberNames.InstanceConstructorName
                } parameter
            )
                yield return parameter;
        }

        ISymbol? Find(ExpressionSyntax? value) =>
            value is IdentifierNameSyntax name
                ? Array.Find(symbols, symbol => symbol.Name == name.Identifier.ValueText)
                : null;
    }
}
