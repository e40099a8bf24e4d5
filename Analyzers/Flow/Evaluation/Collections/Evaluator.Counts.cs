using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// How many elements a list or dictionary has, where code tells by counting along, <c>for (var i = 0; i &lt; count; i++) pages.Add(…);</c>, or by adding one for each
/// element of another sequence: a later loop that runs as often comes to each of them once.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>One more than there were.</summary>
    private Value? CountAfterAdding(ContainerObject before, IOperation at, bool isByKeys = false) =>
        before.Length is not null && !isByKeys ? null
        : (before.Count ?? SizeOf(new ReferenceValue(before.Id)) as ConstantValue) is { } count ? Arithmetic(BinaryOperatorKind.Add, count, Value.One, at)
        : null;

    /// <summary>Another collection with the same elements: as many as code has found in the first, if it has kept that number.</summary>
    private ReferenceValue Snapshot(ContainerObject source, IOperation call)
    {
        var made = MakeContainer(call.Syntax, source.AllItems, source.IsExact);
        if (SizeOf(new ReferenceValue(source.Id)) is TermValue { Kind: TermKind.Size } size && S.Variables.Values.Any(kept => kept.Contains(size.Equals)))
            S.Put(S.Object<ContainerObject>(made)! with { Count = size });
        return made;
    }

    /// <summary>Code that counted along has counted so many.</summary>
    private bool IsCounted(Value source, Value count) => S.Object<ContainerObject>(source) is { Length: null } && HasCounted(source, count);

    private bool HasCounted(Value source, Value count) =>
        S.Object<ContainerObject>(source)?.Count is { } counted && (counted.Equals(count) || IsSameKey(counted, AsCounted(count)));

    /// <summary>The size of a collection as code has counted it along.</summary>
    private Value AsCounted(Value count) => count is TermValue { Kind: TermKind.Size } size && S.Object<ContainerObject>(size[0])?.Count is { } same ? same : count;

    /// <summary>A loop over a sequence of which nothing else is known comes to its next element, or to its end: what got one element each round has as many.</summary>
    private void CountRound(IterationObject iteration, Value source, IOperation at, bool isOver)
    {
        if (source is not (UnknownValue or TermValue { Kind: TermKind.Member }) || IsFiltered(iteration.Source))
            return;
        var rounds = new TermValue(TermKind.Index, iteration.Id);
        foreach (var container in S.Objects.Values.OfType<ContainerObject>().Where(c => c.Acquires is null && (c.Length is null || c.KeysFrom is not null || IsUnfilled(c))).ToArray())
        {
            if (CountDown(container, iteration, isOver))
                continue;
            var isFirst = !iteration.HasPassed && (container.Count?.Equals(Value.Zero) ?? IsUnfilled(container));
            var isNext = isFirst || (container.Count is TermValue { Kind: TermKind.NextIndex, Arguments.Length: 0 } next && Equals(next.Data, iteration.Id));
            if (!isNext && container.Count?.Contains(part => part is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id } && id == iteration.Id) != true)
                continue;
            S.Put(container with { Count = !isNext ? null : isOver ? LengthOf(source, at) : rounds });
        }
    }

    /// <summary>What got an element for each of a sequence, and gives one away in each round of a loop over the same sequence, is empty at the loop's end.</summary>
    private void BeginCountDown(int iteration, Value sequence, IOperation at)
    {
        if (sequence is not (UnknownValue or TermValue { Kind: TermKind.Member }) || !TakesOne(at))
            return;
        foreach (var filled in S.Objects.Values.OfType<ContainerObject>().Where(c => c.Count is not null && c.Count.Equals(LengthOf(sequence, at))).ToArray())
            S.Put(filled with { Count = LeftIn(filled.Count!, new TermValue(TermKind.Index, iteration)) });
    }

    private static TermValue LeftIn(Value all, TermValue round) => new(TermKind.Subtract, null, all, round);

    private bool CountDown(ContainerObject container, IterationObject iteration, bool isOver)
    {
        if (container.Count is not TermValue { Kind: TermKind.Subtract } left || left[1] is not TermValue { Data: int id } round || id != iteration.Id)
            return false;
        if (iteration.HasPassed && round.Kind == TermKind.Index)
            S.Put(container with { Count = null });
        else if (!isOver)
            S.Put(container with { Count = LeftIn(left[0], new TermValue(TermKind.Index, id)), IsEmpty = container.IsExact ? container.IsEmpty : false });
        else if (container.IsExact && container.AllItems.Any())
            S.IsDead = true;
        else
            Assumptions.BecomeEmpty(S, new ReferenceValue(container.Id));
        return true;
    }

    /// <summary>The loop takes something out of some collection.</summary>
    private bool TakesOne(IOperation at) =>
        EachLoopAt(at) is { } loop && loop.Body.DescendantTokens().Any(token => token.Text is "Dequeue" or "Pop" or "TryDequeue" or "TryPop" or "RemoveFirst" or "RemoveLast" or "Take" or "TryTake");

    /// <summary>One fewer than are left in this round.</summary>
    private static Value? CountAfterTaking(ContainerObject before) =>
        before.Count is TermValue { Kind: TermKind.Subtract } left && left[1] is TermValue { Kind: TermKind.Index } round ? LeftIn(left[0], new TermValue(TermKind.NextIndex, round.Data)) : null;

    /// <summary>The sequence that a dictionary has got its keys from, this one too, and what of an element the key is: itself, or <c>region.Id</c>.</summary>
    private TermValue? KeysAfterAdding(ContainerObject before, Value key)
    {
        if (key is ConstantValue ||
            S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => i is { Source: UnknownValue or TermValue { Kind: TermKind.Member }, Current: UnknownValue current } && key.Contains(part => part.Equals(current))) is not { } iteration)
        {
            return null;
        }

        var keys = new TermValue(TermKind.KeyOf, null, iteration.Source, key.Rewrite(part => part.Equals(iteration.Current) ? AnyElement : null));
        return keys.Equals(before.KeysFrom) || IsUnfilled(before) ? keys : null;
    }

    /// <summary>Nothing has been put into it: an array of so many slots, too.</summary>
    private static bool IsUnfilled(ContainerObject container) => !container.AllItems.Any() && (container.IsExact || Value.Zero.Equals(container.Filled));

    /// <summary>A loop over the sequence that dictionaries have got their keys from comes to each of their elements, too.</summary>
    private void BeginByKeys(int iteration, Value sequence, IOperation at)
    {
        if (sequence is not (UnknownValue or TermValue { Kind: TermKind.Member }))
            return;
        foreach (var filled in S.Objects.Values.OfType<ContainerObject>().Where(c => c.KeysFrom is TermValue keys && keys[0].Equals(sequence)).Select(c => new ReferenceValue(c.Id)).ToArray())
        {
            if (CopiesIn(filled).Count > 0 && HasCounted(filled, LengthOf(sequence, at)))
                BeginBeside(iteration, filled);
        }
    }

    /// <summary>What stands in the dictionary under the key of the element that the loop over its keys stands at.</summary>
    private Value? UnderCurrentKey(ContainerObject container, Value key) =>
        container.KeysFrom is TermValue keys && S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => i.Beside != 0 && i.Source.Equals(new ReferenceValue(container.Id))) is { Current: { } item, Beside: var leading } &&
        S.Object(leading) is IterationObject { Current: { } current } && key.Equals(keys[1].Rewrite(part => part.Equals(AnyElement) ? current : null)) && container.AllItems.Contains(item)
            ? item
            : null;

    /// <summary>The number of elements of the sequence that a <c>foreach</c> runs over, as the code would ask for it.</summary>
    private Value LengthOf(Value source, IOperation at) =>
        LengthOfRange(source) is { } count ? count :
        (EachLoopAt(at)?.Sequence ?? at.Syntax.FirstAncestorOrSelf<CommonForEachStatementSyntax>()?.Expression) is { } sequence && LengthMember(Context.Graphs.ModelOf(sequence.SyntaxTree).GetTypeInfo(sequence, Context.CancellationToken).Type) is { } length
            ? AsFound(source, length)
            : new UnknownValue(Ids.Of(null, source, "length"));

    /// <summary>
    /// The size of something unknown that a <c>foreach</c> runs over, where code asks for it before, <c>if (ids.Count == 0) return;</c>, or after: whether the loop runs at all depends on it.
    /// </summary>
    private Value? AskedSizeOf(Value source, IOperation at)
    {
        if (source is not (UnknownValue or TermValue { Kind: TermKind.Member or TermKind.Operator }))
            return null;
        if (RangeOfNumbers(source) is var (_, count))
            return count;
        Value? asked = null;
        var map = source is TermValue { Data: IPropertySymbol { Name: "Keys" or "Values" }, Subject: { } whole } ? whole : null;
        foreach (var condition in S.Facts.Keys)
            condition.Visit(part => asked ??= part is TermValue { Data: IPropertySymbol { Name: "Count" or "Length" }, Subject: { } subject } && (subject.Equals(source) || subject.Equals(map)) ? part : null);
        return asked ?? (NamesAfter(at.Syntax).Overlaps(s_sizeQuestions) && LengthOf(source, at) is TermValue { Data: IPropertySymbol } length ? length : null);
    }

    /// <summary>What is raised for each element, <c>ids.Select(id => new Row(++number, id))</c>, is not raised where there is none.</summary>
    private static bool CountsAlong(Value selector) =>
        selector is TermValue { Data: IMethodSymbol function } && function.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is AnonymousFunctionExpressionSyntax lambda &&
        lambda.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => Writes.IsTarget(name) && name.Parent is PrefixUnaryExpressionSyntax or PostfixUnaryExpressionSyntax or AssignmentExpressionSyntax);

    private bool IsPerhapsEmpty(Value source, IOperation at) =>
        source is UnknownValue or TermValue { Kind: TermKind.Member } && !IsKnownNonEmpty(source) && (AskedSizeOf(source, at) is { } size ? !Choose(LessThan(Value.Zero, size, at)) : !_choices.Either());

    private static readonly string[] s_sizeQuestions = { "Count", "Length", "Any" };

    /// <summary><c>ids.Any()</c> and <c>ids.Count()</c> ask something unknown that has a size for that.</summary>
    private Value? SizeQuestion(IInvocationOperation call, Value source)
    {
        if (call.TargetMethod.Name is not ("Any" or "Count") || call.Arguments is not [{ Value: var asked }] || LengthMember(asked is IConversionOperation { Operand: var list } ? list.Type : asked.Type) is not { } length)
            return null;
        var size = AsFound(source, length);
        return call.TargetMethod.Name == "Any" ? Not(Equality(size, Value.Zero)) : size;
    }

    private static IPropertySymbol? LengthMember(ITypeSymbol? type)
    {
        if (type is null)
            return null;
        var types = type is IArrayTypeSymbol { BaseType: { } array } ? new[] { array } : type.AllInterfaces.AsEnumerable<ITypeSymbol>().Prepend(type);
        return types.SelectMany(t => t.GetMembers("Length").Concat(t.GetMembers("Count"))).OfType<IPropertySymbol>().FirstOrDefault();
    }
}
