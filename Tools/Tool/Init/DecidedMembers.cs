using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;
using MemTrace.Tool.Discovery;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Init;

/// <summary>The members that have an attribute or a line already. A line in a comment counts too: that is how a user rejects one.</summary>
internal sealed class DecidedMembers(IEnumerable<LoadedProject> projects)
{
    private readonly HashSet<(string? Member, int Parameter)> _named =
    [
        .. from project in projects
        let resolver = new AnnotationResolver(project.Compilation, default)
        from text in TextsOf(project)
        from line in text.Split('\r', '\n')
        from target in ProposedLine.TargetsOf(line.TrimStart(' ', '\t', '#', '/'), resolver)
        select (target.Annotation.Member, target.Annotation.Parameter),
    ];

    public bool Contains(Proposal proposal)
    {
        var attributes = proposal
            .Target.GetAttributes()
            .Concat((proposal.Target as IMethodSymbol)?.GetReturnTypeAttributes() ?? []);
        return _named.Contains((proposal.Member.GetDocumentationCommentId(), proposal.ParameterIndex))
            || attributes.Any(attribute => MemoryMark.TryRead(attribute) is not null);
    }

    /// <summary>
    /// What the user chose for a base member or an implementation, or null. A new line with another choice would change
    /// the meaning of that one, and cause MT3002.
    /// </summary>
    public bool? GrowingOnlyFor(Proposal proposal)
    {
        var family = IdsWithBases(proposal.Member).ToHashSet();
        var choices =
            from project in projects
            let contracts = SharedAnalysis.Of(project.Compilation, project.Options).Contracts(default)
            from member in contracts?.Members ?? []
            let isGrowingOnly = contracts.LendsGrowingOnly(member, proposal.ParameterIndex)
            where isGrowingOnly || contracts.LendsExactly(member, proposal.ParameterIndex)
            where family.Overlaps(IdsWithBases(member))
            select (bool?)isGrowingOnly;
        return choices.FirstOrDefault();
    }

    private static IEnumerable<string?> IdsWithBases(ISymbol member) =>
        BaseMembers.Of(member).SelectMany(IdsWithBases).Prepend(member.GetDocumentationCommentId());

    /// <summary>The file beside the project counts even if the project does not read it. Otherwise each run would add to it.</summary>
    private static IEnumerable<string> TextsOf(LoadedProject project) =>
        project
            .Options.AdditionalFiles.Where(AnnotationFile.IsAnnotationFile)
            .Select(file => file.GetText()?.ToString() ?? "")
            .Append(FileAddition.ReadExisting(project));
}
