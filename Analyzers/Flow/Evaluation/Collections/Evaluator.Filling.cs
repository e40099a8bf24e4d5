using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Collections that take all elements of another sequence, which may be one that nothing is known of, and arrays that a callee writes into: <c>stream.ReadExactly(header)</c>.
/// </summary>
internal sealed partial class Evaluator
{
    private static readonly HashSet<string> s_fillable =
        ["List", "IList", "ICollection", "Collection", "LinkedList", "Dictionary", "IDictionary", "ConcurrentDictionary", "HashSet", "ISet", "Queue", "PriorityQueue", "Stack", "SortedSet", "SortedList", "SortedDictionary", "StrongBox"];

    /// <summary><c>new Queue&lt;int&gt;(ids)</c>.</summary>
    private static bool TakesElements(IObjectCreationOperation creation) =>
        creation.Constructor?.Parameters.Any(p => p.Type.SpecialType != SpecialType.System_String && TypeShapes.SequenceElement(p.Type) is not null) == true;

    /// <summary>It was filled with any number of things that are no copies, <c>new Queue&lt;int&gt;(ids)</c>, of which nothing is known.</summary>
    private bool HoldsOthers(ContainerObject container, IOperation at) =>
        !container.IsExact && container.IsEmpty != true && !container.AllItems.Any() &&
        at is IInvocationOperation { TargetMethod.ContainingType.TypeArguments: [var element, ..] } && !Context.Shapes.Of(element).HasCopies;

    private void AddAll(Value target, Value source, IOperation at)
    {
        var all = Enumerate(source, at);
        if (EntriesIn(all) is { } entries)
            AddItem(target, entries, at);
        if (IsOfKeys(all))
            return;
        if (S.Object<ContainerObject>(Underlying(all)) is not { } container)
        {
            // Any number of things that are no copies, or of entries.
            if (S.Object<ContainerObject>(target) is { } now)
                S.Put(now with { IsExact = false, IsEmpty = now.IsEmpty == false ? false : null, Count = null });
            return;
        }

        if (HasEntries(Underlying(all)))
        {
            foreach (var item in Seen(container, all))
                AddItem(target, item, at);
            return;
        }

        var isPart = IsPartial(all);
        foreach (var item in Shown(container, all, at))
            AddItem(target, item, at);
        if (!isPart)
            _storedInWhole.UnionWith(CopiesIn(all).Select(copy => Where(at, copy.Site).Location));
        if ((!container.IsExact || isPart) && S.Object<ContainerObject>(target) is { } filled)
            S.Put(filled with { IsExact = false, IsEmpty = container.IsEmpty == false ? false : null, Count = null });
    }

    /// <summary>A list in a field that one member alone uses, and clears first, <c>_dead.Clear();</c>, is as good as a local one from there on. False of any other.</summary>
    private bool BeginScratch(IInvocationOperation clear, Value? list)
    {
        if (list is not TermValue { Kind: TermKind.Member, Data: IFieldSymbol { IsReadOnly: true, DeclaredAccessibility: Accessibility.Private } field, Arguments: [var instance] } ||
            !s_fillable.Contains(field.Type.Name) || Frame.Root.Method is not { IsAsync: false } member ||
            CalledMembers.Reached([member], field.ContainingType, Context.CancellationToken).ToArray() is var own &&
            !Declarations.Of(field.ContainingType).SelectMany(part => Identifiers.UsesIn(part, field.Name)).All(use => own.Any(code => code.Contains(use))))
        {
            return false;
        }

        S.Set(Variable.Of(instance, field), MakeContainer(clear.Syntax, []));
        return true;
    }

    /// <summary>Numbers that are there and count no bytes, <c>ages.Sum()</c>.</summary>
    private bool IsOfPlainNumbers(Value source) =>
        S.Object<ContainerObject>(source) is { Acquires: null } numbers && (!numbers.IsExact || numbers.AllItems.Any(item => !item.Equals(Value.Zero))) && numbers.AllItems.All(item => item is UnknownValue or ConstantValue);

