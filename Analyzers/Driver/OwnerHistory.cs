using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Flows;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Symbols;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>
/// Settles the faults that depend on the state of an owner. It runs whole lives of the object: a constructor, up to three
/// members, and the disposal. Flags, counters and rings then need no code of their own.
/// </summary>
internal sealed class OwnerHistory(LoweringContext context, INamedTypeSymbol type, MemberChecks checks)
{
    private const int MaxCalls = 3;
    private const int MaxMembers = 16;

    private readonly ExecutionOptions _options = checks.OptionsFor(type);

    private readonly Dictionary<int, Outcome?> _lives = [];

    /// <summary>The verdict as a fault if a history shows it, null if none can, and otherwise unchanged.</summary>
    public Verdict? Settle(Verdict suspect)
    {
        for (var calls = 1; calls <= MaxCalls; calls++)
        {
            if (LivesOf(calls) is not { } life)
                return suspect;
            var related = life.Verdicts.FindAll(verdict => verdict.Origin?.Source.Kind == AcquisitionKind.Field);
            if (related.Exists(verdict => (verdict.Doubt is null) && Confirms(verdict, suspect)))
                return suspect with { Doubt = null };
            if (life.RanOutOfBudget || (calls == MaxCalls && (related.Count > 0 || !IsConclusive(life, suspect))))
                return suspect;
        }

        return null;
    }

    /// <summary>The same for a copy that stays in a field after its release. It is a fault if a later call uses it.</summary>
    public Verdict? SettleLaterUse(Verdict suspect)
    {
        var isPossible = false;
        for (var calls = 1; calls <= MaxCalls; calls++)
        {
            if (LivesOf(calls) is not { RanOutOfBudget: false } life)
                return suspect;
            var related = life.Verdicts.FindAll(verdict =>
                verdict.Origin?.Source == suspect.Origin!.Source
                && verdict.Kind is FindingKind.UsedAfterRelease or FindingKind.Undecided
            );
            if (related.Exists(verdict => verdict.Doubt is null))
                return suspect with { Doubt = null };
            isPossible |= related.Count > 0;
        }

        return isPossible ? suspect : null;
    }

    /// <summary>Whether lives without the fault show that it cannot happen.</summary>
    private bool IsConclusive(Outcome lives, Verdict suspect)
    {
        var run = lives.Runs[0];

        // Callers that put a copy into a field without an attribute follow it there themselves, except into the disposal.
        var isLeftToCallers = suspect.Origin!.Source.IsInferred && suspect.Example?.Kind != ViolationKind.NotDisposed;
        var isComplete =
            !lives.Verdicts.Exists(verdict => verdict.Kind == FindingKind.Undecided)
            && !run.Effort.Took(Shortcuts.CutAtIndex)
            && !NeverRan(lives, suspect.Site);
        return (run.Checks.Owners.HasFilledOwner || isLeftToCallers)
            && isComplete
            && !type.GetMembers().Any(IsSetFromOutside);
    }

    /// <summary>The outcome of all lives with up to that many calls. Null if there are too many to run.</summary>
    private Outcome? LivesOf(int calls)
    {
        if (calls > 1 && _lives[calls - 1]!.Runs[0].Effort.Steps * 3 > _options.Steps)
            return null;
        return _lives.TryGetValue(calls, out var known) ? known : _lives[calls] = Run(calls);
    }

    /// <summary>A member that counts, such as <c>AddReference</c>, may need a matching call that a short history lacks.</summary>
    private bool Counts(IMethodSymbol method) =>
        context.Callees.Lower(method) is { } member
        && CallTree.Contains(member.Body, instruction => instruction.Op == OpCode.Add, _ => false);

    /// <summary>A member that returns the content of a field, and sets a flag, may have made its caller responsible for it.</summary>
    private bool MayDetach(IMethodSymbol method, Field field) =>
        context.Callees.Lower(method)!.Body is var body
        && body.Code.Any(store =>
            store is { Op: OpCode.Store, Data: Field { Member: not null, Type: { } flag } }
            && flag.Has(TypeTraits.Boolean)
        )
        && !context.TypeOf(method.ReturnType).Has(TypeTraits.View)
        && context.Flows.Of(body, new FlowStart.Content(field.Member!)).Has(Effect.Returns);

    /// <summary>Whether a member names a field that can change. Any other member cannot matter to a history.</summary>
    private bool MayChangeState(IMethodSymbol method)
    {
        var callee = context.Callees.Of(method, method);
        var fields = type.SelfAndBases()
            .SelectMany(part => part.GetMembers())
            .OfType<IFieldSymbol>()
            .Select(field => context.Fields.Of(field));
        return !SymbolFacts.Same(method.ContainingType, type)
            || callee.MayUseItsObject
            || fields.Where(CanChange).Any(callee.MayAccess);

        // The collections are types of the .NET libraries.
        static bool CanChange(Field field) =>
            field is { Kind: not FieldKind.ReadOnly } or { Owned: not null }
            || field.Type?.Has(TypeTraits.Library) == true;
    }

