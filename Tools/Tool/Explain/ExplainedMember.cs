using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>A method, with the check of its group of files and what has happened during that check.</summary>
internal sealed record ExplainedMember(IMethodSymbol Method, SourceSite Declaration, GroupCheck Group, Journal Journal)
{
    public List<MemberCheck> Checks => Group.Checks.FindAll(check => SymbolFacts.Same(check.Method, Method));

    public IEnumerable<CheckedRun> Runs => Checks.SelectMany(check => check.Outcome.Runs);

    /// <summary>The name of its type. A check of the type that fails is shown there.</summary>
    public Site? TypeName => SourceSite.Of(Method.ContainingType);

    /// <summary>Its body, its lambdas and its local functions.</summary>
    public IEnumerable<Function> Functions => Group.Context.Callees.TryLower(Method)?.Functions ?? [];

    /// <summary>Its callers in the project, by the names that the command takes.</summary>
    public string CallerNames =>
        string.Join(
            ", ",
            Group
                .Context.Index.CallersOf(Method)
                .Members.Select(caller => $"{caller.ContainingType.Name}.{NamedMembers.NameOf(caller)}")
                .Distinct()
                .DefaultIfEmpty("none in this project")
        );

    /// <summary>The line, with its file if that is another one.</summary>
    public string LineOf(Site site) =>
        site is SourceSite { Tree: var file } && file != Declaration.Tree
            ? $"{site} of {Path.GetFileName(file.FilePath)}"
            : $"{site}";

    public string Describe(PathEvent step, string? subject = null) =>
        $"{LineOf(step.Site)}{(step.Call is { } call ? $", called from {LineOf(call)}" : "")}: "
        + (step.Copy is { } copy ? $"{subject ?? copy.Name} {step.Text}" : step.Text);

    /// <summary>The events of all paths, each once, in the order of the source.</summary>
    public IEnumerable<string> DescribeAll(IEnumerable<PathEvent> events, string? subject = null) =>
        events
            .OrderBy(step => ((SourceSite)(step.Call ?? step.Site)).Location.GetLineSpan().StartLinePosition.Line)
            .Select(step => Describe(step, subject))
            .Distinct();
}