    /// <summary>Numbers that an array began with are not in it any more once others may have written it, or a part of it.</summary>
    private void ForgetWrittenIn(IParameterSymbol parameter, IOperation passed)
    {
        if (parameter.Type is not (IArrayTypeSymbol or { Name: "Span" or "Memory" or "ArraySegment" or "IList" or "Array" }) || !MayChangeInside(parameter))
            return;
        foreach (var named in passed.DescendantsAndSelf().Concat(MeantBy(passed).DescendantsAndSelf()).Where(o => o is ILocalReferenceOperation or IParameterReferenceOperation or { Stored.Instance: null or IInstanceReferenceOperation }))
            ForgetNumbersIn(PlaceOf(named) is { } place ? S.Get(place) : null, passed, takesNulls: passed.Parent is IArgumentOperation { Parameter.ContainingType: { } callee } && (!IsSystem(callee) || callee.TypeKind == TypeKind.Delegate));
    }

    /// <summary>A collection without a copy in it that others may fill, or empty: <c>service.Fill(headers)</c>.</summary>
    private void ForgetFilledIn(IParameterSymbol parameter, Value passed)
    {
        if (S.Object<ContainerObject>(passed) is not null && (IsFedByOthers(parameter.Type) || (s_fillable.Contains(parameter.Type.Name) && (MaySetMembers(parameter) || IsLeftToOthers(parameter)))))
            ForgetFilled(passed);
    }

    /// <summary>The source of the callee does not tell what becomes of the parameter: it may be overridden, puts another in its place, or keeps it.</summary>
    private bool IsLeftToOthers(IParameterSymbol parameter) => parameter.RefKind == RefKind.Ref || parameter.ContainingSymbol.IsVirtual ||
        (SyntaxOf(parameter.ContainingSymbol.OriginalDefinition, Context.CancellationToken) is { } source && Locals.NamesIn(source, parameter.Name).Any(name => name.Parent is AssignmentExpressionSyntax kept && kept.Right == name));

    /// <summary>What is made for others to put things into: whoever has it may, at any time.</summary>
    private static bool IsFedByOthers(ITypeSymbol type) =>
        type.Name is "Channel" or "ChannelWriter" or "BlockingCollection" or "ConcurrentQueue" or "ConcurrentStack" or "ConcurrentBag" or "IProducerConsumerCollection";

    private void ForgetFilled(Value? collection)
    {
        if (S.Object<ContainerObject>(collection) is { Owner: null, Acquires: null } container && container.AllItems.All(item => Assumptions.IsPlain(item)))
            S.Put(Changed(container) with { Items = container.Items.Where(item => item is not ConstantValue).ToImmutableArray(), IsExact = false, IsEmpty = null, Absent = default, IsTally = false });
    }

    /// <summary>So may who has a delegate that does: <c>index.Each(found.Add)</c>, <c>index.Found += i => found.Add(i)</c>.</summary>
    private void ForgetFilledThrough(Value function)
    {
        if (S.IsDead || function is not TermValue { Kind: TermKind.Closure, Data: IMethodSymbol method } closure)
            return;
        if (method.MethodKind is not (MethodKind.LambdaMethod or MethodKind.LocalFunction))
        {
            if (s_changing.Contains(method.Name))
                ForgetFilled(closure.Arguments.FirstOrDefault());
            return;
        }

        if (Context.Graphs.Of(method, Context.CancellationToken) is not { } body || SyntaxOf(method, Context.CancellationToken) is not { } syntax)
            return;
        foreach (var symbol in body.Variables.Where(symbol => S.Object<ContainerObject>(S.Get(Variable.Of(symbol))) is not null))
        {
            if (syntax.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == symbol.Name && IsChangedAt(name)))
                ForgetFilled(S.Get(Variable.Of(symbol)));
        }
    }

    /// <param name="collection">The array, or a part of it.</param>
    /// <param name="at">What may write there.</param>
    /// <param name="takesNulls">It may fill empty slots, too.</param>
    private void ForgetNumbersIn(Value? collection, IOperation at, bool takesNulls = false)
    {
        if (collection is null || S.Object<ContainerObject>(Underlying(collection)) is not { } array || !array.AllItems.Any() || !array.AllItems.All(item => item is ConstantValue known && (!known.IsNull || (takesNulls && array.Owner is null))))
            return;
        S.Put(Changed(array) with
        {
            Items = array.Items.Select((_, i) => Unknown(at, "written " + i)).ToImmutableArray(),
            Keyed = array.Keyed.Select((k, i) => k with { Item = Unknown(at, "written under " + i) }).ToImmutableArray(),
            Beyond = default, IsTally = false,
        });
    }
}
