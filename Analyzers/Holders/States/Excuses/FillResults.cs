using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Remembers, along one chain, the <c>bool</c> that each call returns when it has filled its caller's buffer.</summary>
internal sealed class FillResults
{
    private readonly Dictionary<FlowFunction, (FlowCall Call, bool Result)> _fills = [];
    private Link? _previous;

    /// <summary><c>if (cache.TryRead(id, buffer)) return; Load(buffer); _log.Add(buffer.ToArray());</c></summary>
    public bool IsOnlyAfterMiss(Link read)
    {
        if (!_fills.TryGetValue(read.Function, out var fill))
            return false;

        var (control, call) = (read.Function.Control, fill.Call);

        // while (cache.TryRead(id++, output)) { } ends with a miss, and leaves the hits in the buffer.
        var followsLoop = control.IsInLoop(call.Syntax) && !control.IsInLoop(read.Syntax);

        // A copy of the buffer has one chain, however many calls may have filled it.
        var hasSecondTry = read.Function.Calls.Exists(other =>
            other != call && SymbolFacts.Same(other.Method, call.Method) && control.IsBefore(other.Syntax, read.Syntax)
        );
        return !followsLoop
            && !hasSecondTry
            && control.IsBefore(call.Syntax, read.Syntax)
            && !Reaches(read.Function, call.Syntax, read.Syntax);
    }

    /// <summary>Takes the next link at which the bytes move.</summary>
    public void Add(Link link)
    {
        if (
            link is { Role: LinkRole.Return, Step.Payload.Write: not null, Call: { } call }
            && _previous is { Function.IsLambda: false } write
            && ResultAfter(write) is { } result
        )
            _fills[link.Function] = (call, result);
        _previous = link;
    }

    /// <summary>Null unless each path from the write returns the same value.</summary>
    private bool? ResultAfter(Link write)
    {
        var callee = write.Function;
        if (callee.Symbol.ReturnType.SpecialType != SpecialType.System_Boolean)
            return null;

        var values =
            from result in callee.Control.Results
            where result.Syntax.Contains(write.Syntax) || Reaches(callee, write.Syntax, result.Syntax)
            select result.ConstantValue.Value as bool?
                ?? callee.Code.Evaluate(result, KnownIn(callee))
                ?? callee.ValueOnWayTo(write.Syntax, result);
        return values.Distinct().ToList() is [var only] ? only : null;
    }

    private bool Reaches(FlowFunction function, SyntaxNode start, SyntaxNode end) =>
        function.PathSearchFor([], KnownIn(function)).Between(start, end) is not null;

    private Func<IOperation, bool?> KnownIn(FlowFunction function) =>
        test => _fills.TryGetValue(function, out var fill) && test.Syntax == fill.Call.Syntax ? fill.Result : null;
}
