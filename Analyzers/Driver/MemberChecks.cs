using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Symbols;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Driver;

/// <summary>
/// Checks each member by itself, once. Private code is also followed from its callers if it leaves something to them, and
/// then only what they confirm is shown.
/// </summary>
internal sealed class MemberChecks
{
    /// <summary>How many levels of callers are asked to confirm a fault in private code.</summary>
    private const int ConfirmingLevels = 2;

    private readonly LoweringContext _context;
    private readonly ExecutionOptions _options;
    private readonly Dictionary<ISymbol, MemberCheck?> _members = new(SymbolEqualityComparer.Default);
    private readonly HashSet<ISymbol> _running = new(SymbolEqualityComparer.Default);
    private readonly List<MemberCheck> _checks = [];
    private readonly List<MemberLowering> _lowered = [];

    public MemberChecks(LoweringContext context, bool allExceptions)
    {
        _context = context;
        _options = new()
        {
            AllExceptions = allExceptions,
            AffectsCaller = AffectsCaller,
            Cancellation = context.Cancellation,
        };
    }

    public IReadOnlyList<MemberCheck> All => _checks;

    /// <summary>The copies that the checked members leave in an owned field.</summary>
    public IEnumerable<Obligation> CopiesKeptBy(Acquisition field) =>
        _checks.SelectMany(check => check.Seen.Ends).Select(end => end.Copy).Where(copy => copy.KeptBy == field);

    public ExecutionOptions OptionsFor(INamedTypeSymbol type) =>
        _options with
        {
            SizeUses = _context.SizeFlowsOf(type).Of,
        };

    /// <summary>Null if the member has nothing to do with copies.</summary>
    public MemberCheck? Check(IMethodSymbol method)
    {
        method = method.OriginalDefinition.PartialImplementationPart ?? method.OriginalDefinition;
        if (_members.TryGetValue(method, out var known))
            return known;
        _running.Add(method);
        var check = Run(method, null);
        _running.Remove(method);
        return _members[method] = check;
    }

    /// <summary>Checks the lambdas and local functions that nobody has run, and returns all verdicts that stand.</summary>
    public List<(MemberCheck Check, Verdict Verdict)> Finish()
    {
        for (var i = 0; i < _lowered.Count; i++)
        {
            for (var j = 0; j < _lowered[i].Nested.Count; j++)
                Run(_lowered[i].Method, _lowered[i].Nested[j]);
        }

        return
        [
            .. _checks
                .SelectMany(check =>
                    check.Verdicts.Select(verdict => (check, Verdict: Confirm(check, verdict, [check])))
                )
                .Where(pair => pair.Verdict is not null)
                .Select(pair => (pair.check, pair.Verdict!)),
        ];
    }

    private MemberCheck? Run(IMethodSymbol method, NestedFunction? nested)
    {
        var site = nested?.Site ?? EntryBuilder.SiteOf(method);
        MemberCheck? check = null;
        if (Failures.Catch(site, () => check = Explore(method, nested, site)) is { } failure)
            check = new(method, nested, null, [failure], new([], []));
        if (check is not null)
            _checks.Add(check);
        return check;
    }

    private MemberCheck? Explore(IMethodSymbol method, NestedFunction? nested, SourceSite site)
    {
        if (_context.Callees.Lower(method) is not { } member)
            return null;
        var body = nested?.Callee.Body ?? member.Body;
        if (nested is null)
            _lowered.Add(member);
        else if (
            nested.Contract == MemberContract.None
            && CallersOf(body).Any()
            && !_checks.Exists(other => other.Seen.HasSkipped(nested.Callee))
        )
            return null;

        var entry = EntryBuilder.For(_context, method, nested);
        var hasBorrowed = entry.Code.Any(instruction => instruction.Data is InputRole.Borrowed);
        if (!EffectSummaries.Contains(entry, instruction => Matters(instruction, hasBorrowed), _ => false))
            return null;
        var seen = Refinement.Explore(
            entry,
            site,
            hasBorrowed && !_context.MayAcquire(member.Declaration)
                ? OptionsFor(method.ContainingType) with
                {
                    StatesPerJoin = 8,
                }
                : OptionsFor(method.ContainingType)
        );
        var verdicts = seen.Verdicts;
        if (nested is not null)
            verdicts.AddRange(
                seen.Runs.SelectMany(run => run.Checks.Contracts.Returned)
                    .Select(origin =>
                        Verdict.Undecided(
                            origin,
                            new(origin.Site, "it is returned by a delegate whose callers are not known"),
                            site
                        )
                    )
            );
        verdicts.RemoveAll(verdict =>
            verdict.Origin?.Source.Kind == AcquisitionKind.Field && IsExcused(method, verdict, seen)
        );
        if (
            member
                .Declaration.ChildNodes()
                .FirstOrDefault(node =>
                    node
                        is ConstructorInitializerSyntax
                            or BaseListSyntax { Types: [PrimaryConstructorBaseTypeSyntax, ..] }
                ) is
            { } chained
        )
        {
            verdicts = verdicts.ConvertAll(verdict =>
                (
                    chained is BaseListSyntax
                        ? verdict.Origin?.Source.Kind == AcquisitionKind.Parameter
                        : _context.Contracts.For(method).Tracks is not null
                            && SourceSite.Of(chained).Contains(verdict.Site)
                )
                    ? verdict with
                    {
                        Doubt = new(verdict.Site, "another constructor may keep it"),
                    }
                    : verdict
            );
        }
        if (
            nested is not null
            && _members[method] is { Seen.RanOutOfBudget: false } outer
            && !outer.Seen.Runs.SelectMany(run => run.Coverage.Closures).Contains(nested.Callee)
            && outer.Body?.Code.Any(instruction =>
                instruction.Op == OpCode.Closure && instruction.Data == nested.Callee
            ) == true
        )
            verdicts = verdicts.ConvertAll(verdict =>
                verdict with
                {
                    Doubt = new(verdict.Site, "no path creates this delegate"),
                }
            );
        if (method.IsDisposal() && nested is null)
            verdicts = verdicts.ConvertAll(verdict =>
                IsNeverSettled(verdict, seen) ? verdict with { Doubt = null, NeedsHistory = false } : verdict
            );
        return new(method, nested, body, verdicts, seen);
    }

