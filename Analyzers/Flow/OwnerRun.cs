using System;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>One member of an owner, run to learn what it does to the owned fields: all members of the type that it calls are followed, private or not.</summary>
internal sealed class OwnerRun
{
    public OwnerRun(AnalysisContext context, INamedTypeSymbol type, ISymbol member, BodyGraph body)
    {
        Frame = new Frame(member as IMethodSymbol, member, body, null, null) { OwnerType = type };
        Evaluator = new Evaluator(context, Verdict, Identities);
    }

    public Frame Frame { get; }

    public Evaluator Evaluator { get; }

    public Verdict Verdict { get; } = new();

    public Identities Identities { get; } = new();

    /// <summary>Null where there is no body that runs to its end at once.</summary>
    public static OwnerRun? Of(AnalysisContext context, INamedTypeSymbol type, IMethodSymbol member) =>
        context.Graphs.Of(member, context.CancellationToken) is { IsIterator: false } body ? new OwnerRun(context, type, member, body) : null;

    /// <summary>The answer; null where it would cost too much.</summary>
    public T? Ask<T>(Func<OwnerRun, T?> question) where T : class
    {
        try
        {
            return question(this);
        }
        catch (Exception stopped) when (stopped is WorkExceededException or InsufficientExecutionStackException)
        {
            return null;
        }
    }

    /// <summary>The state in which the member begins, with whatever it is passed.</summary>
    public State Enter() => Evaluator.Enter(Frame);

    public BodyResult From(State entry) => Evaluator.Run(Frame, [entry]);
}
