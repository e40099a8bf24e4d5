using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Driver;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Runs the analysis without an analyzer host.</summary>
internal static class Engine
{
    /// <summary>The findings in a program. Fails the test if it does not compile, or if the analysis throws.</summary>
    public static ImmutableArray<PathFinding> Analyze(string source, FlowOptions? options = null)
    {
        CancellationToken token = TestContext.Current.CancellationToken;
        var (compilation, tree) = TestCompilation.Create(source);
        SemanticModel model = compilation.GetSemanticModel(tree);
        Assert.DoesNotContain(model.GetDiagnostics(null, token), problem =>
            problem.Severity == DiagnosticSeverity.Error
        );
        var project = new ProjectAnalysis(compilation, MemoryContracts.TryCreate(compilation, [], token)!);
        return project
            .Check(FileGroup.Of(model, token), options ?? FlowOptions.Default, GroupFindings.Of, token)
            .Findings;
    }
}
