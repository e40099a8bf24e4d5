using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Lowering;

/// <summary>Builds the code that calls a member as any caller could, and checks the member's own contract.</summary>
internal sealed class EntryBuilder(LoweringContext context) : FunctionBuilder(0)
{
    /// <summary>The entry function for a member, or for a function inside one.</summary>
    public static Function For(LoweringContext context, IMethodSymbol member, NestedFunction? nested = null)
    {
        var code = new EntryBuilder(context) { Site = nested?.Site ?? SiteOf(member) };
        var self = code.Owner(member.ContainingType, RoleOfReceiver(member, nested));
        if (member.MethodKind == MethodKind.StaticConstructor && nested is null)
            code.Emit(OpCode.Statics, [], true);
        if (nested is null)
            code.Call(member, self);
        else
            code.Call(
                nested.Symbol,
                nested.Callee,
                nested.Contract,
                [
                    self,
                    .. Enumerable
                        .Range(0, nested.CaptureCount)
                        .Select(_ =>
                            code.Emit(
                                OpCode.Input,
                                [],
                                IsWholeBody(nested, member) ? InputRole.Plain : InputRole.Captured
                            )
                        ),
                ],
                Boundary.ReturnedByDelegate
            );
        if (!EndsOwner(context, member))
            code.Do(OpCode.Check, [self], EndOf(member, context));
        return code.Build();
    }

    /// <summary>A finalizer runs after the life of its object, and an <c>init</c> accessor before it.</summary>
    private static InputRole RoleOfReceiver(IMethodSymbol member, NestedFunction? nested) =>
        member.MethodKind == MethodKind.Constructor && nested is null ? InputRole.NewThis
        : member.MethodKind == MethodKind.Destructor || member.IsInitOnly ? InputRole.UnfilledThis
        : InputRole.This;

    /// <summary>In an owner without a disposal, a member such as <c>Stop()</c> may be the last one that is called.</summary>
    private static Boundary EndOf(IMethodSymbol member, LoweringContext context)
    {
        if (member.IsStatic || member.ContainingType.InstanceMethods().Any(other => EndsOwner(context, other)))
            return Boundary.Kept;

        // A member with arguments more likely deals with one element of a collection than with all of them.
        return member.Parameters.All(parameter => parameter.Type.IsCancellationToken())
            ? Boundary.KeptOrEnded
            : Boundary.KeptOrEmptied;
    }

    /// <summary>No code runs before such a lambda, so it captures the arguments of an unknown caller.</summary>
    private static bool IsWholeBody(NestedFunction lambda, IMethodSymbol member) =>
        member.DeclaredAccessibility != Accessibility.Private
        && lambda.Symbol.DeclaringSyntaxReferences is [var source]
        && source.GetSyntax().Parent
            is ArrowExpressionClauseSyntax { Parent: MethodDeclarationSyntax }
                or ReturnStatementSyntax
                {
                    Parent: BlockSyntax { Statements.Count: 1, Parent: MethodDeclarationSyntax }
                };

    /// <summary>Picks the parameters that configure an owner. They may be meant to take only some values.</summary>
    public Func<IParameterSymbol, bool> IsSetting { get; init; } = _ => false;

    /// <summary>Picks the parameters that are presumed not to be null.</summary>
    public Func<IParameterSymbol, bool> IsRequired { get; init; } = _ => false;

    public static SourceSite SiteOf(IMethodSymbol method) =>
        SourceSite.Of(method.AssociatedSymbol ?? method) ?? SourceSite.Of(method.ContainingType)!;

    /// <summary>Whether the member is meant to meet the obligations of its object's fields.</summary>
    public static bool EndsOwner(LoweringContext context, IMethodSymbol method) =>
        method.IsDisposal()
        || method.IsCloseOverride()
        || method.MethodKind == MethodKind.Destructor
        || context.Contracts.For(method) is { ReportsReceiver: not null } or { ReleasesReceiver: true }
        || IsHookOfDisposal(context, method);

