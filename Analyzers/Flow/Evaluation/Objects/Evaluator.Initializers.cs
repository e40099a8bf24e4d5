using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a declaration takes, <c>readonly Batch _first = cache.Take();</c>, a constructor may report: the two are one piece of code.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Follows the initializer, and then each constructor from where it ends; false where the field answers for all itself, or a constructor does not name it.</summary>
    public bool GoesOnInConstructors(Frame initializer, IReadOnlyList<State> entries)
    {
        var member = initializer.Owner;
        if (ConstructorsAfter(member) is not { Length: > 0 } constructors)
            return false;
        var initialized = Run(initializer, entries);
        foreach (var constructor in constructors)
        {
            var frame = new Frame(constructor, constructor, Context.Graphs.Of(constructor, Context.CancellationToken)!, null, null);
            Finish(frame, Run(frame, initialized.Normal.Select(state => state.Clone())));
        }

        initialized.Normal.Clear();
        Finish(initializer, initialized);
        Verdict.KeepThoseOf(initializer);
        return true;
    }

    private IMethodSymbol[] ConstructorsAfter(ISymbol member)
    {
        if (member.ContainingType is not { } type || Contracts.For(member).Owns is { Portion: MemoryPortion.All })
            return [];
        var first = (member.IsStatic ? type.StaticConstructors : type.InstanceConstructors).Where(constructor => !CallsOwnConstructor(constructor)).ToArray();
        return first.All(Names) ? first : [];

        bool Names(IMethodSymbol constructor) => Context.Graphs.Of(constructor, Context.CancellationToken) is { Graph.OriginalOperation.Syntax: ConstructorDeclarationSyntax } &&
            CalledMembers.Reached([constructor], type, Context.CancellationToken).Any(code => Identifiers.UsesIn(code, member.Name).Any());
    }
}
