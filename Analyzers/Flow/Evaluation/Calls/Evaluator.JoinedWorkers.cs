using System.Linq;
using MemTrace.Analyzers.Spellings;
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
    /// <summary>Runs the worker, or the workers, where they are waited for.</summary>
    /// <returns>What the member holds; null where that is no worker, or is not waited for here.</returns>
    private Value? JoinWorker(Value? instance, ISymbol member, ITypeSymbol type, IOperation at)
    {
        if (!Frame.Root.IsOwnerRun || !Value.This.Equals(instance) || Contracts.For(member).Owns is not null || (TypeShapes.SequenceElement(type) ?? type).Name is not ("Task" or "Thread") || !(IsPrivate(member) || member.Field is { IsReadOnly: true }) ||
            Frame.Depth >= MaximumDepth || !IsWaitedForEver(at.Syntax) || OnlyWriteOf(member) is not var (source, write) || !IsStart(write) || Frame.IsAround(write) || (IsCancelledBefore(at.Syntax) && !ExpectsCancellation(write)) ||
            EvaluateWritten(instance, member, source, write, at, mayRun: _ => true) is not { } made || made is ConstantValue)
        {
            return null;
        }

        var worker = Start(made, [], at) ?? made;
        S.Set(Variable.Of(instance, member), worker);
        return worker;
    }

    /// <summary>Not a task that was handed in, nor one that stands in until there is a worker.</summary>
    private static bool IsStart(SyntaxNode write) => write.DescendantNodesAndSelf().Any(node => node is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax);

    /// <summary>Without a limit to the time, here or by whoever is returned the task: <c>await Task.WhenAll(_workers)</c>, <c>_worker.GetAwaiter().GetResult()</c>, <c>_thread.Join()</c>.</summary>
    private static bool IsWaitedForEver(SyntaxNode worker) => worker.Parent switch
    {
        AwaitExpressionSyntax or ReturnStatementSyntax => true,
        PostfixUnaryExpressionSyntax suppressed => IsWaitedForEver(suppressed),
        ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax wrapped } => IsWaitedForEver(wrapped),
        ArgumentSyntax { Parent: ArgumentListSyntax { Parent: InvocationExpressionSyntax call, Arguments.Count: var count } } =>
            CalledMembers.NameOf(call.Expression) is var name && name == "WhenAll" ? IsWaitedForEver(call) : name == "WaitAll" && count == 1,
        MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax call } access => access.Name.Identifier.ValueText is "ConfigureAwait" or "GetAwaiter"
            ? IsWaitedForEver(call)
            : access.Name.Identifier.ValueText is "Wait" or "Join" or "GetResult" && call.ArgumentList.Arguments.Count == 0,
        _ => false,
    };

    /// <summary>Code on the way here has told the worker to stop where it is.</summary>
    private bool IsCancelledBefore(SyntaxNode waiting) => Frame.PlacesLeadingTo(waiting)
        .SelectMany(place => FunctionOf(place).DescendantNodes().OfType<InvocationExpressionSyntax>().Where(call => call.Span.End <= place.SpanStart))
        .SelectMany(call => CalledMembers.Reached(call.Parent!, Frame.Root.OwnerType!)).SelectMany(code => code.DescendantNodes()).OfType<InvocationExpressionSyntax>()
        .Any(call => CalledMembers.NameOf(call.Expression) is "Cancel" or "CancelAsync");

    /// <summary>The worker has a loop behind a <c>try</c> block, in which it may take what is left.</summary>
    private bool ExpectsCancellation(SyntaxNode start)
    {
        var type = Frame.Root.OwnerType!;
        var named = start.DescendantNodes().OfType<IdentifierNameSyntax>().SelectMany(name => type.GetMembers(name.Identifier.ValueText)).OfType<IMethodSymbol>();
        return CalledMembers.Reached(named, type, Context.CancellationToken).Append(start).SelectMany(code => code.DescendantNodes()).OfType<TryStatementSyntax>()
            .Any(guarded => guarded.Parent!.DescendantNodes().Any(after => after.SpanStart > guarded.Block.Span.End && after is WhileStatementSyntax or CommonForEachStatementSyntax));
    }
}