    /// <summary>A virtual member that users cannot call, and that only a disposal and its own overrides do call.</summary>
    private static bool IsHookOfDisposal(LoweringContext context, IMethodSymbol method)
    {
        if (method.OverriddenMethod is { } overridden)
            return IsHookOfDisposal(context, overridden.OriginalDefinition);
        var isHook =
            method is { DeclaredAccessibility: not Accessibility.Public, ContainingType.TypeKind: TypeKind.Class }
            && (method.IsVirtual || method.IsAbstract);
        var isNamedByDisposal =
            isHook
            && context
                .NamesAround(method)
                .Mentioning(method.Name)
                .SelectMany(context.Index.MethodsOf)
                .Any(user => user.IsDisposal());
        var callers = isNamedByDisposal ? context.Index.CallersOf(method).Members : [];
        return callers.Exists(caller => caller.IsDisposal())
            && callers.TrueForAll(caller => caller.IsDisposal() || (caller.IsOverride && caller.Name == method.Name));
    }

    public int Owner(ITypeSymbol type, InputRole role) => Emit(OpCode.Input, [], role, context.TypeOf(type));

    public Function Build() => Build("entry", FunctionKind.Synthetic, Null());

    public int Call(IMethodSymbol method, int self)
    {
        Site = SiteOf(method);
        var isInSight = IsLeftToCallers(method);

        // A counter ends with its object.
        if (
            method.IsDisposal()
            && method
                .ContainingType.GetMembers()
                .Any(member => !member.IsStatic && context.Contracts.For(member).Counts)
        )
            Emit(OpCode.Recount, [Const(0), Const(0)]);
        var receiver =
            ExtensionBlocks.Receiver(method) is { } extended && !method.IsStatic
                ? Parameter(
                    extended,
                    ParameterContract.None with
                    {
                        Owns = context.Contracts.For(method).Owns is { When: null } owns ? owns : null,
                    },
                    isTrusted: context.Contracts.For(method) != MemberContract.None || isInSight
                )
                : self;
        return Call(
            method,
            new InlineCallee(method.Name, () => context.Callees.Lower(method)!.Body),
            context.Contracts.For(method),
            method.IsStatic ? [] : [receiver],
            isInSight ? Boundary.Returned : Boundary.Exposed
        );
    }

    /// <summary>Only a member that has something to leave to its callers is worth a search for them.</summary>
    private bool IsLeftToCallers(IMethodSymbol method) =>
        method.IsPrivateCode()
        || (
            (
                context.Inferred.Producers.Contains(method.Definition())
                || context.Inferred.Consumers.Contains(method.Definition())
            ) && context.Index.AreCallersInSight(method)
        );

    private int Call(IMethodSymbol method, Callee callee, MemberContract contract, int[] environment, Boundary exit)
    {
        var (site, isInSight) = (Site, exit != Boundary.Exposed);
        var isTrusted = isInSight || contract.ReportsReceiver is not null || contract.Owns is not null;
        var values = method
            .Parameters.Select(parameter =>
                method.IsDisposal() && parameter.Type.SpecialType == SpecialType.System_Boolean
                    ? Const(1)
                    : Parameter(parameter, contract.Parameter(parameter.Ordinal), isTrusted)
            )
            .ToList();
        var arguments = method
            .Parameters.Select(parameter =>
                parameter.RefKind is RefKind.Ref or RefKind.Out
                    ? Box(Field.Variable(context.TypeOf(parameter.Type)), values[parameter.Ordinal])
                    : values[parameter.Ordinal]
            )
            .ToList();
        int[] visible = isInSight
            ?
            [
                .. environment,
                .. arguments.Where(
                    (_, i) =>
                        contract.Parameter(i).Owns is null
                        && (
                            method.Parameters[i].RefKind != RefKind.None
                            || !PlainTypes.IsScalar(method.Parameters[i].Type)
                        )
                ),
            ]
            : [];
        var result = NewRegister();
        // A span is often a view of the buffer that an out or ref parameter gives to the caller.
        var isResultLast = contract.Tracks is null && context.TypeOf(method.ReturnType).Has(TypeTraits.View);
        Site = site;
        Try(
            () =>
            {
                Move(result, Emit(OpCode.Call, [.. environment, .. arguments], callee));
                if (method.ReturnType.IsTask() || (method.IsAsync && method.ReturnsVoid))
                    Move(result, Emit(OpCode.Await, [result], true));
                if (!isResultLast)
                    DeliverResult();
            },
            exception =>
            {
                if (isInSight)
                    Do(OpCode.Check, visible, Boundary.Visible);
                if (method.MethodKind == MethodKind.Constructor)
                    Do(OpCode.Check, environment, Boundary.Discarded);
                Do(OpCode.Unwind, [exception]);
            }
        );

        foreach (var parameter in method.Parameters)
        {
            var part = contract.Parameter(parameter.Ordinal);
            if (
                parameter.RefKind == RefKind.Out
                || (
                    parameter.RefKind == RefKind.Ref
                    && (
                        isInSight
                        || part.Tracks is not null
                        || context.TypeOf(parameter.Type).Has(TypeTraits.HoldsCopies | TypeTraits.View)
                    )
                )
            )
                When(part.Tracks?.When, () =>
                    Deliver(
                        Load(arguments[parameter.Ordinal], Field.Value),
                        parameter.Type,
                        part.Tracks,
                        BoundaryOf(part.Lends)
                    )
                );
            if (part.Owns?.When is { } accepted && ResultTypes.IsBoolean(method))
                When(!accepted, () => Do(OpCode.Check, [values[parameter.Ordinal]], Boundary.Declined));
        }

        if (isResultLast)
            DeliverResult();
        if (isInSight)
            Do(OpCode.Check, visible, Boundary.Visible);
        return result;

        void DeliverResult() =>
            Deliver(
                result,
                ResultTypes.Of(method),
                contract.Tracks,
                IsAllocator(method) ? Boundary.Returned : BoundaryOf(contract.Lends)
            );

        Boundary BoundaryOf(bool lends) => lends && !isInSight ? Boundary.Lent : exit;

        void When(bool? expected, Action check) =>
            If(
                expected is null || !ResultTypes.IsBoolean(method) ? Const(1)
                    : expected.Value ? result
                    : Not(result),
                check
            );
    }

