using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace MemTrace.Analyzers.Collections;

/// <summary>
/// The one place that says what the members of collections do. Holders, counters, fixes and <c>memtrace init</c> ask it. Its rows
/// are in <c>Operations.table</c>.
/// </summary>
internal sealed class CollectionTable
{
    private const string AnyType = "*";

    private static readonly Regex s_member = new(@"(?<name>[^\s(]+)(\((?<parameters>[^)]*)\))?");
    private static readonly Lazy<CollectionTable> s_shipped = new(() => new(ReadResource()));

    private readonly HashSet<string> _types = [];
    private readonly Dictionary<(string Type, string Member), List<CollectionRow>> _rows = [];
    private readonly Dictionary<(string Type, string Member), CollectionOperation> _presumed = [];

    /// <exception cref="FormatException">A line cannot be read.</exception>
    public CollectionTable(string text)
    {
        var (types, hasRows) = (ImmutableArray<string>.Empty, false);
        foreach (var line in text.Split('\n').Select(line => line.Split('#')[0].Trim()).Where(line => line.Length > 0))
        {
            var words = Words(line);
            if (words[0] == "for")
                types = [.. hasRows ? [] : types, .. words.Skip(1)];
            else
                AddRows(types, line);
            hasRows = words[0] != "for";
            _types.UnionWith(types.Remove(AnyType));
        }
    }

    public static CollectionTable Shipped => s_shipped.Value;

    /// <summary>The metadata names of the known types, such as <c>List`1</c> and <c>ImmutableList`1.Builder</c>.</summary>
    public IReadOnlyCollection<string> Types => _types;

    public IEnumerable<CollectionRow> Rows => _rows.Values.SelectMany(rows => rows).Distinct();

    public bool Knows(string type) => _types.Contains(type);

    /// <summary>The row for a member of a known type, or null.</summary>
    /// <param name="type">One of <see cref="Types"/>.</param>
    /// <param name="member">Its metadata name, such as <c>Add</c> or <c>get_Item</c>.</param>
    /// <param name="parameterTypes">The names of their types, without type arguments.</param>
    public CollectionRow? Find(string type, string member, IEnumerable<string> parameterTypes) =>
        _rows.TryGetValue((type, member), out var rows)
            ? rows.Find(row => row.ParameterTypes?.SequenceEqual(parameterTypes) != false)
            : null;

    /// <summary>What the name says about a member of any other type. Null if it says nothing.</summary>
    public CollectionOperation? Presume(string type, string member) =>
        _presumed.TryGetValue((AnyType, member), out var operation)
        || _presumed.TryGetValue((type, member), out operation)
            ? operation
            : null;

    private static string ReadResource()
    {
        var stream = typeof(CollectionTable).Assembly.GetManifestResourceStream(
            typeof(CollectionTable),
            "Operations.table"
        );
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    private static string[] Words(string text) => text.Split([' '], StringSplitOptions.RemoveEmptyEntries);

    /// <summary><c>Remove AtIndex  RemoveAt(Int32 index)</c></summary>
    private void AddRows(ImmutableArray<string> types, string line)
    {
        if (types.IsEmpty || line.Split(["  "], 2, StringSplitOptions.None) is not [var head, var members])
            throw Unreadable(line);
        var (effect, target) = Words(head) switch
        {
            [var only] => (Parse<CollectionEffect>(only, line), ElementTarget.None),
            [var first, var second] => (Parse<CollectionEffect>(first, line), Parse<ElementTarget>(second, line)),
            _ => throw Unreadable(line),
        };
        if (effect is CollectionEffect.Remove or CollectionEffect.Replace && target == ElementTarget.None)
            throw Unreadable(line);
        foreach (Match member in s_member.Matches(members))
            Add(types, ReadRow(member, new(effect, target, []), line));
    }

    private void Add(ImmutableArray<string> types, CollectionRow row)
    {
        if (types is [AnyType])
        {
            var key = row.Member.Split('.') is [var type, var member] ? (type, member) : (AnyType, row.Member);
            _presumed.Add(key, row.Operation with { IsPresumed = true });
            return;
        }

        foreach (var key in types.Select(type => (type, row.Member)))
            (_rows.TryGetValue(key, out var known) ? known : _rows[key] = []).Add(row);
    }

    private static CollectionRow ReadRow(Match member, CollectionOperation operation, string line)
    {
        var (name, list) = (member.Groups["name"].Value, member.Groups["parameters"]);
        if (!list.Success)
            return new(name, ParameterTypes: null, operation);
        var parameters = list.Value.Split([','], StringSplitOptions.RemoveEmptyEntries).Select(Words).ToList();
        if (parameters.Exists(words => words.Length != 2))
            throw Unreadable(line);
        return new(
            name,
            [.. parameters.Select(words => words[0])],
            operation with
            {
                Roles = [.. parameters.Select(words => Parse<ArgumentRole>(words[1], line))],
            }
        );
    }

    private static T Parse<T>(string word, string line)
        where T : struct => Enum.TryParse(word, ignoreCase: true, out T value) ? value : throw Unreadable(line);

    private static FormatException Unreadable(string line) => new($"Cannot read the collection row '{line}'.");
}

/// <param name="Member">The name of a member.</param>
/// <param name="ParameterTypes">Null for all its overloads.</param>
/// <param name="Operation">What it does.</param>
internal sealed record CollectionRow(string Member, string[]? ParameterTypes, CollectionOperation Operation);
