using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Tests;

/// <summary>Finds the uses of members with a written <c>[TracksMemory]</c>. It shares no code with the analyzer.</summary>
internal static class TrackedUses
{
    public static IEnumerable<SyntaxNode> In(SemanticModel model) =>
        model
            .SyntaxTree.GetRoot()
            .DescendantNodesAndSelf(node => node is not (StatementSyntax or ExpressionSyntax))
            .Select(node => model.GetOperation(node))
            .OfType<IOperation>()
            .Where(operation => operation.Parent is null)
            .SelectMany(body => body.DescendantsAndSelf())
            .Where(operation => IsTracked(operation) && !IsNeverRun(operation))
            .Select(operation => WholeExpression(operation).Syntax)
            .Distinct();

    /// <summary>The syntax of the call in <c>cache?.Take()</c> lacks its receiver.</summary>
    private static IOperation WholeExpression(IOperation use) =>
        use.Parent is IConditionalAccessOperation access && access.WhenNotNull == use ? access : use;

    private static bool IsTracked(IOperation operation) =>
        operation switch
        {
            IInvocationOperation call => ReturnsCopy(call.TargetMethod),
            IObjectCreationOperation creation => HasAttribute(creation.Constructor),
            IPropertyReferenceOperation read => HasAttribute(read.Property) && !IsAssigned(read),
            IConversionOperation conversion => HasAttribute(conversion.OperatorMethod),
            IBinaryOperation binary => HasAttribute(binary.OperatorMethod),
            IArgumentOperation { Parameter.RefKind: RefKind.Out } argument => HasAttribute(argument.Parameter),
            _ => false,
        };

    private static bool ReturnsCopy(IMethodSymbol method) =>
        HasAttribute(method) || (method.MethodKind == MethodKind.DelegateInvoke && HasAttribute(method.ContainingType));

    private static bool HasAttribute(ISymbol? symbol) =>
        symbol is not null
        && symbol.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == nameof(TracksMemoryAttribute));

    private static bool IsAssigned(IOperation property) =>
        property.Parent is ISimpleAssignmentOperation assignment && assignment.Target == property;

    /// <summary>The test programs define no symbol, so a call of a <c>[Conditional]</c> method is compiled out with its arguments.</summary>
    private static bool IsNeverRun(IOperation? operation) =>
        operation switch
        {
            null => false,
            INameOfOperation => true,
            IInvocationOperation { TargetMethod.IsConditional: true } => true,
            _ => IsNeverRun(operation.Parent),
        };
}
