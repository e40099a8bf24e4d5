using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>Chooses the code that a fault underlines. Suppressions and SARIF baselines depend on it.</summary>
internal static class FindingLocation
{
    public static Location Of(Verdict verdict, IMethodSymbol? method)
    {
        var site = (SourceSite)verdict.Site;
        var shown = site.Node switch
        {
            _ when verdict.Kind is FindingKind.WrongAmount or FindingKind.ReportedAsNumber => null,
            var copy when verdict.Kind == FindingKind.UsedAfterRelease => AccessTo(copy),
            ReturnStatementSyntax exit => exit.Expression,
            ConditionalAccessExpressionSyntax { WhenNotNull: InvocationExpressionSyntax call } => call,
            InvocationExpressionSyntax call
                when verdict.Origin is { Source.Kind: AcquisitionKind.Call } origin
                    && origin.Site == site
                    && origin.Source.Site != site => OutArgument(call, method),
            _ => null,
        };
        return shown?.GetLocation() ?? site.Location;
    }

    private static SyntaxNode? AccessTo(SyntaxNode copy) =>
        copy.Parent switch
        {
            MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax call } => call,
            MemberAccessExpressionSyntax or ElementAccessExpressionSyntax => copy.Parent,
            ConditionalAccessExpressionSyntax access => access.WhenNotNull,
            _ => null,
        };

    /// <summary>The <c>out</c> argument that receives the copy. Null if the call has another way to return one.</summary>
    private static SyntaxNode? OutArgument(InvocationExpressionSyntax call, IMethodSymbol? caller)
    {
        if (
            caller?.ContainingAssembly is not ISourceAssemblySymbol { Compilation: var compilation }
            || compilation.GetSemanticModel(call.SyntaxTree).GetOperation(call)
                is not IInvocationOperation { TargetMethod: var callee } invocation
            || !(callee.ReturnsVoid || PlainTypes.IsScalar(callee.ReturnType))
        )
            return null;
        var outputs = invocation.Arguments.Where(argument =>
            argument.Parameter is { RefKind: RefKind.Out } output && !PlainTypes.IsScalar(output.Type)
        );
        return outputs.ToList() is [var only] ? only.Syntax : null;
    }
}
