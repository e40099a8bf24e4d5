using System;
using System.Diagnostics.CodeAnalysis;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What goes one way: a token that was cancelled stays cancelled, a task that is completed stays so, and how it ended does not change.</summary>
internal sealed partial class Evaluator
{
    private const string IsCancelledName = "IsCancellationRequested";
    private const string IsCompletedName = "IsCompleted";
    private const string HasSucceededName = "IsCompletedSuccessfully";

    /// <summary>What the token or task says now, <c>while (!token.IsCancellationRequested)</c>; null of anything else.</summary>
    private Value? ReadSettling(Value? instance, ISymbol member, IOperation at)
    {
        if (!IsSettling(member) || !IsAskable(instance))
            return null;
        return member.Name switch
        {
            IsCancelledName => ReadCancelled(instance, member.ContainingType, at),
            IsCompletedName => ReadHasCompleted(instance, member.ContainingType, at),
            HasSucceededName => And(ReadHasCompleted(instance, member.ContainingType, at), EndOf(instance, member.ContainingType, HasSucceededName)),
            _ => And(ReadHasCompleted(instance, member.ContainingType, at), And(Not(EndOf(instance, member.ContainingType, HasSucceededName)), IsFaulted(member.Name == "IsFaulted"))),
        };

        // One that did not succeed has failed, or was cancelled.
        Value IsFaulted(bool outcome) => EndOf(instance, member.ContainingType, "IsFaulted") is var isFaulted && outcome ? isFaulted : Not(isFaulted);
    }

    /// <summary>Nothing is known of the value, or only that it was made here.</summary>
    private bool IsAskable([NotNullWhen(true)] Value? value) => value switch
    {
        null or ConstantValue => false,
        TermValue { Kind: TermKind.Member, Arguments: [var owner] } => IsAskable(owner) || Assumptions.IsPlain(value),
        _ => Assumptions.IsPlain(value) || S.Object<InstanceObject>(value) is { IsMany: false },
    };

    private bool IsSettling(ISymbol member) =>
        !Frame.Root.IsOwnerRun && member is IPropertySymbol { ContainingType: { } type } && IsSystem(type) &&
        (type.Name, member.Name) is ("CancellationToken" or "CancellationTokenSource", IsCancelledName) or ("Task" or "ValueTask", IsCompletedName or HasSucceededName or "IsFaulted" or "IsCanceled");

    private Value ReadCancelled(Value instance, INamedTypeSymbol type, IOperation at)
    {
        if (instance is TermValue { Kind: TermKind.Default })
            return Value.False;

        // A token is cancelled where its source is.
        if (instance is TermValue { Kind: TermKind.Member, Data: IPropertySymbol { Name: "Token", ContainingType: { Name: "CancellationTokenSource" } source }, Arguments: [var owner] })
            (instance, type) = (owner, source);
        return ReadSettled(instance, PropertyOf(type, IsCancelledName), at);
    }

    private Value ReadHasCompleted(Value task, INamedTypeSymbol type, IOperation at) => ReadSettled(task, PropertyOf(type, IsCompletedName), at);

    private Value ReadSettled(Value instance, IPropertySymbol? asked, IOperation at) => (asked is null ? null : ReadAgain(instance, asked, at, settlesAt: true)) ?? Unknown(at);

    /// <summary>How the task ends, or has ended.</summary>
    private Value EndOf(Value task, INamedTypeSymbol type, string end) => PropertyOf(type, end) is { } property ? AsFound(task, property) : Value.False;

    private static IPropertySymbol? PropertyOf(ITypeSymbol? type, string name)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (current.GetMembers(name).OfType<IPropertySymbol>().FirstOrDefault() is { } property)
                return property;
        }

        return null;
    }

    /// <summary>Who has waited for a task to its end, <c>await ready;</c>, finds it complete, and that it did not fail.</summary>
    private void NoteWaitedFor(Value? task, IOperation awaited)
    {
        while (awaited is IInvocationOperation { TargetMethod.Name: "ConfigureAwait", Instance: { } configured })
            awaited = configured;
        NoteWaitedFor(task, awaited.Type);
    }

    private void NoteWaitedFor(Value? task, ITypeSymbol? type)
    {
        if (S.IsDead || !IsAskable(task) || PropertyOf(type, IsCompletedName) is not { } completed || !IsSettling(completed))
            return;
        S.Learn(AsFound(task, completed), true);
        if (PropertyOf(type, HasSucceededName) is { } succeeded)
            S.Learn(AsFound(task, succeeded), true);
    }

    /// <summary>Runs what comes after the end of a task, and finds it complete; the code here does not.</summary>
    private Value? AsComplete(Value task, ITypeSymbol? type, Func<Value?> run)
    {
        if (!IsAskable(task) || PropertyOf(type, IsCompletedName) is not { } completed || AsFound(task, completed) is var isComplete && S.FactOf(isComplete).Truth == true)
            return run();
        S.Learn(isComplete, true);
        var result = run();
        S.Forget(isComplete.Equals);
        return result;
    }

    /// <summary>Calls after which a token or task has come to its end, <c>source.Cancel()</c>, <c>task.Wait()</c>, or that tell whether it has, <c>task.Wait(100)</c>.</summary>
    private Value? SettleByCall(IInvocationOperation call, IMethodSymbol method, Value? receiver)
    {
        if (!IsAskable(receiver) || Frame.Root.IsOwnerRun)
            return null;
        switch (method.ContainingType.Name, method.Name)
        {
            case ("CancellationTokenSource", "Cancel" or "CancelAsync") when PropertyOf(method.ContainingType, IsCancelledName) is { } cancelled:
                S.Learn(AsFound(receiver, cancelled), true);
                return null;
            case ("Task", "Wait") when method.ReturnsVoid:
                NoteWaitedFor(receiver, method.ContainingType);
                return Value.Null;
            case ("Task", "Wait"):
                return And(ReadHasCompleted(receiver, method.ContainingType, call), EndOf(receiver, method.ContainingType, HasSucceededName));
            case ("Task" or "ValueTask", "ConfigureAwait"):
                return receiver;
            default:
                return null;
        }
    }
}
