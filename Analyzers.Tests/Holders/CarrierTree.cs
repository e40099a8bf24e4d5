using System.Text;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A seeded program with up to twenty holders, side by side and behind each other. A carrier leads to each.</summary>
/// <remarks>Holder n is the field <c>Kept</c> of a class. That class passes one value from its field to all holders behind it.</remarks>
internal sealed class CarrierTree
{
    private const int MaxHolders = 20;
    private const int Cache = -1;

    private readonly StringBuilder _source = new();
    private readonly string _lends;

    /// <summary>Null for a program without facades. It is apart from the other choices, so that one seed gives the same holders both ways.</summary>
    private readonly Random? _facades;

    public CarrierTree(int seed, bool hasFacades = false, bool isGrowingOnly = false)
    {
        _lends = isGrowingOnly ? "[LendsMemory(GrowingOnly = true)]" : "[LendsMemory]";
        _facades = hasFacades ? new(seed) : null;
        _source.Append(HolderRun.Cache.Replace("[LendsMemory]", _lends));
        var random = new Random(seed);
        var (count, isDeep) = (random.Next(2, MaxHolders + 1), random.Next(3) == 0);
        Places =
        [
            .. Enumerable
                .Range(0, count)
                .Select(id => new Place(
                    id,
                    Parent: random.Next(isDeep ? Math.Max(Cache, id - 2) : Cache, id),
                    (Treatment)random.Next(3),
                    IsCollection: random.Next(4) > 0
                )),
        ];
        var lent = random.Next(2) == 0 ? "cache.Get(1).Data" : "cache.Bytes(1)";
        for (var level = _facades?.Next(1, 4) ?? 0; level > 0; level--)
            lent = AddFacade($"Facade{level}", lent);
        _source.AppendLine(
            $"public class Start(ICache cache) {{ public void Run() {{\nvar bytes = {lent};\n{CallsBehind(Cache)} }} }}"
        );
        foreach (var place in Places)
            Add(place, Carrier.All[random.Next(Carrier.All.Length)], copies: random.Next(2) == 0);
    }

    public enum Treatment
    {
        Counted,
        Uncounted,
        Accepted,
    }

    public IReadOnlyList<Place> Places { get; }

    public override string ToString() => _source.ToString();

    private string CallsBehind(int parent) =>
        string.Concat(Places.Where(place => place.Parent == parent).Select(place => $"Stage{place.Id}.Run(bytes);\n"));

    /// <summary>Adds a lender that returns some bytes, by a class or by an interface. Returns a call of it.</summary>
    private string AddFacade(string name, string bytes)
    {
        _source.AppendLine($"public interface I{name} {{ {_lends} byte[] Read(); }}");
        var parent = _facades!.Next(2) == 0 ? $": I{name}" : "";
        _source.AppendLine(
            $"public class {name}(ICache cache) {parent} {{ {_lends} public byte[] Read() => {bytes}; }}"
        );
        return parent == "" ? $"new {name}(cache).Read()" : $"((I{name})new {name}(cache)).Read()";
    }

    /// <summary>Members by which a holder lends what it keeps, or else what the cache has: itself, or through a facade above it.</summary>
    private string LenderFor(Place place, string read)
    {
        switch (_facades?.Next(3))
        {
            case 0:
                return $"{_lends} public static byte[] Find(ICache cache) => {read} ?? cache.Bytes(2);";
            case 1:
                AddFacade($"Above{place.Id}", $"Holder{place.Id}.Find() ?? cache.Bytes(2)");
                return $"public static byte[] Find() => {read};";
            default:
                return "";
        }
    }

    private void Add(Place place, Carrier carrier, bool copies)
    {
        var (field, store, read, drop) = place.IsCollection
            ? (
                "readonly Queue<byte[]> Kept = new()",
                "Kept.Enqueue(bytes);",
                "Kept.Peek()",
                "var old = Kept.Dequeue();"
            )
            : ("byte[] Kept = []", "Drop(); Kept = bytes;", "Kept", "var old = Kept; Kept = [];");
        var (counter, addition, subtraction) =
            place.Treatment == Treatment.Counted
                ? ("[CountsMemory] private static long Total;", "Total += bytes.Length;", "Total -= old.Length;")
                : ("", "", "");
        var acceptance =
            place.Treatment == Treatment.Accepted ? """[SuppressMessage("MemTrace.Reporting", "MT1010")]""" : "";
        var template = $$"""
            {{carrier.SharedType}}
            internal static class Stage# { public static void Run(TYPE value) { {{carrier.Body}} } {{carrier.Members}} }
            internal static class Holder#
            {
                {{acceptance}} private static {{field}};
                {{counter}}
                public static void Put({{carrier.Type}} value)
                {
                    var bytes = {{carrier.Unwrap.Replace("@", "value")}}{{(copies ? ".ToArray()" : "")}};
                    {{store}} {{addition}}
                }
                {{LenderFor(place, read)}}
                public static void Drop() { {{drop}} {{subtraction}} }
                public static void PassOn() { var bytes = {{read}}; {{CallsBehind(place.Id)}} }
            }
            """;
        _source.AppendLine(
            template
                .Replace("NEXT", "Holder#.Put")
                .Replace("#", $"{place.Id}")
                .Replace("TYPE", "byte[]")
                .Replace("BYTES", "value")
        );
    }

    public sealed record Place(int Id, int Parent, Treatment Treatment, bool IsCollection)
    {
        public string DocumentationId => $"F:Holder{Id}.Kept";
    }
}