    /// <summary>Whether a member runs when its object's fields are not simply full: before its life, or at the end of it.</summary>
    private bool IsExcused(IMethodSymbol method, Verdict verdict, Outcome seen) =>
        method.MethodKind == MethodKind.Destructor
        || method.IsInitOnly
        || (verdict.Kind == FindingKind.ReleasedUnreported && _context.Contracts.IsReportable(method.ContainingType))
        || (
            verdict.Example is { StaysInOwner: true }
            && (
                seen.Runs.SelectMany(run => run.Coverage.Entered.Keys)
                    .Any(function => function.Name is "Dispose" or "DisposeAsync")
                || MayEndOwner(method, verdict.Origin!.Source)
            )
        );

    /// <summary>In an owner without a disposal, a member such as <c>Stop()</c> may be the last one that is called.</summary>
    private bool MayEndOwner(IMethodSymbol method, Acquisition field) =>
        !method.IsStatic
        && (
            field.Layout is CopyLayout
            || method.Parameters.All(parameter => parameter.Type.Name == nameof(CancellationToken))
        )
        && !new OwnerDisposal(_context, method.ContainingType, this).Methods.Exists(other =>
            EntryBuilder.EndsOwner(_context, other)
        );

    /// <summary>A disposal that drops a field, and deals with it on no path, is wrong in any state of the owner.</summary>
    private static bool IsNeverSettled(Verdict verdict, Outcome seen) =>
        verdict
            is {
                NeedsHistory: true,
                Example.Kind: ViolationKind.Unreported or ViolationKind.Unreleased,
                Origin.Source: { Layout: CopyLayout { IsWrapper: false } } source
            }
        && !seen.WorkOn(source).HasValue
        && seen.Runs[0].Copies.Abandoned.Count == 0
        && (
            verdict.Example.Kind == ViolationKind.Unreleased
            || !seen
                .Runs.SelectMany(run => run.Coverage.Entered.Keys)
                .Any(function => function.Code.Any(instruction => instruction.Op == OpCode.Report))
        );

    private bool Matters(Instruction instruction, bool hasBorrowed) =>
        instruction switch
        {
            { Op: OpCode.Acquire } or { Data: Field { Owned: not null } } => true,
            { Op: OpCode.Release, Data: Accounting { MayRepeat: false } how } => how.Form != ArgumentForm.Number
                || hasBorrowed,
            { Op: OpCode.Report or OpCode.Transfer } => hasBorrowed,
            { Data: MethodCallee { Kind: CalleeKind.Private } callee } => AffectsCaller(callee)
                || (hasBorrowed && callee.Declaration is { } declaration && _context.MayMatter(declaration)),
            _ => false,
        };

    private bool AffectsCaller(Callee callee)
    {
        if (
            callee is not MethodCallee { Method: var method, Declaration: { } declaration }
            || callee.Has(CalleeTraits.Annotated)
        )
            return false;
        if (callee.Kind != CalleeKind.Private || callee.Has(CalleeTraits.Virtual) && method.IsAbstract)
            return method.IsDisposal()
                || _context
                    .Fields.OwnedBy(method.ContainingType)
                    .Exists(field =>
                        (
                            callee.Has(CalleeTraits.Small)
                            && !SymbolFacts.Same(field.ContainingType, method.ContainingType)
                        ) || callee.MayAccess(_context.Fields.Of(field))
                    );
        if (
            !_context.MayAcquire(
                method.MethodKind == MethodKind.Constructor
                    ? declaration.FirstAncestorOrSelf<TypeDeclarationSyntax>()!
                    : declaration
            )
        )
            return false;
        return _running.Contains(method.OriginalDefinition)
            || Check(method) is { } check
                && (
                    check.Seen.Runs.Any(run => run.Checks.Contracts.LeavesCopies || run.Coverage.PassesToDelegate)
                    || check.Seen.Runs[0].Coverage.ReleasesArguments
                    || check.Seen.Runs.Any(run => run.Coverage.TouchesOwnedFields)
                    || (check.Body?.IsIterator ?? false)
                    || (
                        check.Verdicts.Exists(verdict => verdict.Example is not null)
                        && check.Seen.Runs[0].Effort.Steps < 2 * Refinement.CheapSteps
                        && Level(check) < ConfirmingLevels
                    )
                );
    }

