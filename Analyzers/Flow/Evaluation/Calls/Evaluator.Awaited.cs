using System;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Copies that come out of awaited code by another way than its result: <c>await Task.Run(() => batch = cache.Take());</c></summary>
internal sealed partial class Evaluator
{
    /// <summary>What the code makes that is being awaited.</summary>
    private Func<CopyObject, bool>? _isMadeByAwaited;

    /// <summary>An object of a private type is awaited as the task whose awaiter it gives: <c>public TaskAwaiter&lt;Batch> GetAwaiter() => _task.GetAwaiter();</c></summary>
    private Value AsAwaited(Value awaited, IAwaitOperation await) =>
        awaited is ReferenceValue && StepsOf(await).GetAwaiterMethod is { IsExtensionMethod: false } start && IsSystem(start.ReturnType) && IsInlined(start) &&
        Inline(start, await, awaited, [], []) is TermValue { Kind: TermKind.Task } task ? task : awaited;

    private Value EvaluateAwaited(IOperation operation, Func<CopyObject, bool> isMadeThere)
    {
        var outer = _isMadeByAwaited;
        _isMadeByAwaited = copy => isMadeThere(copy) || outer?.Invoke(copy) == true;
        var task = Evaluate(operation);
        _isMadeByAwaited = outer;
        return task;
    }

    /// <summary>Another task that is awaited together with this code made the copy: <c>await Task.WhenAll(LoadLeft(), LoadRight());</c></summary>
    private bool IsMadeBeside(CopyObject copy) => _isMadeByAwaited?.Invoke(copy) == true && !IsWithin(copy.Site.Frame, Frame);

    /// <summary>Which copies the awaited code makes itself, so that they are not held while it runs. Those that earlier rounds of a loop made are.</summary>
    private Func<CopyObject, bool> MadeBy(IAwaitOperation await)
    {
        var isAgain = S.Copies.Any(copy => copy.IsPending && IsMadeIn(await.Operation, copy.Site));
        return copy => !(isAgain && copy.IsMany) && IsMadeIn(await.Operation, copy.Site);
    }

    /// <summary>The place is in a lambda there, or a call of an asynchronous method; what is only passed to the call was made before.</summary>
    private static bool IsMadeIn(IOperation awaited, AcquisitionSite site)
    {
        var (syntax, place) = (awaited.Syntax, site.Location.SourceSpan);
        if (site.Location.SourceTree != syntax.SyntaxTree || !syntax.Span.Contains(place))
            return false;
        return syntax.FindNode(place, getInnermostNodeForTie: true).Ancestors().TakeWhile(node => node != syntax).OfType<AnonymousFunctionExpressionSyntax>().Any() ||
               awaited.DescendantsAndSelf().OfType<IInvocationOperation>().Any(call => call.Syntax.Span == place && call.TargetMethod.IsAsync);
    }
}
