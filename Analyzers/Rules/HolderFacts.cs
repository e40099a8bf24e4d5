using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules;

/// <summary>What a fix or a baseline needs to know about the holder of a finding. It has no symbols, so a diagnostic can carry it.</summary>
internal sealed record HolderFacts
{
    /// <summary>Null for a late count too, because that is not accepted with its holder.</summary>
    public HolderId? Holder { get; init; }

    /// <summary>The name of the annotated member that the bytes come from.</summary>
    public string? Lender { get; init; }

    /// <summary>The name of the lender whose flows have reached a limit.</summary>
    public string? LimitOf { get; init; }

    /// <summary>The name of the holder whose elements are the objects of this holder's class.</summary>
    public string? OuterHolder { get; init; }

    /// <summary>Another store into the holder is counted.</summary>
    public bool HasCountedStore { get; init; }

    /// <summary>The annotation line for a method that gets the size of the bytes, and may be a budget.</summary>
    public string? BudgetLine { get; init; }

    /// <summary>Where the holder is, if its finding is shown at a call. An editor may drop the additional locations in other projects.</summary>
    public string? Place { get; init; }

    public static HolderFacts Of(HolderKind kind, ISymbol symbol) =>
        new()
        {
            Holder = new(
                kind,
                (symbol is IParameterSymbol ? symbol.ContainingSymbol : symbol).GetDocumentationCommentId()
            ),
        };

    public static HolderFacts Of(Holder holder, HolderStore store) =>
        Of(holder.Kind, holder.Symbol) with
        {
            Lender = MemberWords.Of(store.Source),
            LimitOf = holder.IsLimit ? holder.Lender : null,
            OuterHolder = store.Verdict.OuterHolder is { } outer ? MemberWords.Of(outer) : null,
            HasCountedStore = holder.Stores.Any(one => one.Verdict.HasCountOfBytes),
            BudgetLine = store.Verdict.UnannotatedAmount is { ContainingSymbol: var method } amount
                ? $"ReportsMemory ; {method.ContainingType.ToDisplayString()}.{method.Name} ; #{amount.Name}"
                : null,
        };

    public static HolderFacts Of(HolderFinding finding) =>
        (
            finding.Holder.IsLate
                ? new() { Lender = MemberWords.Of(finding.Store.Source) }
                : Of(finding.Holder, finding.Store)
        ) with
        {
            Place = finding.Call is null ? null : finding.Location.GetLineSpan().ToString(),
        };
}

/// <param name="Kind">What kind of place it is.</param>
/// <param name="Id">The documentation ID of the field, or of the member that has the task or the <c>await</c>.</param>
internal sealed record HolderId(HolderKind Kind, string? Id);
