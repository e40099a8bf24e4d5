using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Constructors that call a marked one, <c>public Page() : this(4096)</c> or <c>: base(4096)</c>: the copy which that makes is the object itself, and there is no second one.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The object is a copy from here on, which the constructor hands out as its own contract says.</summary>
    private Value MakeThis(IMethodSymbol called, PortionContract tracks, IOperation at)
    {
        if (Frame is { Caller: null, Method: { MethodKind: MethodKind.Constructor, ContainingType: { } type } } &&
            Context.Shapes.OfMarked(type).Kind == ShapeKind.Copy && !type.GetMembers().Any(member => Contracts.For(member).Owns is not null))
        {
            S.Set(ThisOf(Frame), Acquire(type, tracks, at, called));
        }

        return Value.Null;
    }

    /// <summary>A marked constructor that begins the chain and passes its object on, or calls a member that reports it: its callers would report it again.</summary>
    private bool MayReportItself(IMethodSymbol constructor) =>
        SyntaxOf(constructor, Context.CancellationToken) is ConstructorDeclarationSyntax { Initializer: null } && constructor.ContainingType.BaseType?.InstanceConstructors.All(inherited => Contracts.For(inherited).Tracks is null) != false &&
        Context.Graphs.Of(constructor, Context.CancellationToken)?.Callees.Any(callee => Contracts.For(callee).Reports) == true;

    /// <summary><c>: base(cache.Take())</c>: what that stores in an owned field is lost with the object, where its constructor throws after that. False of any other call.</summary>
    private bool KeepInBase(IMethodSymbol called, Value? receiver, Passed argument, IOperation at)
    {
        if (called.MethodKind != MethodKind.Constructor || !Value.This.Equals(receiver) || SyntaxOf(called, Context.CancellationToken) is not { } source)
            return false;
        var parameter = called.Parameters[argument.Ordinal];
        var owned = Contracts.For(called).Parameter(parameter.Ordinal).Owns;
        if (OwnedFieldsOf(called.ContainingType).Select(Storing).FirstOrDefault(field => Contracts.For(field).Owns?.Portion == owned?.Portion &&
                Writes.In(source, field.Name).Any(write => MemberNames.WrittenIn(write.Value) == parameter.Name)) is not { } keeping)
        {
            return false;
        }

        S.Set(Variable.Of(receiver, keeping), Value.Null);
        AssignMember(receiver, keeping, keeping.HeldType(), Enumerated(argument.Value, at), at);
        return true;
    }

    /// <summary>A record's constructor calls the one that its parameters make: owned properties take over, and the other copies go with the object where that is marked.</summary>
    private void ChainToPositional(IMethodSymbol positional, Value receiver, Passed[] arguments, IOperation at)
    {
        HandOver(positional, receiver, arguments, at);
        if (Frame.Caller is not null || RootContract(Frame).Tracks is null)
            return;
        foreach (var argument in arguments.Where(argument => OwnedPartOf(positional, argument) is null))
            HandOut(argument.Value, at.Syntax.GetLocation());
    }

    private static Variable ThisOf(Frame frame) => new(frame, "this");

    /// <summary>The object that a constructor has made goes to its caller.</summary>
    private void HandOutThis(Frame frame)
    {
        if (frame.Method is { MethodKind: MethodKind.Constructor } constructor && S.Get(ThisOf(frame)) is ReferenceValue made)
            HandOut(made, constructor.Locations[0]);
    }

    /// <summary>Nobody has an object whose constructor throws.</summary>
    private static void ForgetThis(State state, Frame frame)
    {
        if (state.Get(ThisOf(frame)) is not ReferenceValue made)
            return;
        state.Remove(ThisOf(frame));
        Recency.Remove(state, made.Id);
    }

    /// <summary>An object whose constructor needs no mark, private as it is or written by nobody, and calls a marked one: <c>private sealed class Big() : Page(4096);</c></summary>
    private Value? CreateByChain(IObjectCreationOperation creation, IMethodSymbol constructor, Passed[] arguments)
    {
        if (MarkedInChain(constructor) is not { } marked || Contracts.For(marked).Tracks is not { } tracks)
            return null;
        var made = Hold(Acquire(constructor.ContainingType, tracks, creation, marked));
        if (SyntaxOf(constructor, Context.CancellationToken) is ConstructorDeclarationSyntax)
            Inline(constructor, creation, S.Get(made), InParameterOrder(constructor, arguments), creation.Arguments);
        return S.Get(made) ?? Value.Null;
    }

    private IMethodSymbol? MarkedInChain(IMethodSymbol constructor)
    {
        for (var current = constructor; current is { ContainingType: { TypeKind: TypeKind.Class, DeclaringSyntaxReferences.IsEmpty: false } type }; )
        {
            if (Contracts.For(current) is { Tracks: not null })
                return current;
            if (!current.IsImplicitlyDeclared && !IsInlined(current))
                return null;
            var call = SyntaxOf(current, Context.CancellationToken) switch
            {
                ConstructorDeclarationSyntax { Initializer: { } initializer } => (SyntaxNode)initializer,
                TypeDeclarationSyntax { BaseList.Types: [PrimaryConstructorBaseTypeSyntax parent, ..] } when !current.IsImplicitlyDeclared => parent,
                _ => null,
            };
            current = call is null
                ? type.BaseType?.InstanceConstructors.FirstOrDefault(c => c.Parameters.IsEmpty)
                : Context.Graphs.ModelOf(call.SyntaxTree).GetSymbolInfo(call, Context.CancellationToken).Symbol as IMethodSymbol;
        }

        return null;
    }
}
