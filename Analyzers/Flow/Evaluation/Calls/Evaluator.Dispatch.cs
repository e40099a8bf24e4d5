using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Which code a call runs where more than one member may be meant.</summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// An interface's member on a type that is known: <c>Dispose</c> of a <c>using</c> is the type's own, also where the variable is of a
    /// type parameter, and where <c>ConfigureAwait</c> stands between.
    /// </summary>
    /// <param name="constrained">The type parameter whose static member is called: <c>TPolicy.Account(batch)</c>.</param>
    private IMethodSymbol Implementation(IMethodSymbol method, IOperation? instance, Value? receiver, ITypeSymbol? constrained = null)
    {
        if ((Contracts.For(method) != MemberContract.None && !(S.Object<InstanceObject>(receiver)?.Type is { } made && IsPrivate(made))) || instance is IInstanceReferenceOperation { Syntax: Microsoft.CodeAnalysis.CSharp.Syntax.BaseExpressionSyntax })
            return method;
        var isConfigured = method is { Name: "DisposeAsync", ContainingType.Name: "ConfiguredAsyncDisposable" };
        var member = isConfigured
            ? Context.Compilation.GetTypeByMetadataName("System.IAsyncDisposable")?.GetMembers("DisposeAsync").OfType<IMethodSymbol>().First() ?? method
            : AsBound(method);
        if (OwnOf(receiver, member) is { } own)
            return own;
        if (method.ContainingType.TypeKind != TypeKind.Interface && !isConfigured)
            return method;
        while (instance is IConversionOperation { OperatorMethod: null } conversion)
            instance = conversion.Operand;
        var type = (instance?.Type ?? constrained) is { } declared ? Bound(declared, Frame) : null;
        if ((isConfigured || type is null or { TypeKind: TypeKind.Interface or TypeKind.TypeParameter } || !type.AllInterfaces.Contains(member.ContainingType, SymbolEqualityComparer.Default)) && S.Object<CopyObject>(receiver) is { } copy)
            type = copy.Site.Type;
        return type?.FindImplementationForInterfaceMember(member) is IMethodSymbol found && !(found.DeclaringSyntaxReferences.IsEmpty && found.MethodKind == MethodKind.ExplicitInterfaceImplementation) ? found : DisposalOf(type, member) ?? method;
    }

    /// <summary>Generic code was called for a struct, which nothing derives from.</summary>
    private bool IsOfKnownStruct(IOperation? instance) => instance?.Type is ITypeParameterSymbol open && Bound(open, Frame) is { TypeKind: TypeKind.Struct };

    /// <summary>Where an owner is disposed, what a stream's <c>Dispose()</c>, <c>Close()</c> and <c>DisposeAsync()</c> of the framework come to is its own <c>Dispose(true)</c>.</summary>
    /// <returns>What the call gives; null where it is no such call.</returns>
    private Value? DisposeByFramework(IMethodSymbol method, Value? receiver, IInvocationOperation call)
    {
        if (Frame.Root.OwnerType is not { } owner || !Value.This.Equals(receiver) || method is not { Parameters.IsEmpty: true, DeclaringSyntaxReferences.IsEmpty: true } || !IsDisposal(method) ||
            CalledMembers.SourceTypes(owner).SelectMany(type => type.GetMembers("Dispose")).OfType<IMethodSymbol>().FirstOrDefault(own => own is { IsOverride: true, Parameters.Length: 1 }) is not { } flagged)
        {
            return null;
        }

        Inline(flagged, call, receiver, [Value.True], []);
        return method.ReturnsVoid ? Value.Null : new TermValue(TermKind.Task, null, Value.Null);
    }

    /// <summary>The interface of a copy says that its disposal releases: <c>interface IView : IDisposable { [ReleasesMemory] new void Dispose(); }</c>. A <c>using</c> names the other one.</summary>
    private IMethodSymbol? DisposalOf(ITypeSymbol? type, IMethodSymbol disposal) => (type?.TypeKind, disposal.ContainingType.Name) switch
    {
        (TypeKind.Interface or TypeKind.TypeParameter, "IDisposable" or "IAsyncDisposable") => MarkedIn(type!, disposal.Name),

        // `if (lease is IAsyncDisposable later) await later.DisposeAsync();`: a derived type's other way to do the same.
        (not null, "IAsyncDisposable") => MarkedIn(type!, nameof(System.IDisposable.Dispose)),
        _ => null,
    };

    private IMethodSymbol? MarkedIn(ITypeSymbol type, string disposal) =>
        type.SelfAndBases().SelectMany(t => t.GetMembers(disposal)).OfType<IMethodSymbol>().FirstOrDefault(method => method.Parameters.IsEmpty && Contracts.For(method) != MemberContract.None);

    /// <summary>
    /// An object was made here, so that its type is known: what it does for a private base or interface, or one of the framework, is its own. What others may
    /// implement goes by its contract.
    /// </summary>
    private IMethodSymbol? OwnOf(Value? receiver, IMethodSymbol method)
    {
        // An owner that is disposed runs what it overrides.
        var owner = Value.This.Equals(receiver) ? Frame.Root.OwnerType : null;
        if ((TypeOf(receiver) ?? owner) is not { } type || !(method.IsAbstract || method.IsVirtual || method.IsOverride) || !(owner is not null || IsPrivate(method) || IsSystem(method.ContainingType)))
            return null;
        return OwnOf(type, method);
    }

    /// <summary>What the type has for a member of a base or an interface.</summary>
    private static IMethodSymbol? OwnOf(ITypeSymbol type, IMethodSymbol method)
    {
        if (method.ContainingType.TypeKind == TypeKind.Interface)
            return type.FindImplementationForInterfaceMember(method) as IMethodSymbol ?? ImplementationOfAny(type, method);
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (current.GetMembers(method.Name).OfType<IMethodSymbol>().FirstOrDefault(m => IsSame(m, method)) is { } own)
                return own;
        }

        return null;

        static bool IsSame(IMethodSymbol? candidate, IMethodSymbol method)
        {
            for (; candidate is not null; candidate = candidate.OverriddenMethod)
            {
                if (SymbolEqualityComparer.Default.Equals(candidate.OriginalDefinition, method.OriginalDefinition))
                    return true;
            }

            return false;
        }
    }

    /// <summary>In generic code the interface has that code's type parameters, and the type that implements it others.</summary>
    private static IMethodSymbol? ImplementationOfAny(ITypeSymbol type, IMethodSymbol method) => type.AllInterfaces
        .Where(implemented => SymbolEqualityComparer.Default.Equals(implemented.OriginalDefinition, method.ContainingType.OriginalDefinition))
        .SelectMany(implemented => implemented.GetMembers(method.Name)).Where(member => SymbolEqualityComparer.Default.Equals(member.OriginalDefinition, method.OriginalDefinition))
        .Select(type.FindImplementationForInterfaceMember).OfType<IMethodSymbol>().FirstOrDefault();

    /// <summary>The part of a record made here that says of which type it is, where its variable may be of another.</summary>
    private const string OwnType = "EqualityContract";

    /// <summary>The very type that an object was made as, where it was made here.</summary>
    private ITypeSymbol? MadeAs(Value? value) => value is TermValue { Kind: TermKind.Tuple, Data: string[] and [.., OwnType], Arguments: [.., ConstantValue { Content: ITypeSymbol record }] }
        ? record
        : S.Object<InstanceObject>(value)?.Type;

    private ITypeSymbol? TypeOf(Value? receiver) =>
        MadeAs(receiver) ?? (receiver is null ? null : S.Facts.FirstOrDefault(fact => fact.Value.Truth == true && fact.Key is TermValue { Kind: TermKind.IsType, Data: INamedTypeSymbol { IsAbstract: false } type } test && test[0].Equals(receiver) && IsPrivate(type)).Key is TermValue { Data: ITypeSymbol known } ? known : null);

    /// <summary>
    /// What a private type leaves to those that derive from it or implement it, all of which are known: where one of its members is passed a copy or hands one out, or throws in all of them while
    /// one waits, each of them is followed.
    /// </summary>
    private void SettleType(Value? receiver, IMethodSymbol method, Passed[] arguments)
    {
        if (receiver is not (UnknownValue or TermValue { Kind: TermKind.This or TermKind.Member }) || !(method.IsAbstract || method.IsVirtual) || method.ContainingType is not { TypeKind: TypeKind.Class or TypeKind.Interface, ContainingType: not null } type ||
            !IsPrivate(method) || Contracts.For(method) != MemberContract.None || TypeOf(receiver) is not null)
        {
            return;
        }

        var outermost = type;
        while (outermost.ContainingType is { } outer)
            outermost = outer;
        var kinds = NestedIn(outermost).Where(nested => nested.TypeKind is TypeKind.Class or TypeKind.Struct && !nested.IsAbstract && !nested.IsGenericType && nested.SelfAndBases().Contains(type, SymbolEqualityComparer.Default)).ToArray();
        var owns = kinds.Select(kind => OwnOf(kind, method)).OfType<IMethodSymbol>().ToArray();
        var matters = arguments.Any(a => CopiesIn(a.Value).Any(copy => copy.IsPending)) || owns.Any(HandsOut) ||
                      (S.Copies.Any(copy => !copy.IsBorrowed && (copy.IsPending || copy.NeedsRelease)) && owns.All(own => Context.Graphs.MayThrow(own, Context.CancellationToken)));
        if (matters && _choices.From(() => kinds) is { } chosen)
            S.Learn(new TermValue(TermKind.IsType, chosen, receiver), Fact.Nothing with { Truth = true });

        static IEnumerable<INamedTypeSymbol> NestedIn(INamedTypeSymbol containing) => containing.GetTypeMembers().SelectMany(nested => NestedIn(nested).Prepend(nested));
    }

    /// <summary>The method returns copies, and its source may make them.</summary>
    private bool HandsOut(IMethodSymbol method) => Context.Shapes.Of(method.ReturnType).HasCopies && SyntaxOf(method, Context.CancellationToken) is { } source && Contracts.MayAcquire(source);

    /// <summary>The member of <c>IWeigher&lt;T></c> as that of the interface which the calls that lead here make of it.</summary>
    private IMethodSymbol AsBound(IMethodSymbol method) => method is { IsGenericMethod: false, ContainingType: { TypeKind: TypeKind.Interface } open } && IsOpen(open)
        ? Bound(open, Frame).GetMembers(method.Name).OfType<IMethodSymbol>().FirstOrDefault(bound => SymbolEqualityComparer.Default.Equals(bound.OriginalDefinition, method.OriginalDefinition)) ?? method
        : method;

    /// <summary>The code that the call runs is private, and surely this.</summary>
    private bool IsFollowed(IMethodSymbol method, Value? receiver) =>
        IsInlined(method) || IsOwnQuestion(method, receiver) || OnlyMakesKeys(method) ||
        (!method.IsAbstract && (IsPrivate(method.OriginalDefinition) || IsPrivate(method.ContainingType)) && TypeOf(receiver) is not null && Contracts.For(method) == MemberContract.None);
}
