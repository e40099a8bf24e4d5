using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Calls that the compiler leaves out, such as <c>Debug.Assert(…)</c> in a release build.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Compiled out: a conditional method whose symbol is not defined, a partial method without a body.</summary>
    private bool DidNotHappen(IMethodSymbol method, IOperation at)
    {
        if (method is { IsPartialDefinition: true, PartialImplementationPart: null, ReturnsVoid: true })
            return true;

        // An override cannot have the attribute, and is left out as the method is that it overrides.
        while (method.OverriddenMethod is { } overridden)
            method = overridden;
        var symbols = method.GetAttributes().Where(a => a.AttributeClass is { Name: "ConditionalAttribute", ContainingNamespace.Name: "Diagnostics" })
            .Select(a => a.ConstructorArguments.FirstOrDefault().Value as string).Where(s => s is not null).ToArray();
        return symbols.Length > 0 && !symbols.Any(s => IsDefined(at.Syntax.SyntaxTree, s!));
    }

    private static bool IsDefined(SyntaxTree tree, string symbol)
    {
        var defined = tree.Options.PreprocessorSymbolNames.Contains(symbol);
        foreach (var trivia in tree.GetRoot().GetLeadingTrivia())
        {
            if (trivia.GetStructure() is Microsoft.CodeAnalysis.CSharp.Syntax.DefineDirectiveTriviaSyntax define && define.Name.ValueText == symbol)
                defined = true;
            else if (trivia.GetStructure() is Microsoft.CodeAnalysis.CSharp.Syntax.UndefDirectiveTriviaSyntax undefine && undefine.Name.ValueText == symbol)
                defined = false;
        }

        return defined;
    }
}
