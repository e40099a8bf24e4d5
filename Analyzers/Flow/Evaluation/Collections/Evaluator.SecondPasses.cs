using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Loops that only take out of a collection what an earlier pass over the same keys, or the same first elements, has dealt with. They do so at once, and do not run.</summary>
internal sealed partial class Evaluator
{
    /// <summary><c>trace.Add(old.Sum(key => pages[key].Bytes)); foreach (var key in old) pages.Remove(key);</c> False of any other loop.</summary>
    private bool RemovesLookedUp(IOperation at)
    {
        if (EachLoopAt(at) is not { Loop.Parent: BlockSyntax block } loop || OnlyCallOf(loop.Body) is not ({ Name.Identifier.ValueText: "Remove" or "TryRemove", Expression: var map }, [var key, ..] arguments) ||
            !loop.IsElement(key.Expression) || arguments.Skip(1).Any(output => output.Expression.Text != "_") || loop.Sequence is not IdentifierNameSyntax keys ||
            !block.Statements.TakeWhile(statement => statement != loop.Loop).Any(earlier => DealsWithEach(earlier, keys, map)) || CollectionNamed(map) is not { IsExact: false } container)
        {
            return false;
        }

        RemoveItem(container, item => CopiesIn(item).Exists(copy => copy.IsDoneInPlace || copy.IsDischarged || NumbersOf(copy.Id).Count > 0) || OthersWith(new ReferenceValue(container.Id), item).Any(other => IsNamed(other.Id)), at);
        CollectNow(at);
        return true;
    }

    /// <summary>The statement goes through all the keys, looks each of them up, and has to do with copies.</summary>
    private bool DealsWithEach(StatementSyntax pass, IdentifierNameSyntax keys, ExpressionSyntax map) =>
        pass.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Any(found => found.Expression.IsSameAs(map) && found.ArgumentList.Arguments is [{ Expression: IdentifierNameSyntax key }] && IsEachOf(keys, key)) &&
        !pass.DescendantNodesAndSelf().Any(node => node is IfStatementSyntax or ConditionalExpressionSyntax or SwitchStatementSyntax) &&
        (pass.DescendantTokens().Any(token => token.ValueText is "Dispose" or "DisposeAsync" or "Select") ||
         (pass.FirstAncestorOrSelf<MemberDeclarationSyntax>() is { } member && Contracts.MentionsIn(member).Any(place => pass.Span.Contains(place) && pass.FindToken(place).ValueText != map.Text)));

    private static bool IsEachOf(IdentifierNameSyntax keys, IdentifierNameSyntax key) => key.Ancestors().Any(around => around switch
    {
        SimpleLambdaExpressionSyntax { Parent.Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Sum" or "ForEach" or "Select" } query } } each =>
            each.Parameter.Identifier.ValueText == key.Text && query.Expression.IsSameAs(keys),
        _ => Loops.AsEach(around) is { } loop && loop.Sequence.IsSameAs(keys) && loop.IsElement(key),
    });

    /// <summary><c>trace.Add(queue.Take(n).Sum(page => page.Bytes)); for (var i = 0; i &lt; n; i++) queue.Dequeue();</c> False of any other loop.</summary>
    private bool RemovesFirst(Value count, IOperation at)
    {
        if (at.Syntax.Parent is not ForStatementSyntax loop || CountingLoop.StepOf(loop)?.By != 1 ||
            OnlyCallOf(loop.Statement) is not (({ Name.Identifier.ValueText: "Dequeue" or "RemoveFirst" }, []) or ({ Name.Identifier.ValueText: "RemoveAt" }, [{ Expression: LiteralExpressionSyntax { Token.Value: 0 } }])) ||
            CollectionNamed(OnlyCallOf(loop.Statement)!.Value.Called.Expression) is not { Segments: [var first, ..] } queue || !count.Equals(first.End) || SliceOf(new ReferenceValue(queue.Id), Value.Zero, count, at) is not ReferenceValue head)
        {
            return false;
        }

        RemoveSlice(new ReferenceValue(queue.Id), head, at);
        return true;
    }

    private ContainerObject? CollectionNamed(ExpressionSyntax name) => S.Object<ContainerObject>(Indexed(name, Context.Graphs.ModelOf(name.SyntaxTree)));

    private static (MemberAccessExpressionSyntax Called, SeparatedSyntaxList<ArgumentSyntax> Arguments)? OnlyCallOf(StatementSyntax body) =>
        body.Parts is [ExpressionStatementSyntax { Expression: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax called } call }] ? (called, call.ArgumentList.Arguments) : null;
}
