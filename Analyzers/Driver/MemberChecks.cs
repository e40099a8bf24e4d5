using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Flows;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>Checks each member by itself, once.</summary>
internal sealed class MemberChecks(LoweringContext context, bool allExceptions)
{
    private const int MaxHelperWeight = 500;

    private readonly Dictionary<ISymbol, List<MemberCheck>> _checks = new(SymbolEqualityComparer.Default);

    private readonly Yields _yields = new();

    public LoweringContext Context => context;

    public ExecutionOptions OptionsFor(INamedTypeSymbol type) =>
        new()
        {
            AllExceptions = allExceptions,
            Flows = context.Flows,
            MayChangeOwner = MayChangeOwner,
            YieldOf = YieldOf,
            SizeUses = context.SizeFlowsOf(type).Of,
            UsesPool = context.SizeFlowsOf(type).UsesPool,
            Statistics = context.Project.Statistics,
            Cancellation = context.Cancellation,
        };

    /// <summary>The checks of a member and of the functions in it that it does not run itself. None if it has no copies.</summary>
    public List<MemberCheck> Of(IMethodSymbol method) =>
        _checks.TryGetValue(method = method.Definition(), out var known) ? known : _checks[method] = Check(method, []);

    /// <summary>The same, but the bodies of the suspects run even where they leave nothing to this member.</summary>
    public List<MemberCheck> Check(IMethodSymbol method, IReadOnlyCollection<Function> suspects)
    {
        var checks = new List<MemberCheck>();
        MemberLowering? member = null;
        Run(null, () =>
            (member = context.Callees.Lower(method)) is null ? null : Explore(member, null, suspects, null)
        );

        // Lowering a function adds the method groups in it to the list.
        for (var i = 0; i < member?.Nested.Count; i++)
        {
            var nested = member.Nested[i];
            Run(nested, () =>
                IsCovered(nested, checks) ? null : Explore(member, nested, suspects, DoubtAbout(nested, checks))
            );
        }

        return checks;

        void Run(NestedFunction? nested, Func<MemberCheck?> explore)
        {
            MemberCheck? check = null;
            if (Failures.Catch(nested?.Site ?? EntryBuilder.SiteOf(method), () => check = explore()) is { } failure)
                check = new(method, nested, null, new([failure], []));
            if (check is not null)
                checks.Add(check);
        }
    }

    /// <summary>Whether all calls of a lambda or local function are in its member, and were followed.</summary>
    private static bool IsCovered(NestedFunction nested, List<MemberCheck> checks) =>
        nested.Contract == MemberContract.None
        && checks.Exists(check => check.Outcome.HasEntered(nested.Callee.Body!))
        && !checks.Exists(check => check.Outcome.HasSkipped(nested.Callee));

    private static string? DoubtAbout(NestedFunction nested, List<MemberCheck> checks)
    {
        if (checks is not [{ Nested: null, Body: { } body, Outcome: { RanOutOfBudget: false } outer }, ..])
            return null;

        var isCreatedHere = body.Code.Any(instruction =>
            instruction.Op == OpCode.Closure && instruction.Data == nested.Callee
        );
        return isCreatedHere && !outer.Runs.Any(run => run.Coverage.Closures.Contains(nested.Callee))
            ? "no path creates this delegate"
            : null;
    }

    private MemberCheck? Explore(
        MemberLowering member,
        NestedFunction? nested,
        IReadOnlyCollection<Function> suspects,
        string? doubt
    )
    {
        var (method, body) = (member.Method, nested?.Callee.Body ?? member.Body);
        var entry = EntryBuilder.For(context, method, nested);
        var mayReportParameter =
            entry.Code.Any(instruction => instruction.Data is InputRole.Borrowed)
            && CallTree.Contains(entry, instruction => instruction.Data is Accounting, _ => false);
        var hasCopies = CallTree.Contains(entry, HasToDoWithCopies, _ => false) || DealsWithContent(body, entry);

        // That takes a report and two releases.
        var mayReleaseNumberTwice =
            body.Code.Count(instruction => instruction.Data is Accounting { Form: ArgumentForm.Number }) >= 3;
        var mayHaveFault = hasCopies || mayReportParameter || mayReleaseNumberTwice;
        if (suspects.Count == 0 && !mayHaveFault)
            return null;

        var options = OptionsFor(method.ContainingType) with
        {
            Suspects = suspects,
            Doubt = doubt,
            ChecksNumbers = mayReleaseNumberTwice,
            IsDisposal = nested is null && method.IsDisposal(),
        };

        if (suspects.Count > 0)
            options = options with { MayChangeOwner = _ => true };

        // No doubt about a copy would lead to a second exploration, so the first one must be exact enough.
        if (mayReportParameter && !context.Contracts.MayAcquire(member.Declaration))
            options = options with { StatesPerJoin = 8 };
        return new(
            method,
            nested,
            body,
            Refinement.Explore(entry, nested?.Site ?? EntryBuilder.SiteOf(method), options)
        );
    }

