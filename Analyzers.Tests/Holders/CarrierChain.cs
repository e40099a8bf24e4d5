using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A seeded program in which cached bytes pass up to six carriers on their way to the field <c>Kept</c>.</summary>
/// <remarks>Stage n is a class whose <c>Run</c> gets a value and passes it to stage n + 1, as it is, in a wrapper, or copied.</remarks>
internal sealed class CarrierChain
{
    private const int MaxCarriers = 6;

    /// <summary>In the templates, <c>TYPE</c> is the type that a stage gets, <c>#</c> its number, and <c>@</c> a value of the type that it passes on.</summary>
    private static readonly Carrier[] Carriers =
    [
        new("NEXT(new Box#(1, value));", "Box#", "@.Item")
        {
            SharedType = "public sealed record Box#(int Id, TYPE Item);",
        },
        new("NEXT(new Cell#<TYPE> { Item = value });", "Cell#<TYPE>", "@.Item!")
        {
            SharedType = "public struct Cell#<T> { public T Item; }",
        },
        new("NEXT((\"key\", value));", "(string, TYPE)", "@.Item2"),
        new("var list = new List<TYPE>(); list.Add(value); NEXT(list);", "List<TYPE>", "@[0]"),
        new("NEXT(new Dictionary<int, TYPE> { [1] = value });", "Dictionary<int, TYPE>", "@[1]"),
        new("NEXT(Task.FromResult(value));", "Task<TYPE>", "@.Result"),
        new("Action later = () => NEXT(value); later();"),
        new("Func<TYPE> read = () => value; NEXT(read());"),
        new("foreach (var one in new[] { value }.Select(item => item)) NEXT(one);"),
        new("Sink!.Take(value);")
        {
            Members =
                "public static ISink? Sink; public interface ISink { void Take(TYPE value); } class Relay : ISink { public void Take(TYPE value) => NEXT(value); }",
        },
        new("Sent?.Invoke(value);")
        {
            Members = "public static event Action<TYPE>? Sent; public static void Listen() => Sent += NEXT;",
        },
        new("NEXT(BYTES.ToArray());", "byte[]") { Copies = true },
        new("NEXT(System.Text.Encoding.UTF8.GetBytes(Convert.ToBase64String(BYTES)));", "byte[]") { Copies = true },
        new("NEXT(value);") { EndsProject = true },
    ];

    /// <summary>The source of each project, from the top one down.</summary>
    private readonly List<string> _projects =
    [
        "public class Start(ICache cache) { public void Run() => Stage0.Run(cache.Get(1)); }\n",
    ];

    public CarrierChain(int seed, bool isCounted)
    {
        var random = new Random(seed);
        var (type, bytes, shared, length) = ("Page", "@.Data", HolderRun.Cache, random.Next(1, MaxCarriers + 1));
        for (var stage = 0; stage < length; stage++)
        {
            var carrier = Carriers[random.Next(Carriers.Length)];
            _projects[^1] += Fill(
                $"public static class Stage# {{ public static void Run(TYPE value) {{ {carrier.Body} }} {carrier.Members} }}\n",
                stage
            );
            shared += Fill(carrier.SharedType, stage);
            (type, bytes) = (Fill(carrier.Type, stage), carrier.Copies ? "@" : bytes.Replace("@", carrier.Unwrap));
            if (carrier.EndsProject)
                _projects.Add("");
        }

        var count = isCounted ? "Total += BYTES.Length;" : "";
        _projects[^1] +=
            shared
            + Fill(
                $$"""
                public static class Stage#
                {
                    private static readonly Queue<TYPE> Kept = new();
                    [CountsMemory] public static long Total;
                    public static void Run(TYPE value) { Kept.Enqueue(value); {{count}} }
                }
                """,
                length
            );

        string Fill(string template, int stage) =>
            template
                .Replace("#", $"{stage}")
                .Replace("NEXT", $"Stage{stage + 1}.Run")
                .Replace("TYPE", type)
                .Replace("BYTES", bytes.Replace("@", "value"));
    }

    public Compilation[] Compile() =>
        Enumerable
            .Reverse(_projects)
            .Aggregate<string, Compilation[]>([], (below, source) =>
                [.. below, HolderRun.Project($"Layer{below.Length}", source, below)]
            );

    public override string ToString() => string.Join("\n// The next project\n", _projects);

    private sealed record Carrier(string Body, string Type = "TYPE", string Unwrap = "@")
    {
        public string Members { get; init; } = "";

        public string SharedType { get; init; } = "";

        public bool Copies { get; init; }

        public bool EndsProject { get; init; }
    }
}
