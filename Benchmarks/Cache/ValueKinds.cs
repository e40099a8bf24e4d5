using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Data;
using System.Security.Claims;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace MemTrace.Benchmarks;

/// <summary>Values that applications cache. Each kind first makes what the application holds, and then numbered values.</summary>
internal static class ValueKinds
{
    public static Dictionary<string, Func<Func<int, object>>> All { get; } =
        new()
        {
            ["Boxed number"] = () => number => number,
            ["Array of 20 kB"] = () => _ => new byte[20_000],
            ["Record"] = () => NewRow,
            ["List of 100 records"] = () => _ => Rows(100),
            ["List of 40,000 records"] = () => _ => Rows(40_000),
            ["Dictionary"] = () => _ => Rows(50).ToDictionary(row => row.Name),
            ["ConcurrentDictionary"] = () =>
                _ => new ConcurrentDictionary<int, Row>(Rows(50).ToDictionary(row => row.Id)),
            ["ImmutableDictionary"] = () => _ => Rows(50).ToImmutableDictionary(row => row.Name),
            ["LinkedList"] = () => _ => new LinkedList<Row>(Rows(5000)),
            ["Array of tuples"] = () => _ => Rows(100).Select(row => (row.Id, row.Name)).ToArray(),
            ["StringBuilder"] = () => _ => new StringBuilder().AppendJoin(',', Rows(50)),
            ["MemoryStream"] = () => _ => new MemoryStream(10_000),
            ["JsonDocument"] = () => _ => JsonSerializer.SerializeToDocument(Rows(30)),
            ["JsonNode"] = () =>
                _ => new JsonArray([
                    .. Rows(30).Select(row => new JsonObject { ["id"] = row.Id, ["name"] = row.Name }),
                ]),
            ["XElement"] = () =>
                _ => new XElement(
                    "rows",
                    Rows(30).Select(row => new XElement("row", new XAttribute("id", row.Id), row.Text))
                ),
            ["DataTable"] = () => _ => NewTable(),
            ["Regex"] = () => number => new Regex($"^(a|b{number})+[0-9]*$"),
            ["ClaimsPrincipal"] = () =>
                _ => new ClaimsPrincipal(
                    new ClaimsIdentity(Rows(10).Select(row => new Claim(ClaimTypes.Role, row.Name)))
                ),
            ["Delegate"] = () => _ => new Func<Row[]>(Rows(20).ToArray),
            ["Task"] = () => _ => Task.FromResult(Rows(20)),
            ["Lazy, evaluated after `Set`"] = () => _ => new Lazy<object>(() => Rows(100)),
            ["Slices, 16 of each array"] = () =>
                InGroups(16, () => new byte[64_000], (array, at) => array.AsMemory(at, 100)),
            ["One list under two keys"] = () => InGroups(2, () => Rows(20), (rows, _) => rows),
            ["Elements, 5 of each JsonDocument"] = () =>
                InGroups(5, () => JsonSerializer.SerializeToElement(Rows(100)), (rows, at) => rows[at]),
            ["Children, 10 of each parent, with back references"] = () =>
                InGroups(10, () => NewFamily(10), (family, at) => family[at]),
            ["Reference to a static catalog of 1 MB"] = () => WithCatalog(Rows(4000)),
            ["Reference to a static catalog of 50 MB"] = () => WithCatalog(Rows(200_000)),
            ["Pages of 50 from 20,000 static records"] = () => PagesOf([.. Rows(20_000)], new Random(1)),
            ["JsonNode, parsed and read after `Set`"] = () => _ => JsonNode.Parse(JsonSerializer.Serialize(Rows(30)))!,
            ["Queue, filled after `Set`"] = () => _ => new ConcurrentQueue<Row>(),
            ["Task, completed after `Set`"] = () => _ => new TaskCompletionSource<object>(),
            ["XDocument, parsed"] = () => _ => XDocument.Parse(NewXml()),
            ["XDocument of 3,000 elements"] = () => _ => XDocument.Parse(NewXml(3000)),
            ["XmlDocument"] = () => _ => new XmlDocument { InnerXml = NewXml() },
            ["FrozenDictionary"] = () => _ => Rows(50).ToFrozenDictionary(row => row.Name),
            ["Lookup"] = () => _ => Rows(200).ToLookup(row => row.Id % 7),
            ["30,000 records with two indexes"] = () => _ => WithIndexes(Rows(30_000)),
            ["A list, and each of its 50 records"] = () =>
                InGroups(51, () => LongRows(50), (rows, at) => at == 0 ? rows : rows[at - 1]),
            ["Orderings, 4 of each list of 10,000"] = () =>
                InGroups(4, () => Rows(10_000), (rows, _) => rows.Shuffle().ToList()),
            ["Versions, 10 of each ImmutableList"] = () =>
                InGroups(10, () => Rows(200).ToImmutableList(), (rows, at) => rows.SetItem(at * 19, NewRow(at))),
            ["Versions of one ImmutableDictionary"] = () =>
                VersionsOf(Rows(5000).ToImmutableDictionary(row => row.Id), new Random(1)),
            ["References to 2,000 static strings"] = () =>
                PagesOf([.. Rows(2000).Select(row => row.Text)], new Random(1)),
        };

    /// <summary>Does what an application does with a value after it has cached it.</summary>
    public static void Use(object value)
    {
        switch (value)
        {
            case Lazy<object> lazy:
                _ = lazy.Value;
                break;
            case JsonArray rows:
                _ = rows.Sum(row => row!.AsObject().Count);
                break;
            case ConcurrentQueue<Row> queue:
                Rows(50).ForEach(queue.Enqueue);
                break;
            case TaskCompletionSource<object> source:
                source.SetResult(Rows(50));
                break;
        }
    }

    public static Row NewRow(int id) => new(id, $"name {id}", new string('x', 40 + id % 60));

    private static List<Row> Rows(int count) => [.. Enumerable.Range(0, count).Select(NewRow)];

    private static Func<int, object> WithCatalog(List<Row> catalog) => _ => new Child(catalog, Rows(10));

    private static Func<int, object> PagesOf(object[] items, Random random) => _ => random.GetItems(items, 50);

    private static List<Row> LongRows(int count) => Rows(count).ConvertAll(row => row with { Text = new('x', 1000) });

    private static string NewXml(int rows = 30) =>
        $"<rows>{string.Concat(Rows(rows).Select(row => $"<row id='{row.Id}'>{row.Text}</row>"))}</rows>";

    private static object WithIndexes(List<Row> rows) =>
        (rows, rows.ToDictionary(row => row.Id), rows.ToDictionary(row => row.Name));

    private static Func<int, object> VersionsOf(ImmutableDictionary<int, Row> rows, Random random) =>
        number => rows = rows.SetItem(random.Next(rows.Count), NewRow(number));

    private static Func<int, object> InGroups<T>(int size, Func<T> createGroup, Func<T, int, object> select)
    {
        T group = createGroup();
        return number => select(number % size == 0 ? group = createGroup() : group, number % size);
    }

    private static List<Child> NewFamily(int size)
    {
        List<Child> family = [];
        while (family.Count < size)
            family.Add(new Child(family, Rows(10)));
        return family;
    }

    private static DataTable NewTable()
    {
        var table = new DataTable { Columns = { { "id", typeof(int) }, "text" } };
        Rows(100).ForEach(row => table.Rows.Add(row.Id, row.Text));
        return table;
    }

    public sealed record Row(int Id, string Name, string Text);

    private sealed record Child(object Parent, List<Row> Rows);
}