    private Yield YieldOf(Callee callee) => _yields.Of(((MethodCallee)callee).Method, this);

    private bool HasToDoWithCopies(Instruction instruction) =>
        instruction switch
        {
            { Op: OpCode.Acquire } or { Op: OpCode.Store, Data: Field { Owned: not null } } => true,
            { Data: Field { Owned: { Layout: not CopyLayout } or { Portion: not Portion.None } } } => true,
            { Op: OpCode.Release, Data: Accounting { MayRepeat: false, Form: not ArgumentForm.Number } } => true,
            { Op: OpCode.New, Type: { } type } => type.Has(TypeTraits.Owner),
            { Data: Callee callee } when !callee.Has(CalleeTraits.Annotated) => callee.Has(
                CalleeTraits.SettlesArguments
            ) || (callee.Has(CalleeTraits.MakesCopies) && YieldOf(callee) != Yield.Nothing),
            _ => false,
        };

    /// <summary>A member that only reads the one copy in an owned field has no fault, unless a call may release it in between.</summary>
    private bool DealsWithContent(Function body, Function entry)
    {
        var code = CallTree.Reachable(body, _ => false).ToList();
        var ownCalls = code.Where(instruction => instruction is { Op: OpCode.Call, Args: [0, ..] })
            .Select(instruction => instruction.Data)
            .OfType<MethodCallee>()
            .Where(callee =>
                callee.Has(CalleeTraits.Instance) && context.Fields.OwnedBy(callee.Method.ContainingType).Count > 0
            )
            .ToList();
        if (ownCalls.Exists(callee => callee.Has(CalleeTraits.Constructor | CalleeTraits.Disposal)))
            return true;

        var fields = code.Select(instruction => instruction.Data)
            .OfType<Field>()
            .Where(field => field.Owned is not null)
            .Select(field => field.Member)
            .OfType<object>()
            .Distinct()
            .ToList();
        var promisesCopy = entry.Code.Any(instruction => instruction.Op == OpCode.Transfer);
        return fields.Count > 0
            && (promisesCopy || fields.Exists(field => DoesMoreThanRead(body, field)) || ownCalls.Exists(MayRelease));
    }

    private bool DoesMoreThanRead(Function body, object field)
    {
        // A change of size matters only where sizes are reported.
        var changes = context.Contracts.HasReports ? Effect.Changes : Effect.None;
        return context
            .Flows.Of(body, new FlowStart.Content(field))
            .Has(Effect.Settles | Effect.Empties | Effect.Keeps | Effect.Escapes | Effect.Invokes | changes);
    }

    private bool MayRelease(Callee callee) =>
        callee.IsFollowable
        && context.Flows.OfArgument(callee, 0) is { Weight: <= MaxHelperWeight } flow
        && ((flow.Parts | flow.Length) & Effect.Settles) != 0;

    private bool MayChangeOwner(Callee callee) =>
        callee is MethodCallee { Method: var method }
        && (
            callee.Has(CalleeTraits.Virtual | CalleeTraits.Disposal)
            || context.Fields.OwnedBy(method.ContainingType).Exists(field => callee.MayAccess(context.Fields.Of(field)))
            || method.Parameters.Any(parameter => IsDisposableOwner(context.TypeOf(parameter.Type)))
        );

    private static bool IsDisposableOwner(IrType type) => type.Has(TypeTraits.Disposable) && type.Has(TypeTraits.Owner);
}

/// <summary>The result for one member, or for a function inside it.</summary>
/// <param name="Method">The member.</param>
/// <param name="Nested">The function inside it, if that was checked.</param>
/// <param name="Body">Null if the analysis failed.</param>
/// <param name="Outcome">What the check by itself has found.</param>
internal sealed record MemberCheck(IMethodSymbol Method, NestedFunction? Nested, Function? Body, Outcome Outcome);
