using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Models;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Lowering;

/// <summary>Describes methods to execution. A body is bound and lowered once, when it is first needed.</summary>
internal sealed class CalleeTable(LoweringContext context)
{
    private const int SmallLength = 600;

    private readonly Dictionary<(ISymbol, bool, bool), MethodCallee> _callees = [];
    private readonly Dictionary<ISymbol, MemberLowering?> _members = new(SymbolEqualityComparer.Default);

    /// <param name="method">The method.</param>
    /// <param name="isVirtual">The call may run an override.</param>
    /// <param name="isAnnotated">The caller applies the method's contract.</param>
    public MethodCallee Of(IMethodSymbol method, bool isVirtual = false, bool isAnnotated = false)
    {
        var key = (method.AssociatedSymbol is null ? method.OriginalDefinition : method, isVirtual, isAnnotated);
        if (_callees.TryGetValue(key, out var known))
            return known;
        var kind =
            method.IsLibrary() ? CalleeKind.Library
            : method.IsPrivateCode() ? CalleeKind.Private
            : CalleeKind.Public;
        var contract = isAnnotated ? context.Contracts.For(method) : MemberContract.None;
        var isGetter = method.MethodKind == MethodKind.PropertyGet;
        var isOperator = method.MethodKind is MethodKind.UserDefinedOperator or MethodKind.Conversion;
        var isPure =
            method.Parameters.All(parameter => parameter.RefKind is RefKind.None or RefKind.In)
            && (
                isGetter
                || isOperator
                || (
                    (kind == CalleeKind.Library || method.IsOverride)
                    && ModelTable.Shipped.HasTag("pure", method.ContainingType.Name, method.Name)
                )
            );
        var neverThrows =
            (isPure && !method.Name.Contains("Parse"))
            || (
                kind == CalleeKind.Library && ModelTable.Shipped.HasTag("safe", method.ContainingType.Name, method.Name)
            )
            || (kind == CalleeKind.Library && LibraryCalls.IsGuard(method))
            || method.AssociatedSymbol is not null
            || contract.Reports
            || contract.Releases
            || (
                method.MethodKind == MethodKind.Constructor
                && (
                    method.IsImplicitlyDeclared
                    || method.ContainingType.SpecialType == SpecialType.System_Object
                    || method.ContainingType.Name.EndsWith("Exception", StringComparison.Ordinal)
                )
            );
        var isStable =
            !method.ReturnsVoid
            && method.Parameters.All(parameter => parameter.RefKind != RefKind.Ref)
            && (
                kind == CalleeKind.Library
                    ? (method.IsStatic || method.ContainingType.IsReadOnly)
                        && !method.ReturnType.IsTask()
                        && !ModelTable.Shipped.HasTag("volatile", method.ContainingType.Name, method.Name)
                    : method is { IsStatic: true, Parameters.Length: > 0 }
                        && method.Parameters.All(parameter => context.TypeOf(parameter.Type).Has(TypeTraits.Scalar))
            );
        return _callees[key] = new(method, kind, context)
        {
            Property =
                isGetter && method.Parameters.IsEmpty && !isAnnotated
                    ? context.Fields.Of(method.AssociatedSymbol!)
                    : null,
            ResultRange =
                kind == CalleeKind.Library
                    ? ModelTable.Shipped.RangeOf(method.ContainingType.Name, method.Name)
                    : Interval.All,
            Traits =
                If(isPure, CalleeTraits.Pure)
                | If(isPure || isStable, CalleeTraits.Stable)
                | If(neverThrows, CalleeTraits.NeverThrows)
                | If(!method.IsStatic, CalleeTraits.Instance)
                | If(method.MethodKind == MethodKind.Constructor, CalleeTraits.Constructor)
                | If(
                    method.MethodKind == MethodKind.Constructor
                        && !method.IsInSource()
                        && ModelTable.Shipped.HasTag("wraps", method.ContainingType.Name, "new"),
                    CalleeTraits.Wraps
                )
                | If(isVirtual, CalleeTraits.Virtual)
                | If(
                    kind == CalleeKind.Library
                        && !isPure
                        && !isAnnotated
                        && method.OriginalDefinition.Parameters.Any(parameter =>
                            parameter is { Type: ITypeParameterSymbol, RefKind: not RefKind.Out } or { Name: "state" }
                            || (
                                parameter.Type.SpecialType == SpecialType.System_Object
                                && method.ContainingType.AllInterfaces.Any(face => face.Name == "ICollection")
                            )
                        )
                        && !ModelTable.Shipped.HasTag("borrows", method.ContainingType.Name, method.Name),
                    CalleeTraits.Stores
                )
                | If(
                    !method.IsInSource()
                        && method.Parameters.IsEmpty
                        && (method.IsDisposal() || method.Name == "Close"),
                    CalleeTraits.CallsBack
                )
                | If(method.Parameters.All(IsOnlyRead), CalleeTraits.ReadsArguments)
                | If(
                    kind == CalleeKind.Library
                        && ModelTable.Shipped.HasTag("unknown", method.ContainingType.Name, method.Name),
                    CalleeTraits.Unknown
                )
                | If(
                    kind == CalleeKind.Library
                        && ModelTable.Shipped.HasTag("waits", method.ContainingType.Name, method.Name),
                    CalleeTraits.Waits
                )
                | If(
                    kind == CalleeKind.Private
                        && IsSmall(method)
                        && DeclarationOf(method)!
                            .DescendantTokens()
                            .Any(token =>
                                token.Text.StartsWith("throw", StringComparison.OrdinalIgnoreCase)
                                || token.Text is "Exit" or "FailFast"
                            ),
                    CalleeTraits.Throws
                )
                | If(isAnnotated, CalleeTraits.Annotated)
                | If(!isAnnotated && IsSmall(method), CalleeTraits.Small),
        };

        static CalleeTraits If(bool condition, CalleeTraits trait) => condition ? trait : CalleeTraits.None;
    }

