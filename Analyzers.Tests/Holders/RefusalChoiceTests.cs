using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Where the result of a count chooses what is stored, only the alternative for a refusal is uncounted.</summary>
[LongTest]
public sealed class RefusalChoiceTests
{
    private static readonly string[] s_choices =
    [
        "ASK ? GRANTED : REFUSED",
        "!ASK ? REFUSED : GRANTED",
        "ASK is false ? REFUSED : GRANTED",
        "ASK switch { true => GRANTED, false => REFUSED }",
        "ASK switch { false => REFUSED, _ => GRANTED }",
    ];

    private static readonly string[] s_values = ["bytes", "(object)bytes", "new Parcel(bytes)", "Wrap(bytes)"];

    private static readonly string[] s_stores =
    [
        "_kept.Add(CHOICE);",
        "_kept[id] = CHOICE;",
        "object? item = CHOICE; _kept.Add(item);",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(60))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Bytes_AreUncounted_OnlyInTheAlternativeForARefusal(int seed)
    {
        var random = new Random(seed);
        var (value, store) = (Pick(s_values), Pick(s_stores).Replace("CHOICE", Pick(s_choices)));
        var code = Pick([
            store.Replace("ASK", "trace.TryAdd(bytes.Length)"),
            "bool isCounted = trace.TryAdd(bytes.Length); " + store.Replace("ASK", "isCounted"),
        ]);

        Assert.Empty(await WarningsAsync(code.Replace("GRANTED", value).Replace("REFUSED", "null")));

        // A granted count for bytes that are not kept is never subtracted.
        var swapped = await WarningsAsync(code.Replace("GRANTED", "null").Replace("REFUSED", value));
        Assert.Equal(["MT1010", "MT2001"], swapped.Order());
        Assert.Equal(["MT1010"], await WarningsAsync(code.Replace("GRANTED", value).Replace("REFUSED", value)));

        T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];
    }

    private static async Task<string[]> WarningsAsync(string code)
    {
        var source = $$"""
            {{HolderRun.Cache}}
            public sealed record Parcel(byte[] Body);
            public class Table(ICache cache, MemoryTrace trace)
            {
                List<object?> _kept = [];
                static Parcel Wrap(byte[] body) => new(body);
                public void Keep(int id) { var bytes = cache.Bytes(id); {{code}} }
            }
            """;
        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));
        return [.. findings.Where(one => one.DefaultSeverity >= DiagnosticSeverity.Warning).Select(one => one.Id)];
    }
}
