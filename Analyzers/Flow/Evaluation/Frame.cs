using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>One body under analysis: a root, or a private callee seen from one call. One object per call context.</summary>
internal sealed class Frame(IMethodSymbol? method, ISymbol owner, BodyGraph body, Frame? caller, IOperation? call)
{
    /// <summary>The method, accessor, local function or lambda; null for field initialisers.</summary>
    public IMethodSymbol? Method { get; } = method;

    /// <summary>The member as the source declares it: the method, or the field that is initialised.</summary>
    public ISymbol Owner { get; } = owner;

    public BodyGraph Body { get; } = body;

    public ControlFlowGraph Graph => Body.Graph;

    public Frame? Caller { get; } = caller;

    /// <summary>The call in the caller that entered this frame.</summary>
    public IOperation? Call { get; } = call;

    public int Depth { get; } = (caller?.Depth ?? 0) + 1;

    public Frame Root => Caller?.Root ?? this;

    /// <summary>The place in this frame, and the calls that have led here.</summary>
    public IEnumerable<SyntaxNode> PlacesLeadingTo(SyntaxNode place) => Call is null || Caller is null || RanEarlier ? [place] : Caller.PlacesLeadingTo(Call.Syntax).Prepend(place);

    /// <summary>Code of another member that has set a field, and is followed where that is read: no <c>try</c> there is around it.</summary>
    public bool RanEarlier { get; init; }

    /// <summary>Who looks at the end of the task that the call starts, once that was asked.</summary>
    public TaskWatch? Watch { get; set; }

    /// <summary>The block of the caller in which the call stands, for what is live after it.</summary>
    public int CallerBlock { get; set; }

    /// <summary>Of an <see cref="OwnerRun"/>: the type whose members are followed, and whose overrides a member of its base reaches.</summary>
    public INamedTypeSymbol? OwnerType { get; init; }

    public bool IsOwnerRun => OwnerType is not null;

    /// <summary>The contract that the delegate type gives a lambda.</summary>
    public INamedTypeSymbol? DelegateType { get; init; }

    /// <summary>A function that code which is not followed was given: <c>new Timer(_ => Flush())</c>.</summary>
    public bool IsRunByOthers { get; init; }

    /// <summary>Private code that nothing else here calls: what it leaves in fields nobody is told.</summary>
    public bool HasNoCallers { get; init; }

    /// <summary>The block being evaluated.</summary>
    public int Block { get; set; }

    /// <summary>An iterator that runs from one <c>yield return</c> to the next, as its consumer asks for elements.</summary>
    public bool IsStepped { get; init; }

    /// <summary>The call that made the iterator, which may stand before the one that enumerates it, or the lambda that the framework runs.</summary>
    public Making? Made { get; init; }

    /// <summary>Whose code acquires what comes out: the caller, or the one of its callers that made the iterator or lambda.</summary>
    public Frame Receiver => Maker ?? Caller!;

    /// <summary>Where it acquires that: the call, or the one that made the iterator.</summary>
    public SyntaxNode PlaceInReceiver => Maker is null ? Call!.Syntax : Made!.Place;

    /// <summary>Whether the place is in this code or in what called it, and in no function of its own there.</summary>
    public bool IsAround(SyntaxNode place)
    {
        var outer = place.Parent;
        while (outer is not null and not (LocalFunctionStatementSyntax or AnonymousFunctionExpressionSyntax) && outer != Graph.OriginalOperation.Syntax)
            outer = outer.Parent;
        return outer == Graph.OriginalOperation.Syntax || Caller?.IsAround(place) == true;
    }

    private Frame? Maker
    {
        get
        {
            for (var frame = Caller; frame is not null && Made is not null; frame = frame.Caller)
            {
                if (frame.Holds(Made.Place.GetLocation()))
                    return frame;
            }

            return null;
        }
    }

    /// <summary>The place is in this body, or in a function within it.</summary>
    public bool Holds(Location place) => Graph.OriginalOperation.Syntax is var own && own.SyntaxTree == place.SourceTree && own.Span.Contains(place.SourceSpan);

    /// <summary>The collection that a private iterator's <c>yield return</c> fills; null in a root.</summary>
    public Variable YieldsInto => new(this, "yields");

    /// <summary>The framework runs it beside its caller: <c>Task.Run</c>.</summary>
    public bool StartsApart { get; set; }

    /// <summary>The constant arguments that the method was entered with: with other ones it is another method.</summary>
    public string Pattern { get; set; } = string.Empty;

    /// <summary>What is known of calls of the method from within it.</summary>
    public Recursion? Recursion { get; set; }

    /// <summary>The frame in which the method runs already, with the same constants; with no constants, however it was entered.</summary>
    public Frame? Active(IMethodSymbol method, string pattern)
    {
        Frame? nearest = null;
        for (var frame = this; frame is not null; frame = frame.Caller)
        {
            if (!SymbolEqualityComparer.Default.Equals(frame.Method?.OriginalDefinition, method.OriginalDefinition))
                continue;
            if (frame.Pattern == pattern)
                return frame;
            nearest ??= frame;
        }

        return pattern.Length == 0 ? nearest : null;
    }
}
