using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>Gives a verdict its locations and words.</summary>
internal static class FindingBuilder
{
    /// <param name="verdict">The verdict.</param>
    /// <param name="method">The function that was checked. Null for the check of an owner.</param>
    public static PathFinding Create(Verdict verdict, IMethodSymbol? method)
    {
        var (site, source, example) = ((SourceSite)verdict.Site, verdict.Origin?.Source, verdict.Example);
        var variable =
            source is { Kind: not AcquisitionKind.Call } ? source.Name
            : source is { Loan: Loan.Charge, Site: SourceSite amount } ? PathWords.Short(AmountIn(amount.Node))
            : verdict.Report is null ? verdict.Variable
            : site.Tree.GetText().ToString(site.Span);
        var keeper = AsDeclared(verdict.Keeper);
        var location = FindingLocation.Of(verdict, method);
        var finding = new PathFinding(
            verdict.Kind,
            location,
            variable ?? UnnamedSubject(verdict, method),
            source?.Kind == AcquisitionKind.Call ? source.Name : "",
            (verdict.Reason is { } reason ? ": " + reason : PathWords.Cause(verdict)) + CallerWords(verdict, method),
            [.. FindingPath.Of(verdict, location)],
            FactsOf(verdict, variable, keeper, location)
        )
        {
            Keeper = keeper,
            Remedy = verdict.Doubt?.Cause.Remedy ?? default,
            Kept = verdict.IsQueued ? QueueOf(example!.Copy) : PlaceOf(example?.Copy.Kept),
            IsStoredInKeeper = verdict.Keeper is IFieldSymbol or IPropertySymbol,
            CopiedFrom = example?.Copy.CopiedFrom,
            IsPlain = example?.Copy.Layout is CopyLayout { IsPlain: true },
            OwesOnlyNumber =
                example?.Copy is { Layout.IsPlain: true } or { NeedsRelease: true, Layout.NeedsRelease: false },
            IsAtRemoval = example?.Copy.RemovedAt == site,
            ProjectWithoutAttributes =
                (keeper ?? method)?.ContainingAssembly is { } project && !project.HasMemoryAttributes()
                    ? project.Name
                    : null,
            IsLease = (verdict.Example?.Copy.Layout ?? source?.Layout)?.HasLease == true,
            IsInferredOwner = source?.IsInferred == true,
            IsContent = IsAboutContent(verdict),
            Amount = verdict.Kind == FindingKind.WrongAmount ? AmountWords(site.Node) : null,
            NeedsSubtraction = verdict.IsAboutRelease || example?.Copy.Has(AmountFlags.NeedsNumber) == true,
        };
        return Reworded(finding, verdict, method);
    }

    /// <summary>The site of a counter's update is the whole assignment, or the call of <c>Interlocked</c>.</summary>
    private static SyntaxNode AmountIn(SyntaxNode addition) =>
        addition switch
        {
            AssignmentExpressionSyntax assignment => assignment.Right,
            InvocationExpressionSyntax { ArgumentList.Arguments: [{ RefKindKeyword.Text: "ref" }, var amount] } =>
                amount.Expression,
            _ => addition,
        };

    /// <summary>An amount that a helper computes is shown at the call of that helper.</summary>
    private static string AmountWords(SyntaxNode code) =>
        code.Parent is ArgumentSyntax or AssignmentExpressionSyntax
            ? $"The amount '{PathWords.Short(code)}'"
            : $"The amount in '{PathWords.Short(code)}'";

    /// <summary>A helper may be right for its other callers, so the reader needs the one that leads to the fault.</summary>
    private static string CallerWords(Verdict verdict, IMethodSymbol? method)
    {
        if ((verdict.Caller as IMethodSymbol ?? method) is not { DeclaringSyntaxReferences: [_, ..] } caller)
            return "";
        var helper = ((SourceSite)verdict.Site).Node.FirstAncestorOrSelf<MethodDeclarationSyntax>();
        var isElsewhere = helper is not null && !SourceSite.Of(helper).Contains(EntryBuilder.SiteOf(caller));
        return isElsewhere && MemberWords.Of(caller) is { Length: > 0 } name ? $", in the call from '{name}'" : "";
    }

    /// <summary>Whether the message speaks of the copy in a field, and not of the field as a variable that is reported or released.</summary>
    private static bool IsAboutContent(Verdict verdict) =>
        verdict.Origin?.Source.Kind == AcquisitionKind.Field
        && (
            verdict is { Doubt: not null } or { Kind: FindingKind.ReleasedBySecondDisposal }
            || verdict.Origin.Source.Layout is ListLayout
            || verdict.Example?.Kind
                is ViolationKind.Unreported
                    or ViolationKind.Unreleased
                    or ViolationKind.Resized
                    or ViolationKind.WrongTrace
                    or ViolationKind.BorrowKept
        );