    /// <summary>The lowered member. Null if it has no body in this compilation, or does not compile.</summary>
    public MemberLowering? Lower(IMethodSymbol method)
    {
        method = method.OriginalDefinition.PartialImplementationPart ?? method.OriginalDefinition;
        return _members.TryGetValue(method, out var known)
            ? known
            : _members[method] = MemberLowering.TryCreate(context, method);
    }

    public SyntaxNode? DeclarationOf(IMethodSymbol method) =>
        !method.IsInSource()
            ? null
            : (method.OriginalDefinition.PartialImplementationPart ?? method.OriginalDefinition)
                .DeclaringSyntaxReferences.Concat(
                    method.MethodKind is MethodKind.Constructor or MethodKind.StaticConstructor
                        ? method.ContainingType.DeclaringSyntaxReferences
                        : []
                )
                .FirstOrDefault(reference => context.Compilation.ContainsSyntaxTree(reference.SyntaxTree))
                ?.GetSyntax(context.Cancellation);

    private static bool IsOnlyRead(IParameterSymbol parameter) =>
        parameter.RefKind is RefKind.None or RefKind.In
        && (
            parameter.Type.SpecialType != SpecialType.None && parameter.Type.Name != nameof(Array)
            || parameter.Type.Name is "IEnumerable"
            || parameter.Type.Name.Contains("ReadOnly")
        );

    private bool IsSmall(IMethodSymbol method) =>
        DeclarationOf(method) is { } declaration
        && (
            method.MethodKind == MethodKind.Constructor
                ? method.ContainingType.IsPrivateCode()
                    || method.ContainingType.DeclaringSyntaxReferences.Sum(part => part.Span.Length) <= SmallLength
                : declaration.Span.Length <= SmallLength
        );
}

internal sealed class MethodCallee(IMethodSymbol method, CalleeKind kind, LoweringContext context)
    : Callee(MemberWords.Of(method), kind)
{
    public IMethodSymbol Method => method;

    public SyntaxNode? Declaration { get; } = context.Callees.DeclarationOf(method);

    public override Function? Body => context.Callees.Lower(method)?.Body;

    public override Callee Resolve(IrType receiver)
    {
        var target = method.ImplementationIn(((SourceType)receiver).Symbol);
        return Has(CalleeTraits.Annotated) || target.IsAbstract
            ? this
            : context.Callees.Of(
                target,
                isVirtual: !((SourceType)receiver).Symbol.IsSealed && (target.IsVirtual || target.IsOverride)
            );
    }

    public override bool MayAccess(Field field) =>
        Declaration is { } declaration
        && context.NamesAround(method).Reaches(declaration, MemberNames.LastPart(field.Name));
}
