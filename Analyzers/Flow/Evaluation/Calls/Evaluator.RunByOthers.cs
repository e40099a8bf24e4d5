using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Functions that code which is not followed was given, <c>_timer = new Timer(_ => Flush(), …);</c>, and runs when it likes.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Those that the root gave away. What an object's disposal gives away is a part of the disposal.</summary>
    public HashSet<IMethodSymbol> RunByOthers { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>Asked where it matters: it takes a look through the whole type.</summary>
    private readonly Dictionary<ISymbol, SyntaxNode?> _givenAwayAt = new(SymbolEqualityComparer.Default);

    /// <summary>Lambdas that were followed where they are written, <c>stale.ForEach(key => _pages.Remove(key))</c>: what they take out of owned fields is known better there.</summary>
    public HashSet<IMethodSymbol> RunInPlace { get; } = new(SymbolEqualityComparer.Default);

    private void NoteRunByOthers(IMethodSymbol function)
    {
        if (!IsInDisposal())
            RunByOthers.Add(function);
    }

    /// <summary>What the function leaves in the owned field the disposal comes to as well.</summary>
    private bool IsLeftToDisposal(ISymbol owned, IMethodSymbol function) => IsAskedByDisposal(owned) && IsLeftAlone(owned, function);

    /// <summary>Whoever gave the function away does not look at the field after that, and so cannot have emptied it: <c>Dispatcher.Invoke(Flush); _batch = null;</c> does.</summary>
    private bool IsLeftAlone(ISymbol owned, IMethodSymbol function)
    {
        IEnumerable<SyntaxNode?> places = function.MethodKind is MethodKind.Ordinary or MethodKind.LocalFunction ? new PassedConstants(Context).HandedOverAt(function) : new[] { SyntaxOf(function, Context.CancellationToken) };
        return places.All(place => place is not null && (place.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } giver || giver is ConstructorDeclarationSyntax ||
                                                         !giver.DescendantTokens().Any(token => token.SpanStart > place.Span.End && token.ValueText == owned.Name)));
    }

    /// <summary>Where a private method is given to code that is not followed and keeps it: <c>_timer = new Timer(Flush, …);</c>, <c>bus.Full += Flush;</c></summary>
    private SyntaxNode? GivenAwayAt(IMethodSymbol method)
    {
        if (method.MethodKind != MethodKind.Ordinary)
            return null;
        if (!_givenAwayAt.TryGetValue(method, out var place))
            _givenAwayAt.Add(method, place = new PassedConstants(Context).HandedOverAt(method).FirstOrDefault(IsKeptByOthers));
        return place;
    }

    private bool IsKeptByOthers(SimpleNameSyntax name)
    {
        var use = Context.Graphs.ModelOf(name.SyntaxTree).GetOperation(name.Qualified, Context.CancellationToken)?.Parent;
        while (use is IDelegateCreationOperation or IConversionOperation)
            use = use.Parent;
        return use switch
        {
            IEventAssignmentOperation { Adds: true, EventReference: IEventReferenceOperation { Event: var raised } } => !IsPrivate(raised),
            IArgumentOperation { Parameter: { } parameter, Parent: IObjectCreationOperation { Constructor: { } constructor } } => constructor.ContainingType.Name is not ("Thread" or "Task" or "Lazy") && !IsPrivate(constructor) && Keeps(constructor, parameter.Ordinal),
            _ => false,
        };
    }
}
