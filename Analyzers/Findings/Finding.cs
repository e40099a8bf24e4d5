using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Accepting;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.Collections;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings;

/// <summary>An entry of a <see cref="FindingList"/>. It has all that a rule needs to word its diagnostic.</summary>
/// <param name="Location">The code that it is about.</param>
internal closed record Finding(Location Location)
{
    public abstract DiagnosticDescriptor Rule { get; }

    /// <summary>What a baseline entry names, if no declaration stands for this finding alone.</summary>
    public MemberPart? Part { get; init; }

    /// <summary>Null unless the baseline accepts a number of such findings.</summary>
    public Allowance? Allowance { get; init; }

    public FindingKey Key => new(Rule, Location, Part);
}

/// <summary>A holder that is uncounted or undecided.</summary>
/// <param name="Holder">The holder.</param>
/// <param name="Store">The store that the finding shows.</param>
internal sealed record HolderFinding(Holder Holder, HolderStore Store) : Finding(Holder.Location)
{
    /// <summary>The results of <see cref="RuleFor"/>.</summary>
    public static IReadOnlyList<DiagnosticDescriptor> Rules { get; } =
    [
        Descriptors.MT1006HeldAcrossSuspension,
        Descriptors.MT1010UncountedHolder,
        Descriptors.MT5001CouldNotBeChecked,
        Descriptors.MT5002AnalysisStopped,
    ];

    public override DiagnosticDescriptor Rule => RuleFor(Holder);

    /// <inheritdoc cref="Acceptances.OrphansBeside"/>
    public IReadOnlyList<string> Orphans { get; init; } = [];

    /// <summary>Where an editor shows it, if the holder is in another project. See <see cref="ReferencedHolders"/>.</summary>
    public Location? Call { get; init; }

    public static DiagnosticDescriptor RuleFor(Holder holder) =>
        holder switch
        {
            { IsLate: true } => Descriptors.MT1006HeldAcrossSuspension,
            { State: HolderState.Uncounted } => Descriptors.MT1010UncountedHolder,
            { IsLimit: true } => Descriptors.MT5002AnalysisStopped,
            _ => Descriptors.MT5001CouldNotBeChecked,
        };
}

/// <summary>A declared collection of buffers that nothing counts.</summary>
/// <param name="Collection">The declaration.</param>
/// <param name="Orphans">See <see cref="Acceptances.OrphansBeside"/>.</param>
internal sealed record CollectionFinding(BufferCollection Collection, IReadOnlyList<string> Orphans)
    : Finding(Collection.Location)
{
    public override DiagnosticDescriptor Rule => Descriptors.MT1011UncountedCollection;
}

/// <summary>A member that is too large, or whose paths have used up their budget.</summary>
/// <param name="Location">Its name, or the place at which the paths end.</param>
/// <param name="Member">The member.</param>
/// <param name="Excess">What it has too much of, if it is too large to be read at all.</param>
internal sealed record StoppedMember(Location Location, ISymbol Member, string? Excess) : Finding(Location)
{
    public override DiagnosticDescriptor Rule => Descriptors.MT5002AnalysisStopped;
}

/// <summary>An analysis of the whole project has failed.</summary>
/// <param name="Location">The start of the project's first file.</param>
/// <param name="Subject">What is not checked, such as <c>The collections of buffers</c>.</param>
/// <param name="Reason">The failure.</param>
internal sealed record FailedAnalysis(Location Location, string Subject, string Reason) : Finding(Location)
{
    public override DiagnosticDescriptor Rule => Descriptors.MT5001CouldNotBeChecked;

    /// <summary>Null if all files are generated.</summary>
    public static FailedAnalysis? Of(Compilation project, string subject, string reason) =>
        project.SyntaxTrees.FirstOrDefault(tree => !GeneratedCode.Is(tree)) is { } file
            ? new(file.GetRoot().GetFirstToken().GetLocation(), subject, reason)
            : null;
}
