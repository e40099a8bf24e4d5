using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Contracts;

/// <summary>Finds the numbers that gauges return: <c>trace.Gauge(this, self => self._bytes)</c> shows <c>_bytes</c> to the trace.</summary>
internal static class GaugedNumbers
{
    /// <summary>Those of all gauges in a project.</summary>
    public static HashSet<ISymbol> In(Compilation project, Func<SyntaxTree, SemanticModel> modelOf)
    {
        var numbers =
            from file in TraceMembers.TypeIn(project) is null ? [] : project.SyntaxTrees
            from name in FileWords.Of(file)[TraceMembers.Gauge]
            let call = name.Parent!.FirstAncestorOrSelf<InvocationExpressionSyntax>()
            from number in call is null ? [] : ReturnedBy(modelOf(file).GetOperation(call), BodyOf)
            select number;
        return new(numbers, SymbolEqualityComparer.Default);

        IOperation? BodyOf(IMethodSymbol method) =>
            method.DeclaringSyntaxReferences is [var code] && project.ContainsSyntaxTree(code.SyntaxTree)
                ? modelOf(code.SyntaxTree).GetOperation(code.GetSyntax())
                : null;
    }

    /// <summary>The fields and automatic properties whose whole value is in the result of a gauge. None for any other call.</summary>
    public static IEnumerable<ISymbol> ReturnedBy(IOperation? call, Func<IMethodSymbol, IOperation?> bodyOf)
    {
        if (
            call is not IInvocationOperation { Arguments: [_, var reader] } gauge
            || !TraceMembers.IsGauge(gauge.TargetMethod)
        )
            return [];
        return from part in Graphs.Closure([reader.Value], PartsOf).OfType<IMemberReferenceOperation>()
            where NumericTypes.IsNumeric(part.Type) && part.Member.IsInSource()
            where
                part.Member is IFieldSymbol { IsConst: false }
                || (part.Member is IPropertySymbol stored && stored.IsAutomatic())
            select part.Member.OriginalDefinition;

        IEnumerable<IOperation> PartsOf(IOperation value) =>
            value switch
            {
                IDelegateCreationOperation
                or IConversionOperation
                or IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } => value.ChildOperations,
                IAnonymousFunctionOperation => ResultsOf(value),

                // Interlocked.Read(ref _bytes), Volatile.Read(ref _bytes)
                IInvocationOperation { Arguments: [{ Parameter.RefKind: not RefKind.None } place] } => [place.Value],
                IInvocationOperation { TargetMethod: var helper } => ResultsOf(bodyOf(helper.OriginalDefinition)),
                IMethodReferenceOperation { Method: var helper } => ResultsOf(bodyOf(helper.OriginalDefinition)),
                IPropertyReferenceOperation { Property.GetMethod: { } getter } => ResultsOf(
                    bodyOf(getter.OriginalDefinition)
                ),
                _ => [],
            };
    }

    private static IEnumerable<IOperation> ResultsOf(IOperation? body) =>
        body.Descendants().OfType<IReturnOperation>().Select(exit => exit.ReturnedValue).OfType<IOperation>();
}
