using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>A field <c>_held</c> on which the tests call the members of a collection. <c>E</c> is its element type.</summary>
/// <param name="Type">The type of the field.</param>
/// <param name="Insertion">A statement that inserts <c>item</c>, under the key <c>id</c>, and goes on only if it has.</param>
/// <param name="Creation">The initializer.</param>
internal sealed record TestedCollection(string Type, string Insertion, string Creation = "new()")
{
    private const string Add = "_held.Add(item);";
    private const string AddToSet = "if (!_held.Add(item)) return;";
    private const string AddAtKey = "if (_held.ContainsKey(id)) return; _held.Add(id, item);";
    private const string TryAddAtKey = "if (!_held.TryAdd(id, item)) return;";

    public static TestedCollection[] All { get; } =
    [
        new("List<E>", Add) { Helpers = ["CollectionExtensions", "CollectionsMarshal"] },
        new("IList<E>", Add, "new List<E>()"),
        new("ICollection<E>", Add, "new LinkedList<E>()"),
        new("ObservableCollection<E>", Add),
        new("ImmutableArray<E>.Builder", Add, "ImmutableArray.CreateBuilder<E>()"),
        new("ImmutableList<E>.Builder", Add, "ImmutableList.CreateBuilder<E>()"),
        new("Queue<E>", "_held.Enqueue(item);"),
        new("ConcurrentQueue<E>", "_held.Enqueue(item);"),
        new("Stack<E>", "_held.Push(item);"),
        new("ConcurrentStack<E>", "_held.Push(item);"),
        new("ConcurrentBag<E>", Add),
        new("IProducerConsumerCollection<E>", "if (!_held.TryAdd(item)) return;", "new ConcurrentQueue<E>()"),
        new("HashSet<E>", AddToSet),
        new("HashSet<E>", AddToSet, "new(new ById<E>())") { Views = ["_held.GetAlternateLookup<E>()"] },
        new("SortedSet<E>", AddToSet, "new(new ById<E>())"),
        new("ISet<E>", AddToSet, "new HashSet<E>()"),
        new("ImmutableHashSet<E>.Builder", AddToSet, "ImmutableHashSet.CreateBuilder<E>(new ById<E>())"),
        new("ImmutableSortedSet<E>.Builder", AddToSet, "ImmutableSortedSet.CreateBuilder<E>(new ById<E>())"),
        new("Dictionary<int, E>", TryAddAtKey, "new(new ById<int>())")
        {
            Views = ["_held.GetAlternateLookup<int>()"],
            Helpers = ["CollectionsMarshal"],
        },
        new("IDictionary<int, E>", AddAtKey, "new Dictionary<int, E>()") { Helpers = ["CollectionExtensions"] },
        new("SortedDictionary<int, E>", AddAtKey),
        new("SortedList<int, E>", AddAtKey),
        new("OrderedDictionary<int, E>", AddAtKey),
        new("ConcurrentDictionary<int, E>", TryAddAtKey, "new(new ById<int>())")
        {
            Views = ["_held.GetAlternateLookup<int>()"],
        },
        new("ImmutableDictionary<int, E>.Builder", AddAtKey, "ImmutableDictionary.CreateBuilder<int, E>()"),
        new("ImmutableSortedDictionary<int, E>.Builder", AddAtKey, "ImmutableSortedDictionary.CreateBuilder<int, E>()"),
        new("LinkedList<E>", "_held.AddLast(item);") { Views = ["_held.First!"] },
        new("PriorityQueue<E, int>", "_held.Enqueue(item, id);"),
        new("BlockingCollection<E>", Add) { IsEmpty = "_held.Count == 0" },
        new("Channel<E>", "if (!_held.Writer.TryWrite(item)) return;", "Channel.CreateUnbounded<E>()")
        {
            Views = ["_held.Reader", "_held.Writer"],
            IsEmpty = "_held.Reader.Count == 0",
        },
    ];

    /// <summary>Expressions that lead to the same elements.</summary>
    public string[] Views { get; init; } = [];

    /// <summary>The classes whose static methods take the field or a view.</summary>
    public string[] Helpers { get; init; } = [];

    /// <summary>The test under which a removal would wait forever, or null.</summary>
    public string? IsEmpty { get; init; }

    public string Name => Creation == "new()" ? Type : $"{Type} = {Creation}";

    public static TestedCollection Named(string name) => All.Single(collection => collection.Name == name);

    /// <summary>A call of each public member that the field and its views have.</summary>
    public List<MemberCall> Calls()
    {
        string[] receivers = ["_held", .. Views];
        var (compilation, tree) = TestCompilation.Create(
            $"{OperationProgram.Usings} class E; class C({Type} _held) {{ object[] Receivers => [{string.Join(", ", receivers)}]; }}"
        );
        SemanticModel model = compilation.GetSemanticModel(tree);
        var helpers = KnownTypes.All.Where(type => Helpers.Contains(type.Name)).SelectMany(KnownTypes.MembersOf);
        return
        [
            .. from element in tree.GetRoot().DescendantNodes().OfType<ExpressionElementSyntax>()
            let type = model.GetTypeInfo(element.Expression).Type!
            let own = type.SelfAndBases()
                .Where(part =>
                    part.IsKnownCollection()
                    && (part.TypeKind != TypeKind.Interface || type.TypeKind == TypeKind.Interface)
                )
                .SelectMany(KnownTypes.MembersOf)
            from method in own.Concat(helpers.Select(helper => Taking(helper, type)).OfType<IMethodSymbol>())
            where method.MethodKind is not (MethodKind.Conversion or MethodKind.EventAdd or MethodKind.EventRemove)
            select new MemberCall($"{element}", method),
        ];
    }

    /// <summary>A helper with the type arguments of its collection. Null if it takes another type.</summary>
    private static IMethodSymbol? Taking(IMethodSymbol helper, ITypeSymbol collection) =>
        collection is INamedTypeSymbol named && SymbolFacts.Same(helper.Parameters[0].Type.OriginalDefinition, named)
            ? helper.Construct([.. named.ContainingType?.TypeArguments ?? [], .. named.TypeArguments])
            : null;
}