    /// <summary>Its callers know by convention that the result is theirs, so it needs no attribute.</summary>
    private bool IsAllocator(IMethodSymbol method) =>
        context.Contracts.ChecksPools && MemoryOwners.IsAllocator(method, hasSource: false);

    private int Parameter(IParameterSymbol parameter, ParameterContract part, bool isTrusted)
    {
        if (parameter.ContainingSymbol is not IMethodSymbol { MethodKind: MethodKind.DelegateInvoke })
            Site = SourceSite.Of(parameter) ?? Site;
        if (
            part is { Owns: { } owns, Reports: null, Releases: false }
            && parameter.Type is not ITypeParameterSymbol { ConstraintTypes.IsEmpty: true }
            && context.Layouts.OfValue(parameter.Type, (Portion)owns.Portion, isLazy: false) is { } layout
        )
            return Emit(
                OpCode.Acquire,
                [],
                new Acquisition(AcquisitionKind.Parameter, Site!, parameter.Name, (Portion)owns.Portion, layout)
            );
        if (IsSetting(parameter))
            return Emit(
                OpCode.Unknown,
                [],
                "it depends on how the owner is configured",
                context.TypeOf(parameter.Type)
            );
        var isBorrowed =
            !isTrusted
            && context.Contracts.HasReports
            && part is { Reports: null, Owns: null, Releases: false }
            && context.Shapes.MayBeReported(parameter);
        var role = isBorrowed ? InputRole.Borrowed : InputRole.Plain;
        var value = Emit(OpCode.Input, [], role, context.TypeOf(parameter.Type));
        if (IsRequired(parameter))
            If(IsNull(value, isGuard: true), () => Do(OpCode.Stop, []));
        return value;
    }

    /// <summary>Gives a result to the caller. A lazy sequence is enumerated, as the caller will do.</summary>
    private void Deliver(int value, ITypeSymbol? type, PortionContract? tracks, Boundary boundary)
    {
        if (
            type is not null
            && (
                TypeShapes.IsLazy(type)
                || type.SpecialType
                    is SpecialType.System_Collections_IEnumerable
                        or SpecialType.System_Collections_IEnumerator
            )
        )
            If(Emit(OpCode.IsLazy, [value]), () => ForEach(Emit(OpCode.Enumerate, [value]), Give), () => Give(value));
        else
            Give(value);

        void Give(int given)
        {
            if (type?.Name == "ChannelReader" && tracks is not null)
                Do(OpCode.Abandon, [given], "the channel has another reader");
            if (tracks is { } promised)
                Do(
                    OpCode.Transfer,
                    [given],
                    new Accounting((Portion)promised.Portion, ArgumentForm.Result, context.TypeOf(type), Site)
                );
            else
                Do(OpCode.Check, [given], boundary);
        }
    }
}
