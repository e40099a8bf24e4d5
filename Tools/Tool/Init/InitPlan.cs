using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Tool.Discovery;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Init;

/// <summary>What <c>memtrace init</c> adds to a solution. A line goes to the project that declares its member.</summary>
internal sealed class InitPlan
{
    /// <param name="targets">The projects, each with all frameworks that its lines must fit.</param>
    /// <param name="isExact">The lenders get no <c>GrowingOnly</c>.</param>
    public InitPlan(IReadOnlyList<LoadedProject> targets, bool isExact = false)
    {
        IsExact = isExact;
        var code = new SolutionCode(targets);
        var decided = new DecidedMembers(targets.DistinctBy(project => project.Path));
        var found = CacheSearch.Run(code);
        Additions =
        [
            .. found
                .Where(proposal => !decided.Contains(proposal))
                .GroupBy(proposal => code.ProjectOf(proposal.Member)!, AdditionTo)
                .Where(addition => addition.Lines.Count > 0)
                .OrderBy(addition => addition.Path, StringComparer.Ordinal),
        ];
        Lenders =
        [
            .. found
                .Where(proposal => proposal.Kind == MemoryAttributeKind.Lends)
                .Select(proposal => MemberWords.Of(proposal.Member))
                .Distinct(),
        ];
        var isAnnotated = targets.Any(project => project.HasOwnAnnotations());
        HasEarlierLines = isAnnotated || found.Exists(decided.Contains);
        HasCacheToCheck =
            isAnnotated
            || Proposals.Any(proposal => proposal.IsSure)
            || targets.Any(project => project.LibrarySources().Any());
        UncheckedLibraryCaches = ProjectCaches.UncheckedLibraryCaches(targets);

        FileAddition AdditionTo(LoadedProject project, IEnumerable<Proposal> proposals)
        {
            var frameworks = targets
                .Where(target => target.Path == project.Path)
                .Select(target => new AnnotationResolver(target.Compilation, default))
                .ToList();
            var lines = proposals.Select(proposal =>
                ProposedLine.Of(proposal, frameworks, decided.GrowingOnlyFor(proposal) ?? !isExact)
            );
            return new(project, [.. lines.OfType<ProposedLine>()]);
        }
    }

    public List<FileAddition> Additions { get; }

    public IEnumerable<Proposal> Proposals => Additions.SelectMany(file => file.Lines).Select(line => line.Proposal);

    /// <summary>The members that seem to return cached bytes, also those that have a line already.</summary>
    public IReadOnlyList<string> Lenders { get; }

    public bool IsExact { get; }

    public bool HasEarlierLines { get; }

    /// <summary>Whether anything is annotated after <see cref="Write"/>, or a library cache is followed.</summary>
    public bool HasCacheToCheck { get; }

    /// <inheritdoc cref="ProjectCaches.UncheckedLibraryCaches"/>
    public IReadOnlyList<string> UncheckedLibraryCaches { get; }

    /// <summary>One for each annotation file. Projects in the same folder share theirs.</summary>
    /// <exception cref="BadInputException">A file cannot be read.</exception>
    public List<FileChange> Changes() => [.. Additions.GroupBy(addition => addition.Path, FileAddition.AppendAll)];

    /// <exception cref="BadInputException">A file cannot be read or written. No file is changed then.</exception>
    public void Write() => OutputFile.Save(Changes());

    /// <summary>The project as it would be after <see cref="Write"/>.</summary>
    public LoadedProject ApplyTo(LoadedProject project)
    {
        if (Additions.Find(addition => addition.Project.Path == project.Path) is not { } added)
            return project;

        // The analyzer reads one file for each path, and the project may have one with comments.
        var path = Path.ChangeExtension(added.Path, "proposed.txt");
        return project with
        {
            Options = AddedSettings.AddFile(project.Options, path, string.Join('\n', added.Content)),
        };
    }
}
