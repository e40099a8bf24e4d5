using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a loop takes elements of by its index: one collection, or several of the same size that it goes through side by side.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The collection or copy whose elements the loop takes by the index; of several that with the copies, null where they are not as long as each other.</summary>
    private Value? IndexedBy(Variable index, IOperation at, bool isPast = false)
    {
        var all = IndexedIn(index, at, isPast);
        if (all.Count <= 1)
            return all.FirstOrDefault();

        // Beside copies, names or numbers may stand under the same index.
        var filled = all.Where(one => CopiesIn(one).Count > 0).ToArray();
        if (filled.Length == 0)
            filled = all.Where(one => S.Object<ContainerObject>(one)?.Present.Any(Rows.IsNumber) == true).ToArray();
        return filled.Length > 0 && filled.Skip(1).All(other => AreAsLong(filled[0], other)) ? filled[0] : null;
    }

    private List<Value> IndexedIn(Variable index, IOperation at, bool isPast = false)
    {
        var found = new List<Value>();
        if (index.Owner is not ILocalSymbol { Name: var name } || at.Syntax.Ancestors().SkipWhile(node => node is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalAndExpression }).FirstOrDefault() is not { } asked)
            return found;
        var loop = Loops.LeftAtStartBy(at.Syntax)?.Loop ?? asked;
        var model = Context.Graphs.ModelOf(loop.SyntaxTree);
        foreach (var access in loop.DescendantNodes().OfType<ElementAccessExpressionSyntax>())
        {
            if (access.ArgumentList.Arguments is not [{ Expression: var argument }] || IndexIn(argument) is not { Identifier.Text: var text } || text != name)
                continue;

            // Under a new key a dictionary gets another element.
            if (access.Parent is AssignmentExpressionSyntax write && write.Left == access && model.GetTypeInfo(access.Expression).Type is INamedTypeSymbol { TypeArguments.Length: 2 })
                continue;
            if (Indexed(access.Expression, model) is { } all && (Writes.IsTarget(access) ? all : ElementsOf(all)) is ReferenceValue value &&
                S.Object(value.Id) is CopyObject or ContainerObject { Acquires: null } && !found.Contains(value))
                found.Add(value);
        }

        return found.Concat(AskedByKey(loop, name, model)).Distinct().ToList();

        IdentifierNameSyntax? IndexIn(ExpressionSyntax argument) => argument switch
        {
            PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PreDecrementExpression } lowered when isPast => lowered.Operand as IdentifierNameSyntax,
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression } beside when isPast => beside.Left as IdentifierNameSyntax ?? beside.Right as IdentifierNameSyntax,
            PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.IndexExpression } fromEnd when isPast => fromEnd.Operand as IdentifierNameSyntax,
            PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PostIncrementExpression } passed => passed.Operand as IdentifierNameSyntax,
            _ => argument.Meant is IdentifierNameSyntax { Identifier.Text: var meant } counter && meant == name ? counter : argument as IdentifierNameSyntax,
        };
    }

    /// <summary>What has the elements of a list in the same places: the copy whose entries it has, the copies whose sizes it has. An array may be longer.</summary>
    private Value ElementsOf(Value list) => S.Object<ContainerObject>(list)?.Length is not null ? list : IsOneToOne(list) ? Underlying(list) : Bare(AsEntries(list));

    private Value? Indexed(ExpressionSyntax collection, SemanticModel model) => model.GetSymbolInfo(collection).Symbol switch
    {
        { Kind: SymbolKind.Local or SymbolKind.Parameter } symbol => S.Get(Variable.Of(symbol)),
        { Field: not null } when model.GetOperation(collection) is IMemberReferenceOperation { Instance: null or IInstanceReferenceOperation } field => Evaluate(field),

        // `batch.Entries[i]`
        { Kind: SymbolKind.Field or SymbolKind.Property } member when collection is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax owner } && model.GetOperation(collection) is { Type: { } type } read =>
            ViewOfEntries(Indexed(owner, model), member, type, read),

        // `rows[row][column]`
        _ when collection is ElementAccessExpressionSyntax { Expression: IdentifierNameSyntax, ArgumentList.Arguments: [{ Expression: IdentifierNameSyntax }] } && model.GetOperation(collection) is { } row => Evaluate(row),
        _ => null,
    };

    private bool AreAsLong(Value one, Value other) => SizeOf(one) is { } size && IsSizeOf(size, other);

    /// <summary>Other collections with copies, and as many, that the loop goes through by the same index.</summary>
    private void BeginBeside(int iteration, Value source, List<Value> indexed)
    {
        foreach (var other in indexed.Where(other => !other.Equals(source) && S.Object<ContainerObject>(other) is not null && CopiesIn(other).Count > 0 && AreAsLong(source, other)))
        {
            BeginBeside(iteration, (ReferenceValue)other);
        }
    }

    private void BeginBeside(int iteration, ReferenceValue other)
    {
        var id = Ids.Of(null, (iteration, other.Id), "beside");
        Begin(id, other, isPart: false);
        if (S.Object(id) is IterationObject begun)
            S.Put(begun with { Beside = iteration });
    }

    /// <summary>The next element of each: they end together.</summary>
    private Value MoveAbreast(int id, IOperation at)
    {
        var isThere = MoveNext(id, at);
        foreach (var other in S.Objects.Values.OfType<IterationObject>().Where(i => i.Beside == id).ToArray())
        {
            if (!S.IsDead && !MoveNext(other.Id, at).Equals(isThere))
                S.IsDead = true;
        }

        return isThere;
    }

    /// <summary>The element of the collection that stands beside the one that the loop's index stands at.</summary>
    private Value? BesideCurrent(int iteration, Value collection) =>
        S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => i.Beside == iteration && i.Source.Equals(collection))?.Current;
}
