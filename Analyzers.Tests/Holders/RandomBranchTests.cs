using System.Reflection;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Seeded methods count and store one copy under random control flow. Running them with all arguments tells which are faulty.</summary>
[LongTest]
public sealed class RandomBranchTests
{
    private const int Flags = 5;
    private const string Pages =
        """public static class Pages { [LendsMemory] public static Page Get() => new("", new byte[100]); }""";

    [Fact]
    public void EachWarningHasAFaultyRun_AndNoFaultyMethodIsCounted()
    {
        var bodies = Enumerable
            .Range(0, LongTests.AreWhole ? 600 : 100)
            .ToDictionary(seed => $"Service{seed}", seed => Block(new(seed), depth: 3, isInLoop: false));
        var project = HolderRun.Project(
            "Branches",
            HolderRun.Cache + Pages + string.Concat(bodies.Select(one => ClassAround(one.Value, one.Key)))
        );
        using var image = new MemoryStream();
        Assert.True(project.Emit(image, cancellationToken: HolderRun.Token).Success);
        var classes = Assembly.Load(image.ToArray());

        var results = HolderRun
            .In(project)
            .Select(holder => (holder.State, holder.Symbol.ContainingType.Name))
            .ToLookup(
                one => (one.State, IsFaulty(classes.GetType(one.Name)!, bodies[one.Name])),
                one => bodies[one.Name]
            );

        var wrong = results[(HolderState.Uncounted, false)]
            .Select(method => "False: " + method)
            .Concat(results[(HolderState.Counted, true)].Select(method => "Silent: " + method));
        Assert.True(!wrong.Any(), string.Join('\n', wrong.OrderBy(text => text.Length)));
        Assert.InRange(
            results[(HolderState.Undecided, true)].Count(),
            0,
            results[(HolderState.Uncounted, true)].Count()
        );
        Assert.NotEmpty(results[(HolderState.Counted, false)]);
    }

    /// <summary>Null if no run reaches one of the stores. The analysis presumes that the author has written no dead code.</summary>
    private static bool? IsFaulty(Type type, string body)
    {
        var (isFaulty, reached) = (false, new HashSet<int>());
        for (var bits = 0; bits < 1 << Flags; bits++)
        {
            var service = Activator.CreateInstance(type);
            type.GetMethod("Run")!
                .Invoke(service, [.. Enumerable.Range(0, Flags).Select(flag => (bits >> flag & 1) == 1)]);
            isFaulty |= type.GetProperty("IsUncounted")!.GetValue(service) is true;
            reached.UnionWith((List<int>)type.GetProperty("Stores")!.GetValue(service)!);
        }
        return reached.Count == body.AsSpan().Count("Stores.Add") ? isFaulty : null;
    }

    private static string ClassAround(string body, string name) =>
        $$"""
            public class {{name}}
            {
                readonly List<byte[]> _kept = [];
                [CountsMemory] long _bytes;
                public bool IsUncounted => _kept.Count > 0 && _bytes < 100;
                public List<int> Stores { get; } = [];
                public void Run(bool f0, bool f1, bool f2, bool f3, bool f4) { var copy = Pages.Get().Data.ToArray(); {{body}} }
            }

            """;

    private static string Block(Random random, int depth, bool isInLoop) =>
        $"{{ {string.Join(' ', Enumerable.Range(0, random.Next(1, depth + 1)).Select(_ => Statement(random, depth - 1, isInLoop)))} }}";

    private static string Statement(Random random, int depth, bool isInLoop)
    {
        const string Count = "_bytes += copy.Length;";
        return random.Next(depth > 0 ? 13 : 3) switch
        {
            0 => Count,
            1 or 3 => $"_kept.Add(copy); Stores.Add({random.Next()});",
            2 => $"if ({Condition()}) {(isInLoop ? "break" : "return")};",
            4 => $"if ({Condition()}) {Count}",
            5 or 6 => $"if ({Condition()}) {Inner()}",
            7 => $"if ({Condition()}) {Inner()} else {Inner()}",
            8 => $"try {Inner()} finally {{ if ({Condition()}) {Count} }}",
            9 => $"_bytes += {Condition()} ? 0 : copy.Length;",
            10 => $"{{ long size = 0; if ({Condition()}) size = copy.Length; _bytes += size; }}",
            11 => $"if ({Condition()}) _bytes += 1; else {Count}",
            _ => $"do {Block(random, depth, isInLoop: true)} while (false);",
        };

        string Inner() => Block(random, depth, isInLoop);

        string Flag() => $"{(random.Next(3) == 0 ? "!" : "")}f{random.Next(Flags)}";

        string Condition() =>
            random.Next(6) switch
            {
                0 => $"{Flag()} && {Flag()}",
                1 => $"{Flag()} || {Flag()}",
                _ => Flag(),
            };
    }
}