    /// <summary>How many levels of faulty private code a check has followed.</summary>
    private int Level(MemberCheck check) =>
        _checks
            .TakeWhile(other => other != check)
            .Where(other => other is { Body: not null, Verdicts.Count: > 0 } && check.Seen.HasEntered(other.Body))
            .Select(other => 1 + Level(other))
            .DefaultIfEmpty()
            .Max();

    private IEnumerable<MemberCheck> CallersOf(Function body) =>
        _checks.Where(other => other.Body != body && other.Seen.HasEntered(body));

    /// <summary>
    /// Whether an internal member overwrites a field that it never uses. Pooled objects are prepared in this way, and only
    /// their own project calls them.
    /// </summary>
    private static bool MayInitialize(IMethodSymbol method, Verdict verdict) =>
        method.DeclaredAccessibility == Accessibility.Internal
        && verdict.Example
            is {
                Kind: ViolationKind.Unreleased,
                IsSelfContained: false,
                Copy: { IsContent: true, Origin.Source.Layout: CopyLayout }
            };

    private static Verdict NeedingHistory(Verdict verdict) =>
        verdict.Example is { IsSelfContained: false }
            ? verdict with
            {
                Doubt = verdict.Doubt ?? new(verdict.Site, "it depends on who calls this member"),
                NeedsHistory = true,
            }
            : verdict;

    /// <summary>The verdict as it stands once the callers are heard. Null if they show that it cannot happen.</summary>
    private Verdict? Confirm(MemberCheck check, Verdict verdict, HashSet<MemberCheck> visited)
    {
        var isVisible =
            verdict.Example is { Kind: ViolationKind.Unreported or ViolationKind.Unreleased } loss
            && loss.Copy.Has(CopyFlags.Visible);
        if (
            check.Nested is { } nested
            && isVisible
            && (
                nested.CaptureCount > 0
                || _checks.Exists(other => other != check && other.Seen.WorkOn(verdict.Origin!.Source).HasValue)
            )
        )
            return verdict with { Doubt = new(verdict.Site, "a delegate leaves it for other code") };
        if (
            check.Method.DeclaredAccessibility is Accessibility.Protected or Accessibility.ProtectedAndInternal
            && verdict.Example is { StaysInOwner: true }
        )
            return NeedingHistory(verdict);
        if (MayInitialize(check.Method, verdict))
            return verdict with
            {
                Doubt = new(verdict.Site, "it is overwritten, and the field may be empty at every call"),
                NeedsHistory = false,
            };
        if (
            check.Nested is not null
            || !check.Method.IsPrivateCode()
            || check.Body is null
            || verdict.Origin?.Source.Kind == AcquisitionKind.Parameter
        )
            return verdict;
        var callers = CallersOf(check.Body)
            .Where(caller =>
                !visited.Contains(caller)
                && !(
                    check.Method.IsAsync
                    && verdict.Origin?.Source.Layout is ListLayout { MayBeNull: false }
                    && caller.Method.MethodKind == MethodKind.Constructor
                )
            )
            .ToList();
        if (callers.Count == 0)
            return
                verdict.Origin?.Source.Kind == AcquisitionKind.Field
                && _context.Contracts.For(check.Method).Parameters.Any(parameter => parameter.Owns is not null)
                ? NeedingHistory(verdict)
                : verdict;
        if (isVisible)
            return null;
        if (callers.Exists(caller => caller.Seen.RanOutOfBudget))
            return verdict;
        visited.UnionWith(callers);
        var same = callers
            .SelectMany(caller =>
                caller
                    .Verdicts.Where(other =>
                        other.Site == verdict.Site
                        && other.Example?.Kind == verdict.Example?.Kind
                        && (other.Doubt is null || verdict.Doubt is not null || other.Doubt.Reason == Widening.Reason)
                    )
                    .Select(other => Confirm(caller, other, [check, caller, .. visited.Except(callers)]))
            )
            .OfType<Verdict>()
            .ToList();
        return
            same.Count > 0
            && (verdict.Origin?.Source.Kind != AcquisitionKind.Field || verdict.Example?.IsSelfContained == true)
            ? verdict
            : null;
    }
}

/// <summary>The result for one member, or for a function inside it.</summary>
internal sealed class MemberCheck(
    IMethodSymbol method,
    NestedFunction? nested,
    Function? body,
    List<Verdict> verdicts,
    Outcome seen
)
{
    public IMethodSymbol Method => method;

    public NestedFunction? Nested => nested;

    /// <summary>Null if the analysis failed.</summary>
    public Function? Body => body;

    public List<Verdict> Verdicts => verdicts;

    public Outcome Seen => seen;
}
