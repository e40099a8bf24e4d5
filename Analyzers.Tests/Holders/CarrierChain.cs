using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A seeded program in which cached bytes pass up to six carriers on their way to the field <c>Kept</c>.</summary>
/// <remarks>Stage n is a class whose <c>Run</c> gets a value and passes it to stage n + 1, as it is, in a wrapper, or copied.</remarks>
internal sealed class CarrierChain
{
    private const int MaxCarriers = 6;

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
            var carrier = Carrier.All[random.Next(Carrier.All.Length)];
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
}
