using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Tool.Measuring.Source;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Finds the numbers that a trace gets already: those that the arguments of its gauges and additions read.</summary>
internal sealed class TraceInputs(FlowGraph graph)
{
    private HashSet<ISymbol> Numbers =>
        field ??= new(
            Graphs.Closure(Arguments().SelectMany(NumbersIn), number =>
                ImplementationsOf(number).Concat(DefinitionsOf(number).SelectMany(NumbersIn))
            ),
            SymbolEqualityComparer.Default
        );

    public bool Has(ISymbol counter) => Numbers.Contains(counter);

    private IEnumerable<SyntaxNode> Arguments() =>
        from project in graph.Projects.Projects
        from method in TraceMembers.TypeIn(project.Compilation)?.GetMembers().OfType<IMethodSymbol>() ?? []
        where TraceMembers.IsGauge(method) || method.Name == nameof(MemoryTrace.Add)
        from call in graph.CallsOf(method)
        where !call.Caller.Project.IsTest
        select (call.Syntax as InvocationExpressionSyntax)?.ArgumentList ?? call.Syntax;

    /// <summary>The variables, properties and methods in some code that give a number.</summary>
    private IEnumerable<ISymbol> NumbersIn(SyntaxNode code)
    {
        if (
            graph.Projects.Projects.FirstOrDefault(one => one.Compilation.ContainsSyntaxTree(code.SyntaxTree))
            is not { } project
        )
            return [];
        var model = graph.ModelOf(project, code.SyntaxTree);
        return from name in code.DescendantNodesAndSelf().OfType<SimpleNameSyntax>()
            let symbol = model.GetSymbolInfo(name).Symbol
            where NumericTypes.IsNumeric(TypeOf(symbol))
            select PlaceSymbols.AsWritten(symbol);
    }

    private static ITypeSymbol? TypeOf(ISymbol? symbol) =>
        symbol switch
        {
            IFieldSymbol field => field.Type,
            IPropertySymbol property => property.Type,
            IMethodSymbol method => method.ReturnType,
            ILocalSymbol local => local.Type,
            _ => null,
        };

    private static IEnumerable<SyntaxNode> DefinitionsOf(ISymbol number) =>
        number.DeclaringSyntaxReferences.Select(reference => reference.GetSyntax());

    private IEnumerable<ISymbol> ImplementationsOf(ISymbol number) =>
        (number as IMethodSymbol ?? (number as IPropertySymbol)?.GetMethod) is { } method
            ? graph
                .Dispatch.ImplementationsOf(method, method.ContainingType)
                .Select(one => (one.AssociatedSymbol ?? one).OriginalDefinition)
            : [];
}
