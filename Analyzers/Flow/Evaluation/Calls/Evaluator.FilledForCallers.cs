using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What private code has put into its callers' variables, <c>rented = cache.Rent(); if (size > most) throw …;</c>, is there although it throws. Each caller is followed into it, and shows what
/// becomes of that.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, bool> _fillsForCallers = new(SymbolEqualityComparer.Default);

    private bool FillsForCallers(IMethodSymbol? method, State left)
    {
        if (method is null || !IsPrivate(method) || !(method.MethodKind is MethodKind.LocalFunction or MethodKind.LambdaMethod || method.Parameters.Any(p => p.RefKind is RefKind.Out or RefKind.Ref)) ||
            !left.Copies.Any(copy => !copy.IsBorrowed && (copy.IsPending || copy.NeedsRelease)))
        {
            return false;
        }

        if (!_fillsForCallers.TryGetValue(method.OriginalDefinition, out var fills))
            _fillsForCallers.Add(method.OriginalDefinition, fills = method.MethodKind == MethodKind.LambdaMethod || new PassedConstants(Context).AreAllFollowed(method.OriginalDefinition));
        return fills;
    }

    /// <summary>The callee throws: what it has put into the caller's variables is the caller's from here on.</summary>
    private void LeaveFilled(Frame frame, State state)
    {
        if (!FillsForCallers(frame.Method, state))
            return;
        var filled = new List<CopyObject>();
        Within(state, () => filled.AddRange(state.Variables.Where(v => v.Key.Owner is ILocalSymbol or IParameterSymbol).SelectMany(v => CopiesIn(v.Value))));
        foreach (var copy in filled.Where(copy => !copy.IsBorrowed && IsWithin(copy.Site.Frame, frame)))
        {
            // What the callee leaves where it returns is acquired at its call, and may be reported there.
            var site = AtCall(copy.Site, frame, argument: null, stays: true);
            Verdict.Of(site).AnyMove = true;
            state.Put(copy with { Site = site });
        }
    }
}
