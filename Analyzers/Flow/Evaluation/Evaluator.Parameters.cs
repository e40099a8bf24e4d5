using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The beginning of a root: what comes in through its parameters, and what it finds around it.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The delegate types that lambdas were converted to, and methods that take copies over by that.</summary>
    public Dictionary<IMethodSymbol, INamedTypeSymbol> DelegateTypes { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>An unmarked method of the type here becomes a delegate whose parameter is owned: it has to discharge that, as a lambda would.</summary>
    private bool TakesOverFor(IMethodSymbol method, INamedTypeSymbol type) =>
        type.DelegateInvokeMethod is { } invoke && Contracts.For(invoke).Parameters.Any(parameter => parameter.Owns is not null) && Contracts.For(method) == MemberContract.None &&
        method is { IsAbstract: false, IsVirtual: false, IsOverride: false } && SymbolEqualityComparer.Default.Equals(method.OriginalDefinition.ContainingType, Frame.Root.Owner.ContainingType);

    private MemberContract RootContract(Frame frame)
    {
        var contract = Contracts.For(frame.Method is { MethodKind: MethodKind.LambdaMethod or MethodKind.LocalFunction } ? frame.Method : frame.Owner);
        return contract == MemberContract.None && frame.DelegateType?.DelegateInvokeMethod is { } invoke ? Contracts.For(invoke) : contract;
    }

    /// <summary>The copy that a parameter takes over.</summary>
    private Value Owned(Frame frame, IParameterSymbol parameter, PortionContract owned)
    {
        var place = parameter.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(Context.CancellationToken) ?? frame.Graph.OriginalOperation.Syntax;
        var identifier = place is ParameterSyntax { Identifier: var token } ? token.GetLocation() : place.GetLocation();
        return Make(
            Context.Shapes.OfMarked(CastTypeOf(parameter, frame) ?? parameter.Type),
            new Source(SiteKind.OwnedParameter, place, identifier, string.Empty, owned, parameter), "owned", isMany: false);
    }

    /// <summary><c>var lease = (Lease)state;</c>: the one type that the body casts a parameter to, and does not ask for, is what that is.</summary>
    private ITypeSymbol? CastTypeOf(IParameterSymbol parameter, Frame frame)
    {
        if (parameter.Type is not ({ SpecialType: SpecialType.System_Object } or { TypeKind: TypeKind.Interface }))
            return null;
        var uses = Locals.NamesIn(frame.Graph.OriginalOperation.Syntax, parameter.Name).Select(name => name.Parent as CastExpressionSyntax).ToArray();
        return uses is [{ } first, ..] && uses.All(cast => cast?.Type.IsEquivalentTo(first.Type) == true) && !PathCondition.Of(first).Any() &&
               Context.Graphs.ModelOf(first.SyntaxTree).GetTypeInfo(first.Type, Context.CancellationToken).Type is { } cast && Context.Shapes.Of(cast).HasCopies ? cast : null;
    }

    /// <summary>The state in which a root begins: owned parameters are copies to be discharged, the others are somebody else's.</summary>
    public State Enter(Frame frame, Value? onlyArgument = null)
    {
        Frame = frame;
        S = new State();
        if (frame.Method is not { } method)
            return EnterInitializer(frame);
        var contract = RootContract(frame);
        OnlyBorrows = !frame.IsOwnerRun && contract == MemberContract.None && Contracts.For(method.AssociatedSymbol) == MemberContract.None &&
            !Contracts.MayAcquire(frame.Graph.OriginalOperation.Syntax);
        var propertyOwns = method is { MethodKind: MethodKind.PropertySet, AssociatedSymbol: IPropertySymbol property } ? Contracts.For(property).Owns : null;
        if (contract.Owns is { } ownsReceiver && ExtensionBlocks.Receiver(method) is { } receiver)
            S.Set(Variable.Of(receiver), Owned(frame, receiver, ownsReceiver));
        foreach (var parameter in method.Parameters)
        {
            if (parameter.RefKind == RefKind.Out)
                continue;
            var part = contract.Parameter(parameter.Ordinal);
            var place = parameter.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(Context.CancellationToken) ?? frame.Graph.OriginalOperation.Syntax;

            // What a primary constructor takes over its members discharge, not the call of its base.
            var owns = frame.Graph.OriginalOperation.Syntax is TypeDeclarationSyntax ? null : part.Owns ?? (parameter.Ordinal == method.Parameters.Length - 1 ? propertyOwns : null);
            Value value;
            if (onlyArgument is not null)
            {
                value = onlyArgument;
            }
            else if (owns is { } owned && !IsNumeric(parameter.Type))
            {
                value = Owned(frame, parameter, owned);

                // The portion that the member's callers know it to report is its own affair.
                if (part.Reports is { } reports && S.Object<CopyObject>(value) is { } copy)
                    S.Put(copy.With(reports.Portion & ~owned.Portion, _ => PortionStates.None));
            }
            else if (Context.Shapes.Of(parameter.Type) is { HasCopies: true } shape)
            {
                value = AsFoundThere(Make(shape, new Source(SiteKind.Borrowed, place, place.GetLocation(), string.Empty, default, parameter), "borrowed", isMany: false), parameter.Type);
            }
            else if (parameter.RefKind == RefKind.None && !OnlyBorrows && parameter.Type is INamedTypeSymbol { IsReadOnly: false, IsRefLikeType: false } passed && IsLookedInto(passed) && !IsMarked(passed))
            {
                // What the member puts into a struct of its own goes with it.
                value = new ReferenceValue(Fresh(Ids.Of(frame, place, "passed")));
                S.Put(new InstanceObject(((ReferenceValue)value).Id, false, true, passed));
                S.Set(Variable.Of(parameter), value);
                continue;
            }
            else
            {
                value = new UnknownValue(Ids.Of(frame, place, "parameter"));

                // Beside copies of the member's own, an `object` is one of several messages that it handles alike.
                if (IsNumeric(parameter.Type) || (OnlyBorrows && Context.Shapes.MayBeReported(parameter)))
                    _parameterOrigins[value] = parameter;
                if (!IsNumeric(parameter.Type) && IsPrivate(method))
                    _callers.Add(value);
            }

            S.Set(Variable.Of(parameter), value);

            // Conditional contracts are judged by the result; what a private member puts into an argument its callers see.
            if (part.Owns?.When is not null || (IsPrivate(method) && owns is null && value is not UnknownValue))
                S.Set(ArgumentOf(frame, parameter.Ordinal), value);
        }

        if (method.MethodKind is MethodKind.LambdaMethod or MethodKind.LocalFunction)
            EnterCaptured(frame, method);
        else if (contract.Tracks is { Portion: not MemoryPortion.None } tracks && MayReportItself(method))
            MakeThis(method, tracks, frame.Graph.OriginalOperation);
        return S;
    }

    /// <summary>An initializer that alone names what the primary constructor takes over has to discharge that, as the body of a constructor would.</summary>
    private State EnterInitializer(Frame frame)
    {
        if (frame.Owner.ContainingType is not { IsRecord: false } type)
            return S;
        foreach (var parameter in type.InstanceConstructors.Where(constructor => SyntaxOf(constructor, Context.CancellationToken) is TypeDeclarationSyntax).SelectMany(primary => primary.Parameters))
        {
            if (Contracts.For(parameter.ContainingSymbol).Parameter(parameter.Ordinal) is { Owns: { When: null } owned, Reports: null } && !IsNumeric(parameter.Type) &&
                Declarations.Of(type).SelectMany(part => Locals.NamesIn(part, parameter.Name)).Where(name => !IsAskedByInitializer(name)).ToArray() is { Length: > 0 } names && names.All(frame.Graph.OriginalOperation.Syntax.Contains))
            {
                S.Set(Variable.Of(parameter), Owned(frame, parameter, owned));
            }
        }

        return S;

        // `public int Count { get; } = batch.Count;`
        static bool IsAskedByInitializer(IdentifierNameSyntax name) =>
            name.Parent is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" or "Length" or "IsEmpty", Parent: EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax or VariableDeclaratorSyntax { Parent.Parent: FieldDeclarationSyntax } } };
    }

    /// <summary>What a function finds in the variables around it is one value from its start on, as that of a parameter is, wherever it is looked at first.</summary>
    private void EnterCaptured(Frame frame, IMethodSymbol function)
    {
        foreach (var symbol in UsedBy(function).Where(symbol => symbol.ContainingSymbol is not IMethodSymbol { MethodKind: MethodKind.Constructor }))
        {
            if (symbol.HeldType() is not { MetadataName: not "TaskCompletionSource`1" } type || SyntaxOf(symbol, Context.CancellationToken) is not { } place)
                continue;
            var value = Context.Shapes.Of(type).HasCopies ? Borrow(type, symbol, place, frame.Graph.OriginalOperation) : new UnknownValue(Ids.Of(frame, symbol, "captured"));
            NoteOfCaller(value, symbol);
            if (IsUnbounded(symbol, place) && S.Object<ContainerObject>(value) is { } channel)
                S.Put(channel with { RefusesNothing = true });
            S.Set(Variable.Of(symbol), value);
        }
    }

    /// <summary>Whether something that the root was passed may be reported: else there is nothing that its analysis could show.</summary>
    public bool PassesOn(Frame frame)
    {
        if (frame.Method is not { } method)
            return true;
        var meant = ExtensionBlocks.PassedTo(method).Where(Context.Shapes.MayBeReported);
        _onTheWay = ParameterReach.OnTheWay(Context, method, frame.Body, meant);
        return _onTheWay.Count > 0;
    }
}
