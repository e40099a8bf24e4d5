using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Finds the numbers that a trace gets already: those that the arguments of its gauges and additions read.</summary>
internal sealed class TraceInputs(FlowGraph graph)
{
    private HashSet<ISymbol> Numbers => field ??= NumbersBehind(Calls().Select(ArgumentsOf));

    /// <summary>A gauge that is given a delegate may get any function that the program passes on.</summary>
    private HashSet<ISymbol> PossibleNumbers =>
        field ??= NumbersBehind(Calls().Any(IsGaugeOfDelegate) ? PassedFunctions() : []);

    public bool Has(ISymbol counter) => Numbers.Contains(counter);

    /// <summary>Whether a function reads the counter, and may reach a gauge through a helper or a variable.</summary>
    public bool MayHave(ISymbol counter) => PossibleNumbers.Contains(counter);

    private HashSet<ISymbol> NumbersBehind(IEnumerable<SyntaxNode> code) =>
        new(
            Graphs.Closure(code.SelectMany(NumbersIn), number =>
                ImplementationsOf(number).Concat(DefinitionsOf(number).SelectMany(NumbersIn))
            ),
            SymbolEqualityComparer.Default
        );

    private IEnumerable<FlowCall> Calls() =>
        from project in graph.Projects.Projects
        from method in TraceMembers.TypeIn(project.Compilation)?.GetMembers().OfType<IMethodSymbol>() ?? []
        where TraceMembers.IsGauge(method) || method.Name == TraceMembers.Add
        from call in graph.CallsOf(method)
        where !call.Caller.Project.IsTest
        select call;

    private static SyntaxNode ArgumentsOf(FlowCall call) =>
        (call.Syntax as InvocationExpressionSyntax)?.ArgumentList ?? call.Syntax;

    /// <summary>Its function is a variable, or calls one.</summary>
    private bool IsGaugeOfDelegate(FlowCall call)
    {
        var model = graph.ModelOf(call.Caller.Project, call.Syntax.SyntaxTree);
        return TraceMembers.IsGauge(call.Method)
            && ArgumentsOf(call)
                .DescendantNodes()
                .OfType<ExpressionSyntax>()
                .Any(code => model.GetTypeInfo(code).Type is { TypeKind: TypeKind.Delegate });
    }

    /// <summary>The lambdas and methods that become delegates with a number as their result. A query or a metric of .NET passes none to a gauge.</summary>
    private IEnumerable<SyntaxNode> PassedFunctions() =>
        from project in graph.Projects.Projects
        where !project.IsTest
        from file in project.Compilation.SyntaxTrees
        let model = graph.ModelOf(project, file)
        from code in file.GetRoot().DescendantNodes().OfType<ExpressionSyntax>()
        where code is AnonymousFunctionExpressionSyntax || MayBeMethodGroup(code)
        where
            model.GetTypeInfo(code)
                is { Type: null, ConvertedType: INamedTypeSymbol { DelegateInvokeMethod.ReturnType: var result } }
            && NumericTypes.IsNumeric(result)
        where !IsArgumentOfLibraryQuery(code, model)
        select code;

    private static bool MayBeMethodGroup(ExpressionSyntax code) =>
        code is SimpleNameSyntax or MemberAccessExpressionSyntax
        && code.Parent is not (InvocationExpressionSyntax or MemberAccessExpressionSyntax);

    /// <summary>A collection of .NET keeps the function for later, so its parameter has the type of an element.</summary>
    private static bool IsArgumentOfLibraryQuery(ExpressionSyntax function, SemanticModel model) =>
        model.GetOperation(function.Parent!)
            is IArgumentOperation
            {
                Parent: IInvocationOperation call,
                Parameter.OriginalDefinition.Type.TypeKind: TypeKind.Delegate
            }
        && call.TargetMethod.IsLibrary();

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
            select AccessSlot.AsWritten(symbol);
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
