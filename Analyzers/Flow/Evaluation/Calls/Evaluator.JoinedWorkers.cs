using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// A worker that an owner has started, and that its disposal lets run dry and waits for, <c>_queue.Writer.Complete(); await _worker;</c>, is a part of that disposal:
/// what the worker does with the rest of the queue is done.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Runs the worker where it is waited for.</summary>
    /// <returns>Its task; null where the member is none, or is not waited for here.</returns>
    private Value? JoinWorker(Value? instance, ISymbol member, ITypeSymbol type, IOperation at)
    {
        if (!Frame.Root.IsOwnerRun || !Value.This.Equals(instance) || type.Name is not ("Task" or "Thread") || !IsPrivate(member) || Frame.Depth >= MaximumDepth ||
            !IsWaitedForEver(at.Syntax) || !IsToldToFinish(at.Syntax) || OnlyWriteOf(member) is not var (source, write) || Frame.IsAround(write) ||
            EvaluateWritten(instance, member, source, write, at, mayRun: _ => true) is not TermValue { Kind: TermKind.Task } made)
        {
            return null;
        }

        var worker = Start(made, [], at) ?? made;
        S.Set(Variable.Of(instance, member), worker);
        return worker;
    }

    /// <summary>Without a limit to the time: <c>await _worker.ConfigureAwait(false)</c>, <c>_worker.GetAwaiter().GetResult()</c>, <c>_thread.Join()</c>.</summary>
    private static bool IsWaitedForEver(SyntaxNode worker) => worker.Parent switch
    {
        AwaitExpressionSyntax => true,
        PostfixUnaryExpressionSyntax suppressed => IsWaitedForEver(suppressed),
        MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax call } access => access.Name.Identifier.ValueText is "ConfigureAwait" or "GetAwaiter"
            ? IsWaitedForEver(call)
            : access.Name.Identifier.ValueText is "Wait" or "Join" or "GetResult" && call.ArgumentList.Arguments.Count == 0,
        _ => false,
    };

    /// <summary>Code on the way here has said that nothing more will come, and has not told the worker to stop where it is.</summary>
    private bool IsToldToFinish(SyntaxNode waiting)
    {
        var called = Frame.PlacesLeadingTo(waiting)
            .SelectMany(place => FunctionOf(place).DescendantNodes().OfType<InvocationExpressionSyntax>().Where(call => call.Span.End <= place.SpanStart))
            .SelectMany(call => CalledMembers.Reached(call.Parent!, Frame.Root.OwnerType!)).SelectMany(code => code.DescendantNodes()).OfType<InvocationExpressionSyntax>()
            .Select(call => CalledMembers.NameOf(call.Expression)).ToArray();
        return called.Any(s_endings.Contains) && !called.Any(name => name is "Cancel" or "CancelAsync");
    }
}
