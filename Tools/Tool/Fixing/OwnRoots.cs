using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Fixing;

/// <summary>Finds a root trace that the solution creates. Its total and its limit lack what a fix counts in <c>MemoryTrace.Default</c>.</summary>
internal static class OwnRoots
{
    /// <summary>What to tell the user about the first one outside of test projects. Null if there is none.</summary>
    public static async Task<string?> WarningAsync(Solution solution)
    {
        foreach (
            var project in solution.Projects.Where(one => BuildProperties.IsTestProject(one.AnalyzerOptions) != true)
        )
        {
            if (await project.GetCompilationAsync() is not { } code || TraceMembers.TypeIn(code) is null)
                continue;
            var includesDefault = CallsIn(code, "IncludeDefault").Any();
            if (
                !includesDefault
                && CallsIn(code, Mentions.UnnamedConstructor).FirstOrDefault(IsNewTrace) is { Syntax: { } creation }
            )
                return Warning(creation);
        }

        return null;
    }

    private static bool IsNewTrace(IOperation call) =>
        call.Kind == OperationKind.ObjectCreation && TraceMembers.IsTrace(call.Type);

    private static IEnumerable<IOperation> CallsIn(Compilation project, string word) =>
        from file in project.SyntaxTrees
        let model = project.GetSemanticModel(file)
        from token in Mentions.TokensOf(file, word)
        let code = token.Parent?.FirstAncestorOrSelf<ExpressionSyntax>(outer =>
            outer is BaseObjectCreationExpressionSyntax or InvocationExpressionSyntax
        )
        let call = code is null ? null : model.GetOperation(code)
        where call is not null
        select call;

    private static string Warning(SyntaxNode root)
    {
        var place = root.GetLocation().GetLineSpan();
        return $"The root trace at {Path.GetFileName(place.Path)}:{place.StartLinePosition.Line + 1} and its limit lack what is counted in MemoryTrace.Default. Call IncludeDefault() on that root, or give those classes your trace and name it in the new lines.";
    }
}
