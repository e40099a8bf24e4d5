using System.Collections.Immutable;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.CodeFixes.Checking;

/// <summary>An edit of a proposal that is about to be checked.</summary>
internal sealed record FixCandidate(FixProposal Proposal, SourceEdit Edit, ImmutableArray<TextChange> Changes)
{
    /// <summary>Whether it is enough that the edit fixes the path which the finding shows.</summary>
    public bool IsStep { get; init; }

    /// <summary>Whether the edit may cause MT2001, because a release is added next.</summary>
    public bool IsReleasedNext { get; init; }
}
