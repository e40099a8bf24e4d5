using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Flow;

/// <summary>Calls that the compiler leaves out, such as <c>Debug.Assert(…)</c> in a release build.</summary>
internal static class CompiledOut
{
    /// <summary>Those whose arguments have branches, <c>Debug.Assert(done || lease.IsEmpty)</c>: the graph computes these before the call, and they are left out with it.</summary>
    public static TextSpan[] WithBranchesIn(ControlFlowGraph graph) =>
    [
        .. from statement in graph.Blocks.SelectMany(block => block.Operations).OfType<IExpressionStatementOperation>()
           where statement.Operation is IInvocationOperation { TargetMethod.ReturnsVoid: true } call && call.Descendants().Any(part => part is IFlowCaptureReferenceOperation) && Is(call)
           select statement.Operation.Syntax.Span,
    ];

    /// <summary>Compiled out: a conditional method whose symbol is not defined, a partial method without a body.</summary>
    public static bool Is(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (method is { IsPartialDefinition: true, PartialImplementationPart: null, ReturnsVoid: true })
            return true;

        // An override cannot have the attribute, and is left out as the method is that it overrides.
        while (method.OverriddenMethod is { } overridden)
            method = overridden;
        var symbols = method.GetAttributes().Where(a => a.AttributeClass is { Name: "ConditionalAttribute", ContainingNamespace.Name: "Diagnostics" })
            .Select(a => a.ConstructorArguments.FirstOrDefault().Value as string).Where(s => s is not null).ToArray();
        return symbols.Length > 0 && !symbols.Any(s => IsDefined(call.Syntax.SyntaxTree, s!));
    }

    private static bool IsDefined(SyntaxTree tree, string symbol)
    {
        var defined = tree.Options.PreprocessorSymbolNames.Contains(symbol);
        foreach (var trivia in tree.GetRoot().GetLeadingTrivia())
        {
            if (trivia.GetStructure() is DefineDirectiveTriviaSyntax define && define.Name.ValueText == symbol)
                defined = true;
            else if (trivia.GetStructure() is UndefDirectiveTriviaSyntax undefine && undefine.Name.ValueText == symbol)
                defined = false;
        }

        return defined;
    }
}