    /// <summary>A doubt and a broken contract have their own place and words.</summary>
    private static PathFinding Reworded(PathFinding finding, Verdict verdict, IMethodSymbol? method)
    {
        var (site, source) = ((SourceSite)verdict.Site, verdict.Origin?.Source);
        var acquisition = verdict.Origin?.Site as SourceSite;
        return verdict switch
        {
            { Doubt: { Kind: DoubtKind.Exposed } exposed } => finding with
            {
                Kind = FindingKind.Undecided,
                Reason = ": " + exposed.Reason,
                Facts = finding.Facts with { LacksTracks = true },
            },
            { Doubt: { Kind: DoubtKind.IdleCounter } idle } => finding with
            {
                Kind = FindingKind.Undecided,
                Reason = ": " + idle.Reason,
                Facts = finding.Facts with { IsIdleCounter = true },
            },
            { Doubt: { } doubt } => finding with
            {
                Kind = FindingKind.Undecided,
                Location = (doubt.Site is SourceSite place && place.Tree == site.Tree ? place : site).Location,
                Reason = ": " + doubt.Reason,
                Path = [.. finding.Path.Take(1)],
                IsOutOfBudget = doubt.Cause == Doubt.TooManyPaths,
                IsLeftover = doubt.Kind == DoubtKind.Leftover,
            },
            _ when method?.MethodKind == MethodKind.DelegateInvoke && source?.Kind == AcquisitionKind.Parameter =>
                finding with
                {
                    Kind = FindingKind.ContractNotKept,
                    Subject = PathWords.Short(acquisition!.Node),
                    Reason =
                        $"does not count or release '{source.Name}' as the attributes of '{method.ContainingType.Name}' promise",
                },
            { Kind: FindingKind.UnmarkedHandOut } => finding with { Subject = MemberName(site, method) },
            {
                Kind: not FindingKind.ContractNotKept,
                Example.Copy: { Variable: { } element, IsSingleContent: false }
            } => finding with
            {
                Subject = element,
                Origin = source!.Name,
                IsContent = false,
            },
            { Example.Kind: ViolationKind.NotDeclined } => finding with
            {
                Location = acquisition!.Location,
                Reason = "is counted, released or transferred on a path whose result tells the caller that it is not",
                IsDeclined = true,
            },
            { Kind: FindingKind.ContractNotKept, Reason: { } reason } => finding with
            {
                Reason = ", but " + reason,
                Duty =
                    source!.Portion == Portion.None ? OwnerDuty.Release
                    : OwnerDisposal.NeedsRelease(source.Layout) ? OwnerDuty.CountAndRelease
                    : OwnerDuty.Count,
            },
            _ => finding,
        };
    }

    /// <summary>A call that writes to a destination is not the copy, so its text is no name for it.</summary>
    private static string UnnamedSubject(Verdict verdict, IMethodSymbol? method) =>
        verdict.Example?.Copy.Destination is not null ? ""
        : verdict.Origin?.Site is SourceSite acquisition ? PathWords.Short(acquisition.Node)
        : MemberName((SourceSite)verdict.Site, method);

    private static SubjectKind KindOf(Verdict verdict) =>
        verdict.Example switch
        {
            null when verdict is { Kind: FindingKind.NotReleasedOnException, Origin: null } => SubjectKind.Counter,
            { Kind: ViolationKind.Resized } => SubjectKind.Resized,
            { Copy.IsBorrow: true } => SubjectKind.Borrow,
            _ when verdict.Origin?.Source.Loan is Loan.Payload or Loan.Parsed => SubjectKind.Payload,
            _ when verdict.Origin?.Source is { HoldsOwner: true, IsRented: false } => SubjectKind.Copy,
            _ when verdict.Origin?.Source is { Portion: Portion.None } source
                    && IsRented(verdict.Example?.Copy.Layout ?? source.Layout) => SubjectKind.Buffer,
            _ => SubjectKind.Copy,
        };

    /// <summary>A pool never reports what it rents out, even if some report would accept an array.</summary>
    private static bool IsRented(Layout layout) =>
        layout switch
        {
            ListLayout list => IsRented(list.Element),
            CopyLayout { NeedsRelease: true, Type: var type } => type is null
                || type.Has(TypeTraits.Library)
                || !type.Has(TypeTraits.Reportable),
            _ => false,
        };

    private static KeptPlace? QueueOf(Obligation copy) =>
        copy.Queued is (SourceSite store, var queue) ? new(store.Location, AsDeclared(queue.Member)) : null;

    private static KeptPlace? PlaceOf(Retention? kept) =>
        kept is { IsStore: true, Site: SourceSite site } ? new(site.Location, AsDeclared(kept.Field?.Member)) : null;

    /// <summary>A field that the compiler made stands for its property or parameter.</summary>
    private static ISymbol? AsDeclared(object? keeper) =>
        keeper is IFieldSymbol field
            ? field.AssociatedSymbol ?? (ISymbol?)CapturedParameters.In(field) ?? field
            : keeper as ISymbol;

    private static CopyFacts FactsOf(Verdict verdict, string? variable, ISymbol? keeper, Location shownAt) =>
        new(
            (MemoryPortion)(verdict.Example?.Portion ?? Portion.All),
            KindOf(verdict),
            verdict.KeptOn,
            verdict.Example?.Copy.Layout.NeedsRelease == true
        )
        {
            Local = variable,
            IsAlsoReportedTwice = verdict.IsAlsoReportedTwice,
            ArrivesCounted = verdict.Origin?.Source is { Portion: Portion.None, Loan: Loan.None },
            Uncounted = verdict.Uncounted,
            CountsAgain = CountsBeforeStores.FieldOf(verdict)?.Name,
            ReportingOwner = verdict.ReportingOwner?.Site is SourceSite owner
                ? new(owner.Tree == shownAt.SourceTree ? owner.Span.Start : null)
                : null,
            Keeper = keeper switch
            {
                null => null,
                IParameterSymbol parameter => new(
                    parameter.ContainingSymbol.GetDocumentationCommentId(),
                    parameter.Name
                ),
                _ => new(keeper.GetDocumentationCommentId(), Parameter: null),
            },
        };

    private static string MemberName(SourceSite site, IMethodSymbol? method) =>
        method is not null && MemberWords.Of(method) is { Length: > 0 } name
            ? name
            : site.Node.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText ?? "lambda";
}
