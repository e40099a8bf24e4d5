using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Nodes of linked lists: a place in a list and the element that stands there. Going from node to node, <c>node = node.Next</c>, is an iteration
/// that the first step begins.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Stands for the end of a list that <see cref="s_next"/> is not: what was looked at there is what is taken there.</summary>
    private static readonly ConstantValue s_last = new("last");

    private static bool IsLinkedList(ITypeSymbol? type) => type is INamedTypeSymbol { Name: "LinkedList", IsGenericType: true } && IsSystem(type);

    private static TermValue NodeOf(Value list, Value element, int? iteration = null) => new(TermKind.Node, iteration, list, element);

    /// <summary>A node of which it is not known where it stands: it holds its element as a row does.</summary>
    private static TermValue LooseNode(Value element) => NodeOf(Value.Null, element);

    /// <summary>What stands at the node; a value that is no node is the element itself.</summary>
    private static Value ElementOf(Value node) => node is TermValue { Kind: TermKind.Node } place ? place[1] : node;

    /// <summary>What a list of which nothing is known makes for an object with copies, <c>_nodes[key] = _order.AddFirst(entry);</c> Null of any other call.</summary>
    private TermValue? NodeElsewhere(IInvocationOperation call, IMethodSymbol method, Value? list, Passed[] arguments)
    {
        if (!IsLinkedList(method.ContainingType) || method is not { Name: "AddFirst" or "AddLast", ReturnsVoid: false } || !CopiesWithin(arguments[0].Value).Any())
            return null;
        CallUnknown(call, method, list, arguments, call.Arguments);
        return LooseNode(arguments[0].Value);
    }

    /// <summary>
    /// A node that was looked up somewhere, <c>_index.TryGetValue(key, out var node)</c>, or passed in, is one of the owned list where the object has no other list of such nodes.
    /// </summary>
    private Value AsOwnNode(Value value, IOperation use, ISymbol variable)
    {
        if (use is not { Type: INamedTypeSymbol { Name: "LinkedListNode", TypeArguments: [var element] }, Parent: IPropertyReferenceOperation or IArgumentOperation } || variable is ILocalSymbol { IsForEach: true } or IParameterSymbol { RefKind: not RefKind.None } ||
            value is ConstantValue || !Assumptions.IsPlain(value) ||
            Frame.Method is not { IsStatic: false, ContainingType: { } owner } ||
            FieldsOf(owner).Where(field => IsLinkedList(field.Type) && SymbolEqualityComparer.Default.Equals(TypeShapes.SequenceElement(field.Type), element)).ToArray() is not [var only] || Contracts.For(Storing(only)).Owns is null ||
            S.Object<ContainerObject>(ReadMember(ThisValue(), Storing(only), only.Type, use)) is not { } list || SomeItem(list, value, use) is not { } held)
        {
            return value;
        }

        MarkNotNull(held);
        var node = NodeOf(new ReferenceValue(list.Id), held);
        S.Set(Variable.Of(variable), node);
        return node;
    }

    /// <summary><c>node.Value = batch</c>: it takes the place of what stood there. False where the node is in no list that is known.</summary>
    private bool WriteNode(Value? instance, Value value, IOperation at)
    {
        if (instance is not TermValue { Kind: TermKind.Node, Data: null } node || S.Object<ContainerObject>(node[0]) is not { } list)
            return false;
        S.Rewrite(known => known.Equals(node) ? NodeOf(node[0], value) : null);
        RemoveItem(list, node[1].Equals, at);
        AddItem(node[0], value, at);
        CollectNow(at);
        return true;
    }

    private Value? ReadNode(TermValue node, string property, IOperation at) => property switch
    {
        "Value" or "ValueRef" => node[1],
        "List" => node[0],
        "Next" => Step(node, at, isBack: false),
        "Previous" => Step(node, at, isBack: true),
        _ => null,
    };

    /// <summary>The node at an end of the list; null where it is empty.</summary>
    private Value EndNode(ContainerObject list, bool isLast, IOperation at)
    {
        // Entries are gone through from the start: none of them is an item by itself.
        if (HasEntries(new ReferenceValue(list.Id)))
        {
            var id = Ids.Of(Frame, at.Syntax, "nodes");
            Begin(id, AsEntries(new ReferenceValue(list.Id)), isPart: false);
            return NextNode(new ReferenceValue(list.Id), id, at);
        }

        var isEmpty = list.IsExact ? !list.AllItems.Any() : list.IsEmpty ?? !_choices.Either();
        if (isEmpty)
        {
            Assumptions.BecomeEmpty(S, new ReferenceValue(list.Id));
            return Value.Null;
        }

        var element = list is { IsExact: true, Keyed.Length: 0 } ? list.Items[isLast ? list.Items.Length - 1 : 0]
            : KnownAt(list, isLast ? s_last : s_next) ?? SomeItem(list, isLast ? s_last : s_next, at) ?? Unknown(at);
        MarkNotNull(element);
        return NodeOf(new ReferenceValue(list.Id), element);
    }

    /// <summary>The node beside this one; null at the end. Elements that were not passed yet are left to come.</summary>
    private Value Step(TermValue node, IOperation at, bool isBack)
    {
        if (S.Object<ContainerObject>(node[0]) is not { } list || !(list.AllItems.Contains(node[1]) || (HasEntries(node[0]) && node.Data is int running && node[1].Equals((S.Object(running) as IterationObject)?.Current))))
            return Unknown(at);
        if (node.Data is not int id || S.Object(id) is not IterationObject { Current: { } current } || !current.Equals(node[1]))
        {
            id = Ids.Of(Frame, at.Syntax, "nodes");
            if (list is { IsExact: true, Keyed.Length: 0 } && !isBack)
            {
                Begin(id, node[0], isPart: false);
                S.Put(new IterationObject(id, node[0], list.Items.Items.IndexOf(node[1]) + 1, node[1], HasPassed: true));
            }
            else if (!BeginAt(id, list, node[1]))
            {
                return Value.Null;
            }
        }

        return NextNode(node[0], id, at);
    }

    private Value NextNode(Value list, int id, IOperation at)
    {
        // No variable may have the node: the list is gone through by `node.Next.Next`.
        var mark = _held;
        Hold(new TermValue(TermKind.Enumerator, id, list));
        var goesOn = MoveNext(id, at);
        Drop(mark);
        return !S.IsDead && goesOn.Equals(Value.True) && S.Object(id) is IterationObject { Current: { } next } ? NodeOf(list, next, id) : Value.Null;
    }

    /// <summary>Begins an iteration that stands at an element; false where there is no other.</summary>
    private bool BeginAt(int id, ContainerObject list, Value element)
    {
        Finish(id);
        var rest = (ContainerObject)S.Object(list.Id)!;
        rest = rest.Anonymize(_ => true);
        S.Put(rest with { Items = rest.Items.Where(i => !i.Equals(element)).ToImmutableArray(), IsExact = false });
        var groups = Summarize((ContainerObject)S.Object(list.Id)!);
        var all = (ContainerObject)S.Object(list.Id)!;
        S.Put(all with { Items = groups.Add(element) });
        if (groups.IsEmpty)
            return false;
        S.Put(new IterationObject(id, new ReferenceValue(list.Id), Current: element, Group: element, ToCome: groups, HasGroups: true, HasPassed: true));
        return true;
    }
}
