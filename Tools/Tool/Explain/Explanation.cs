using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Driver;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>Checks one method while a <see cref="Journal"/> listens, and prints the answer before the details.</summary>
internal static class Explanation
{
    public static void Write(
        LoadedProject loaded,
        SyntaxNode declaration,
        IMethodSymbol method,
        bool isBrief,
        TextWriter output
    )
    {
        output.WriteLine($"{method}, {SourceSite.Of(method)} of {declaration.SyntaxTree.FilePath}\n");
        var analysis = SharedAnalysis.Of(loaded.Compilation, loaded.Options);
        if (analysis.Project(default) is not { } project)
        {
            output.WriteLine(
                $"Nothing is annotated in {loaded.Name}. Use --pools to check pooled buffers, or --annotations FILE.\n"
            );
            return;
        }

        var model = loaded.Compilation.GetSemanticModel(declaration.SyntaxTree);
        var errors = model
            .GetDiagnostics(declaration.Span)
            .Where(problem => problem.DefaultSeverity == DiagnosticSeverity.Error)
            .ToList();
        if (errors.Count > 0)
        {
            output.WriteSection(
                "The method is skipped, because it does not compile",
                errors.Select(error => error.ToString())
            );
            return;
        }

        // A project explores each member once, so all its explanations share one journal.
        var journal = (Journal)(project.Context(default).Project.Observer ??= new Journal());
        var options = AnalysisOptions.For(loaded.Options.AnalyzerConfigOptionsProvider, model.SyntaxTree);
        var group = project.Check(FileGroup.Of(model, default), options, check => check, default);
        var member = new ExplainedMember(method.Definition(), SourceSite.Of(declaration), group, journal);

        new FindingSections(member, analysis).Write(output);
        new CopySections(member).Write(output);
        new CounterSection(member).Write(output);
        if (!isBrief)
            EngineDetails.Write(member, output);
    }
}
