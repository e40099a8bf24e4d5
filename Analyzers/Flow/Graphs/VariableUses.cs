using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Which locals and parameters a body and the functions within it mention, and where they are written. Immutable.</summary>
internal sealed class VariableUses
{
    private readonly ILookup<ISymbol, SyntaxNode> _writes;

    public VariableUses(ControlFlowGraph graph)
    {
        var references = OperationsIn(graph).Where(o => o is ILocalReferenceOperation or IParameterReferenceOperation).ToArray();
        Variables = references.Select(SymbolOf).Distinct<ISymbol>(SymbolEqualityComparer.Default).ToImmutableArray();
        Functions = OperationsIn(graph).Select(FunctionOf).OfType<IMethodSymbol>().Distinct<IMethodSymbol>(SymbolEqualityComparer.Default).ToImmutableArray();
        UsesThis = OperationsIn(graph).Any(IsOfInstance);
        var members = OperationsIn(graph).Where(o => o is IFieldReferenceOperation or IPropertyReferenceOperation { Arguments.IsEmpty: true } && IsWrite(o)).ToArray();
        WrittenMembers = members.Select(SymbolOf).Where(symbol => symbol is not ILocalSymbol).Distinct<ISymbol>(SymbolEqualityComparer.Default).ToImmutableArray();
        _writes = references.Where(IsWrite).Concat(members).ToLookup(SymbolOf, reference => reference.Syntax, SymbolEqualityComparer.Default);
    }

    public ImmutableArray<ISymbol> Variables { get; }

    /// <summary>The fields and properties that are given a value, of whichever object.</summary>
    public ImmutableArray<ISymbol> WrittenMembers { get; }

    /// <summary>The local functions that are called, or made a delegate of.</summary>
    public ImmutableArray<IMethodSymbol> Functions { get; }

    /// <summary>The instance is mentioned, or what its primary constructor was passed.</summary>
    public bool UsesThis { get; }

    public IEnumerable<SyntaxNode> WritesOf(ISymbol variable) => _writes[variable];

    /// <summary>Every operation of the body, and of the lambdas and local functions within it.</summary>
    public static IEnumerable<IOperation> OperationsIn(ControlFlowGraph graph)
    {
        foreach (var operation in graph.Blocks.SelectMany(BodyGraph.OperationsOf).SelectMany(o => o.DescendantsAndSelf()))
        {
            yield return operation;
            if (operation is not IFlowAnonymousFunctionOperation function)
                continue;
            foreach (var inner in OperationsIn(graph.GetAnonymousFunctionControlFlowGraph(function)))
                yield return inner;
        }

        foreach (var inner in graph.LocalFunctions.SelectMany(function => OperationsIn(graph.GetLocalFunctionControlFlowGraph(function))))
            yield return inner;
    }

    /// <summary>What a method group is bound to. A graph leaves that out where the method is an extension, <c>trace.Charge</c>; the body that it was made of has it.</summary>
    public static IOperation? ReceiverOf(IMethodReferenceOperation group, ControlFlowGraph graph) =>
        group.Instance ?? (group.Method.IsExtensionMethod ? (graph.OriginalOperation.SemanticModel?.GetOperation(group.Syntax) as IMethodReferenceOperation)?.Instance : null);

    private static bool IsOfInstance(IOperation operation) =>
        operation is IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance } or IParameterReferenceOperation { Parameter.ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } };

    private static IMethodSymbol? FunctionOf(IOperation operation) => operation switch
    {
        IInvocationOperation { TargetMethod: { MethodKind: MethodKind.LocalFunction } called } => called.OriginalDefinition,
        IMethodReferenceOperation { Method: { MethodKind: MethodKind.LocalFunction } named } => named.OriginalDefinition,
        _ => null,
    };

    private static ISymbol SymbolOf(IOperation reference) => reference switch
    {
        ILocalReferenceOperation local => local.Local,
        IFieldReferenceOperation { Instance: ILocalReferenceOperation { Local: { Type.IsTupleType: true } tuple } } => tuple,
        IMemberReferenceOperation member => member.Member.OriginalDefinition,
        _ => ((IParameterReferenceOperation)reference).Parameter,
    };

    private static bool IsWrite(IOperation reference)
    {
        var part = reference;
        while (part.Parent is ITupleOperation or IDeclarationExpressionOperation)
            part = part.Parent;
        return part.Parent switch
        {
            IAssignmentOperation assignment => assignment.Target == part,
            IIncrementOrDecrementOperation => true,

            // The graph has an assignment to the place that was captured.
            IFlowCaptureOperation => part.Syntax.Parent is AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceAssignmentExpression } assignment && assignment.Left == part.Syntax,
            IArgumentOperation argument => argument.Parameter?.RefKind is RefKind.Ref or RefKind.Out,
            _ => false,
        };
    }
}
