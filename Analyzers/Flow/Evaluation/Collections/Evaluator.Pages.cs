using System;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Loops that take a page of elements each round: <c>for (start = 0; start &lt; list.Count; start += size)</c>, with a loop or a slice from <c>start</c> in it.
/// The pages are an iteration over groups, as those of <c>Chunk</c> are.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The pages that the loop takes, and how wide they are; null where it takes none.</summary>
    private (Value Pages, Value Width)? PagesOf(Value source, Variable start, IOperation at)
    {
        if (at.Syntax.Parent is not StatementSyntax loop || Loops.ConditionOf(loop) != at.Syntax || start.Owner is not ILocalSymbol { Name: var name } ||
            PageSteps.WidthOf(loop, name) is not { } step || !PageSteps.BodyOf(loop)!.DescendantNodes().Where(IsNamed).Any(IsStartAt) ||
            ((!(IsWhole(source) || RangeOf(source) is not null) || S.Object<CopyObject>(Underlying(source)) is null) && S.Object<ContainerObject>(source) is not { Acquires: null }))
        {
            return null;
        }

        return WidthAt(step) is { } width ? (PagesOf(source, at), width) : null;

        bool IsNamed(SyntaxNode? node) => node is IdentifierNameSyntax identifier && identifier.Identifier.ValueText == name;
    }

    /// <remarks>An entry of a copy stands for several as well.</remarks>
    private Value PagesOf(Value source, IOperation at) => S.Object<ContainerObject>(source) is { } container ? GroupsOf(container.IsExact ? container : Forget(container), at.Syntax) : source;

    /// <summary>What the expression says before the loop begins; null where pages of that width are none.</summary>
    private Value? WidthAt(ExpressionSyntax step)
    {
        var width = Context.Graphs.ModelOf(step.SyntaxTree).GetOperation(step, Context.CancellationToken) switch
        {
            { ConstantValue: { HasValue: true, Value: int constant } } => new ConstantValue((long)constant),
            ILocalReferenceOperation local => S.Get(Variable.Of(local.Local)),
            IParameterReferenceOperation parameter => S.Get(Variable.Of(parameter.Parameter)),
            IMemberReferenceOperation { Instance: null or IInstanceReferenceOperation or ILocalReferenceOperation or IParameterReferenceOperation or IFieldReferenceOperation } member and (IFieldReferenceOperation or IPropertyReferenceOperation) => Evaluate(member),
            _ => null,
        };
        return width is ConstantValue { Content: not long or <= 1L } ? null : width;
    }

    /// <summary>A loop, a range or a call that goes on from where the name stands: the element there is not meant.</summary>
    private bool IsStartAt(SyntaxNode name) => IsStartHere(name) ||
        (name.Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax } passed &&
         Context.Graphs.ModelOf(name.SyntaxTree).GetOperation(passed, Context.CancellationToken) is IArgumentOperation { Parameter: { ContainingSymbol: IMethodSymbol callee } start } && IsInlined(callee) &&
         SyntaxOf(callee.OriginalDefinition, Context.CancellationToken) is { } code && Locals.NamesIn(code, start.Name).Any(IsStartHere));

    private static bool IsStartHere(SyntaxNode name)
    {
        return name.Ancestors().TakeWhile(node => node is not StatementSyntax).Any(IsStart);

        bool IsStart(SyntaxNode node) => node switch
        {
            EqualsValueClauseSyntax { Parent.Parent.Parent: ForStatementSyntax } or RangeExpressionSyntax => true,
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression, Parent.Parent: BracketedArgumentListSyntax } sum => CountingLoop.Around(sum).Take(1).Any(inner => StartBeside(sum, inner.Counter) == name),
            ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "GetRange" or "Slice" or "Skip" or "AsSpan" or "AsMemory" or "RemoveRange" } } } => true,
            ArgumentSyntax { Parent.Parent: ObjectCreationExpressionSyntax { Type: GenericNameSyntax { Identifier.ValueText: "Span" or "ReadOnlySpan" or "Memory" or "ReadOnlyMemory" or "ArraySegment" } } } => true,
            _ => false,
        };
    }

    /// <summary>Groups of all elements of the collection; the elements are in both.</summary>
    private ReferenceValue GroupsOf(ContainerObject container, SyntaxNode place, Func<Value, Value>? seen = null)
    {
        var group = MakeContainer(place, container.AllItems, isExact: false, "group");
        if (S.Object(group.Id) is ContainerObject made)
            S.Put(made with { IsMany = true, IsEmpty = false });
        var groups = MakeContainer(place, new[] { seen?.Invoke(group) ?? group }, isExact: false, "grouped");
        if (S.Object(groups.Id) is ContainerObject outer)
            S.Put(outer with { IsEmpty = container.IsEmpty });
        return groups;
    }

    /// <summary>The page that begins at the index, where the index stands at the beginning of one; some of the page where the slice is another.</summary>
    private Value? PageAt(Value source, Value from, Value? to)
    {
        if ((PagedBy(from) ?? PagedBy(to ?? Value.Null)) is not { Width: { } width, Current: { } page } paged || !Bare(source).Equals(Bare(paged.Base ?? source)))
            return null;
        if (from is TermValue { Kind: TermKind.Index } && to is null)
            return new TermValue(TermKind.Slice, SliceKind.Part, source, from);
        return from is TermValue { Kind: TermKind.Index } && to is TermValue { Kind: TermKind.NextIndex, Arguments: [var step] } end && Equals(end.Data, paged.Id) && step.Equals(width)
            ? page
            : new TermValue(TermKind.Slice, SliceKind.Part, page);
    }

    /// <summary><c>list.Skip(start).Take(size)</c>, also of a number for each element; null where that is no page.</summary>
    private Value? PageFrom(Value rest, Value size, IOperation at) => rest switch
    {
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Part, Arguments: [var all, var start] } => PageAt(all, start, Arithmetic(BinaryOperatorKind.Add, start, size, at)),
        TermValue { Kind: TermKind.Projection, Data: null or Written } each when PageFrom(each[0], size, at) is { } page => new TermValue(each.Kind, each.Data, each.Arguments.SetItem(0, page)),
        _ => null,
    };

    /// <summary><c>start += page.Count;</c> goes on by the whole page.</summary>
    private bool IsWidthOf(IterationObject paged, Value length) => length.Equals(paged.Width) ||
        length is TermValue { Kind: TermKind.Size } size && S.Object<ContainerObject>(size[0]) is { } taken && S.Object<ContainerObject>(paged.Current ?? Value.Null) is { } page &&
        (taken.Id == page.Id || taken.AllItems.ToImmutableHashSet().SetEquals(page.AllItems));

    /// <summary>The iteration over pages within which a loop counts from zero to their width: <c>for (var j = 0; j &lt; size; j++) Report(list[start + j]);</c></summary>
    private IterationObject? PageCountedBy(Value index, Value width, IOperation at) =>
        S.Objects.Values.Any(around => around is IterationObject { Width: not null }) && IsLoopCondition(at) && IsIndex(index) && PagedBy(index) is null && IndexVariable(index, at)?.Owner is ILocalSymbol counter
            ? at.Syntax.Parent!.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Select(access => StartBeside(access.ArgumentList.Arguments[0].Expression, counter.Name))
                .SelectMany(start => S.Variables.Where(v => start is not null && IsNamed(start, v.Key.Owner))).Select(start => PagedBy(start.Value)).FirstOrDefault(paged => width.Equals(paged?.Width))
            : null;

    private static ExpressionSyntax? StartBeside(ExpressionSyntax index, string counter) =>
        index.Meant is not BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum ? null : sum.Right.Text == counter ? sum.Left : sum.Left.Text == counter ? sum.Right : null;

    /// <summary>Where a page begins and how far a loop has counted within it are the index of that loop's element; null of other numbers.</summary>
    private Value? InPage(Value start, Value offset) =>
        offset is TermValue { Kind: TermKind.Index, Data: int id } && PagedBy(start) is not null && start.Equals((S.Object(id) as IterationObject)?.From) ? offset : null;

    /// <summary>A loop within another that goes on with its index, to the end or less far: <c>for (var end = Math.Min(i + 32, list.Count); i &lt; end; i++)</c>.</summary>
    private bool StopsEarlier(Value index, Value end, IOperation at) =>
        index is TermValue { Kind: TermKind.NextIndex, Data: int id } && S.Object(id) is IterationObject { Width: null, IsDown: false, Base: { } all } && IsLoopCondition(at) &&
        !S.Variables.Values.Contains(new TermValue(TermKind.Index, id)) && at.Syntax is BinaryExpressionSyntax { Bound.Meant.LesserOf: not null } &&
        end is TermValue { Arguments: var sides } && sides.Any(side => IsSizeOf(side, all));

    /// <summary>The copy whose entries were all taken out.</summary>
    private static Value Bare(Value source) => IsWhole(source) ? Underlying(source) : source;

    /// <summary>The iteration over pages whose index it is.</summary>
    private IterationObject? PagedBy(Value index) =>
        index is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id } && S.Object(id) is IterationObject { Width: not null } paged ? paged : null;

    /// <summary><c>Math.Min(start + size, list.Count)</c> is where the page ends, and so is <c>start + Math.Min(size, list.Count - start)</c>.</summary>
    private Value? EndOfPage(Value one, Value other)
    {
        var (end, size) = PagedBy(one) is not null ? (one, other) : (other, one);
        return end is TermValue { Kind: TermKind.NextIndex } && PagedBy(end) is { Base: { } all } && IsSizeOf(size, all) ? end : null;
    }

    /// <summary>Of <c>left &lt; size ? left : size</c> the side is taken that stands for each page, the last one too; null of any other comparison.</summary>
    private Value? ChoosesPage(BinaryOperatorKind kind, Value left, Value right, IOperation at) =>
        at.Syntax.Parent is ConditionalExpressionSyntax { LesserOf: not null } && (EndOfPage(left, right) ?? LengthOfPage(left, right) ?? AmongFew(at, left, right)) is { } lesser
            ? Value.Boolean((lesser.Equals(left) || (!lesser.Equals(right) && right is ConstantValue)) == kind is BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual)
            : null;

    /// <summary><c>Math.Min(size, list.Count - start)</c>: how many there are on the page.</summary>
    private Value? LengthOfPage(Value one, Value other)
    {
        var (rest, width) = IsRest(one) ? (one, other) : (other, one);
        return IsRest(rest) && PagedBy(((TermValue)rest)[1]) is { Width: { } wide } && wide.Equals(width) ? width : null;

        bool IsRest(Value value) => value is TermValue { Kind: TermKind.Subtract } left && PagedBy(left[1]) is { Base: { } all } && IsSizeOf(left[0], all);
    }
}
