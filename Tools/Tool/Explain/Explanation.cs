using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>What the check of one method has shown, as text. The holders are known only after all projects have loaded.</summary>
/// <param name="Declaration">The method.</param>
/// <param name="Heading">Its name and place.</param>
/// <param name="Answer">A summary of its findings, or why it was not checked.</param>
/// <param name="Findings">The sections about those findings.</param>
/// <param name="Details">The sections about its copies, calls and counters.</param>
internal sealed record Explanation(
    SyntaxNode Declaration,
    string Heading,
    string Answer,
    string Findings = "",
    string Details = ""
)
{
    /// <summary>Checks the method while a <see cref="Journal"/> listens.</summary>
    public static Explanation Of(LoadedProject loaded, SyntaxNode declaration, IMethodSymbol method, bool isBrief)
    {
        var heading = $"{method}, {SourceSite.Of(method)} of {declaration.SyntaxTree.FilePath}";
        var analysis = SharedAnalysis.Of(loaded.Compilation, loaded.Options);
        if (analysis.Project(default) is not { } project)
            return new(
                declaration,
                heading,
                $"Nothing is annotated in {loaded.Name}. Use --pools to check pooled buffers, or --annotations FILE."
            );

        using StringWriter findings = new() { NewLine = "\n" },
            details = new() { NewLine = "\n" };
        var model = loaded.Compilation.GetSemanticModel(declaration.SyntaxTree);
        var errors = model
            .GetDiagnostics(declaration.Span)
            .Where(problem => problem.DefaultSeverity == DiagnosticSeverity.Error)
            .ToList();
        if (errors.Count > 0)
        {
            findings.WriteSection("Compiler errors", errors.Select(error => error.ToString()));
            return new(declaration, heading, "The method is skipped, because it does not compile.", $"{findings}");
        }

        // A project explores each member once, so all its explanations share one journal.
        var journal = (Journal)(project.Context(default).Project.Observer ??= new Journal());
        var options = AnalysisOptions.For(loaded.Options.AnalyzerConfigOptionsProvider, model.SyntaxTree);
        var group = project.Check(FileGroup.Of(model, default), options, check => check, default);
        var member = new ExplainedMember(method.Definition(), SourceSite.Of(declaration), group, journal);

        var answer = new FindingSections(member, analysis.Findings).Write(findings);
        new CopySections(member).Write(details);
        new CounterSection(member).Write(details);
        if (!isBrief)
            EngineDetails.Write(member, details);
        return new(declaration, heading, answer, $"{findings}", $"{details}");
    }

    /// <summary>Prints the answer, then its reasons, and then the details.</summary>
    public void Write(HolderSection holders, TextWriter output)
    {
        output.WriteLine(Heading + "\n");
        output.WriteSection("Answer", [Answer, .. holders.SummaryFor(Declaration)]);
        output.Write(Findings);
        holders.WriteFor(Declaration, output);
        output.Write(Details);
    }
}
