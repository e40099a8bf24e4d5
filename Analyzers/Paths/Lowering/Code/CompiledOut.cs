using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Calls that the compiler leaves out, such as <c>Debug.Assert(…)</c> in a release build.</summary>
internal static class CompiledOut
{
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