    /// <summary>A longer history may reach code that these did not, such as the growth of a full array.</summary>
    private static bool NeverRan(Outcome seen, Site? site)
    {
        var ran = seen
            .Runs.SelectMany(run => run.Coverage.Entered)
            .SelectMany(pair => pair.Value.Where((_, index) => pair.Key.Code[index].Site == site))
            .ToList();
        return ran.Count > 0 && !ran.Contains(true);
    }

    private static bool IsSetFromOutside(ISymbol member) =>
        member is IFieldSymbol { IsReadOnly: false, IsConst: false, DeclaredAccessibility: >= Accessibility.Internal }
        || (
            member is IPropertySymbol { SetMethod.DeclaredAccessibility: >= Accessibility.Internal } property
            && property.IsAutomatic()
        );

    private static bool Confirms(Verdict found, Verdict suspect) =>
        found.Example!.Kind == suspect.Example!.Kind
        && (
            found.Example.Kind == ViolationKind.NotDisposed
                ? found.Origin!.Source == suspect.Origin!.Source
                : found.Site == suspect.Site || found.Example.Copy.LastEvent == suspect.Site
        );

    private Outcome? Run(int calls)
    {
        var owner = new OwnerDisposal(type, checks, []);
        var members = owner.Methods.FindAll(method =>
            (method.DeclaredAccessibility >= Accessibility.Internal || !method.ExplicitInterfaceImplementations.IsEmpty)
            && !method.IsImplicitlyDeclared
            && !EntryBuilder.EndsOwner(context, method)
            && MayChangeState(method)
        );
        if (members.Count > MaxMembers || type.IsPrivateCode())
            return null;
        var code = new EntryBuilder(context)
        {
            Site = SourceSite.Of(type),
            IsSetting = parameter =>
                parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor }
                && (
                    parameter.Type.SpecialType == SpecialType.System_Boolean
                    || (IsSystem(parameter.Type) && owner.Disposals.Exists(Counts))
                ),

            // A disposal often clears a field that the constructor has set, and tests it to see whether it has run before.
            IsRequired = parameter =>
                parameter
                    is {
                        Type.IsReferenceType: true,
                        NullableAnnotation: not NullableAnnotation.Annotated,
                        IsOptional: false,
                        ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor }
                    },
        };
        var fields = context.Fields.OwnedBy(type).ConvertAll(field => context.Fields.Of(field));
        var self = code.Owner(type, InputRole.NewThis);
        CallOneOf(
            type.InstanceConstructors.Where(constructor =>
                !constructor.IsImplicitlyDeclared || constructor.Parameters.IsEmpty
            ),
            isOptional: false
        );
        for (var i = 0; i < calls; i++)
            CallOneOf(members, isOptional: true);

        foreach (
            var disposal in (
                owner.Disposals.Count > 0
                    ? owner.Disposals
                    : owner.Methods.Where(method => EntryBuilder.EndsOwner(context, method))
            ).Where(method => context.Callees.Lower(method) is not null)
        )
        {
            code.If(code.Emit(OpCode.Input, []), () =>
            {
                owner.End(code, self, [disposal], fields);
                code.Do(OpCode.Return, [self]);
            });
        }

        return Outcome.Of(
            code.Build(),
            SourceSite.Of(type)!,
            _options with
            {
                AllExceptions = false,
                IsHistory = true,
                Reach = Reach.Unlimited,
                CopiesPerOrigin = MaxCalls,
                StatesPerJoin = 24,
            }
        );

        void CallOneOf(IEnumerable<IMethodSymbol> methods, bool isOptional)
        {
            var done = new Label();

            foreach (var method in methods.Where(method => context.Callees.Lower(method) is not null))
            {
                code.If(code.Emit(OpCode.Input, []), () =>
                {
                    var skipsOwnedFields =
                        fields.Count > 0 && !fields.Exists(context.Callees.Of(method, method).MayAccess);
                    if (isOptional && skipsOwnedFields && Counts(method))
                        code.Do(OpCode.Doubt, [], "the member may need a matching call");
                    if (isOptional && fields.Exists(field => MayDetach(method, field)))
                        code.Do(OpCode.Doubt, [], "the member may give the buffer to its caller");
                    code.Call(method, self);
                    code.Do(OpCode.Check, [self], isOptional ? Boundary.Idle : Boundary.Constructed);
                    code.Jump(done);
                });
            }

            if (!isOptional)
                code.Do(OpCode.Stop, []);
            code.Mark(done);
        }
    }
}
