using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What a change of a collection means for the queries over it: one that was written down, <c>pages.Select(page => page.Bytes).ToList()</c>, stays as it was; one that waits in a
/// variable, <c>var old = pages.Where(IsOld);</c>, will not come to what is gone by then.
/// </summary>
internal sealed partial class Evaluator
{
    private Value? WithQueriesOver(Value collection, IInvocationOperation call, System.Func<Value?> run)
    {
        if (call is not { Instance: { } changed, TargetMethod.Name: var name } || !s_changing.Contains(name))
            return run();
        foreach (var sizes in S.Variables.Values.OfType<TermValue>().Where(held => held is { Kind: TermKind.Projection, Data: Written } && held[0].Equals(collection)).Distinct().ToArray())
            OwnCopies(sizes, call);
        var result = run();
        if (!S.IsDead && name is "Clear" or "RemoveAll" or "RemoveRange" && S.Object<ContainerObject>(collection) is { } left)
            NarrowQueries(left, changed.Syntax, call);
        return result;
    }

    private void NarrowQueries(ContainerObject left, SyntaxNode named, IOperation at)
    {
        foreach (var variable in S.Variables.ToArray())
        {
            if (variable.Key.Owner is ILocalSymbol { Type.Name: "IEnumerable" or "IOrderedEnumerable" } local && S.Object<ContainerObject>(Underlying(variable.Value)) is { Acquires: null } shown && shown.Id != left.Id &&
                SyntaxOf(local, Context.CancellationToken) is VariableDeclaratorSyntax { Initializer.Value: var query } && Locals.UsesOf(query).Length > 0 && IsQueryOver(query, named))
            {
                S.Put(InEach(shown, items => items.Where(left.AllItems.Contains)) with { IsEmpty = null });
                CollectNow(at);
            }
        }
    }

    /// <summary>It shows elements of the collection as that is when they are asked for.</summary>
    private static bool IsQueryOver(ExpressionSyntax query, SyntaxNode collection) =>
        query is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: var source, Name.Identifier.ValueText: var name } } &&
        name is "Where" or "Take" or "Skip" or "TakeWhile" or "SkipWhile" or "Select" or "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" &&
        ((collection is ExpressionSyntax changed && (source is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Values" } values ? values.Expression : source).IsSameAs(changed)) || IsQueryOver(source, collection));
}
