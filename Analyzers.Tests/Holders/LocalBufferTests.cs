using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A local buffer that gathers entries in a loop is a holder.</summary>
[LongTest]
public sealed class LocalBufferTests
{
    private const string Build =
        "byte[] Build(int[] ids) { var image = new MemoryStream(); foreach (var id in ids) image.Write(cache.Bytes(id)); return image.ToArray(); }";

    private static readonly (string Create, string Append, string Use, string Reset)[] s_buffers =
    [
        ("new MemoryStream()", "image.Write(BYTES);", "image.WriteTo(file);", "image.SetLength(0);"),
        (
            "new MemoryStream()",
            "Append(image, BYTES);",
            "image.Position = 0; image.CopyTo(file);",
            "Flush(image, file);"
        ),
        ("new MemoryStream()", "new BinaryWriter(image).Write(BYTES);", "image.WriteTo(file);", "image.Position = 0;"),
        ("new List<byte>()", "image.AddRange(BYTES);", "file.WriteByte(image[0]);", "image.Clear();"),
        (
            "new ArrayBufferWriter<byte>()",
            "image.Write(BYTES);",
            "file.Write(image.WrittenSpan);",
            "image.ResetWrittenCount();"
        ),
        (
            "new System.Text.StringBuilder()",
            "image.Append(Convert.ToHexString(BYTES));",
            "Console.Write(image);",
            "image.Clear();"
        ),
    ];

    private static readonly string[] s_loops =
    [
        "foreach (var id in ids) { var bytes = cache.Bytes(id); BODY }",
        "for (var i = 0; i < ids.Length; i++) { var bytes = cache.Get(ids[i]).Data; BODY }",
        "var id = 0; while (id < ids.Length) { var bytes = Load(id++); BODY }",
        "foreach (var bytes in ids.Select(id => cache.Bytes(id))) { BODY }",
        "foreach (var bytes in Each(ids)) { BODY }",
        "var all = new List<byte[]>(); foreach (var id in ids) all.Add(cache.Bytes(id)); foreach (var bytes in all) { BODY }",
    ];

    private enum Life
    {
        Gathers,
        CountedUntilTheEnd,
        CountedForOneIteration,
        NewInEachIteration,
        EmptiedInTheLoop,
        GrowingOnly,
    }

    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 150))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task AnyBufferInAnyLoop_IsAHolder_ExactlyIfItGathersUncountedEntries(int seed)
    {
        var random = new Random(seed);
        var (create, append, use, reset) = s_buffers[random.Next(s_buffers.Length)];
        var (loop, life) = (s_loops[random.Next(s_loops.Length)], (Life)random.Next(Enum.GetValues<Life>().Length));
        (create, append) = ($"var image = {create};", append.Replace("BYTES", "bytes"));
        var body = life switch
        {
            Life.CountedUntilTheEnd =>
                $"{create} long sum = 0; try {{ {Loop($"trace.Add(bytes.Length); sum += bytes.Length; {append}")} {use} }} finally {{ trace.Subtract(sum); }}",
            Life.CountedForOneIteration =>
                $"{create} {Loop($"trace.Add(bytes.Length); {append} trace.Subtract(bytes.Length);")} {use}",
            Life.NewInEachIteration => Loop($"{create} {append} {use}"),
            Life.EmptiedInTheLoop => $"{create} {Loop($"{append} if (file.Position > 9) {{ {use} {reset} }}")}",
            _ => $"{create} {Loop(append)} {use}",
        };
        var source = Program($"public void Save(int[] ids, Stream file) {{ {body} }}");

        var rules = await HolderRun.RulesInAsync(
            life == Life.GrowingOnly ? source.Replace("[LendsMemory]", "[LendsMemory(GrowingOnly = true)]") : source
        );

        var expected = life is Life.Gathers or Life.CountedForOneIteration;
        Assert.True(expected == rules.Contains("MT1010"), $"[{rules}] for {body}");

        string Loop(string statements) => loop.Replace("BODY", statements);
    }

    [Theory]
    [InlineData("var image = new MemoryStream(); Fill(image, ids); image.WriteTo(file);")]
    [InlineData("var image = new MemoryStream(); foreach (var id in ids) AppendEntry(image, id); image.WriteTo(file);")]
    [InlineData("file.Write(Build(ids));")]
    [InlineData(
        "var all = new byte[ids.Sum(id => cache.Bytes(id).Length)]; var at = 0; foreach (var id in ids) { var bytes = cache.Bytes(id); bytes.CopyTo(all, at); at += bytes.Length; } file.Write(all);"
    )]
    [InlineData(
        "var size = 0; foreach (var id in ids) size += cache.Bytes(id).Length; var all = new byte[size]; var at = 0; foreach (var id in ids) { var bytes = cache.Bytes(id); bytes.CopyTo(all.AsSpan(at)); at += bytes.Length; } file.Write(all);"
    )]
    public async Task GatheredBuffer_HasOneFinding(string body)
    {
        var source = Program($"public void Save(int[] ids, Stream file) {{ {body} }}", body);

        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));

        Assert.Equal("MT1010", Assert.Single(findings, finding => finding.Id != "MT1008").Id);
    }

    [Theory]
    [InlineData(
        "var bytes = cache.Bytes(1); var image = new MemoryStream(); for (var at = 0; at < bytes.Length; at += size) image.Write(bytes, at, size); image.WriteTo(file);"
    )]
    [InlineData(
        "var scratch = new byte[size]; foreach (var id in ids) { cache.Bytes(id).CopyTo(scratch, 0); file.Write(scratch); }"
    )]
    [InlineData(
        "var batch = new byte[size]; var at = 0; foreach (var id in ids) { cache.Bytes(id).CopyTo(batch, at); at += 100; if (at > 900) { file.Write(batch); at = 0; } }"
    )]
    [InlineData(
        "var image = new MemoryStream(); foreach (var id in ids) image.Write(cache.Bytes(id).AsSpan(0, 8)); image.WriteTo(file);"
    )]
    [InlineData(
        "var image = new MemoryStream(); foreach (var id in ids) image.Write(System.Security.Cryptography.SHA256.HashData(cache.Bytes(id))); image.WriteTo(file);"
    )]
    [InlineData(
        "var image = new MemoryStream(); void Send() { image.WriteTo(file); image.SetLength(0); } foreach (var id in ids) { image.Write(cache.Bytes(id)); Send(); }"
    )]
    [InlineData(
        "var pipe = new System.IO.Pipelines.Pipe(); foreach (var id in ids) { pipe.Writer.Write(cache.Bytes(id)); if (pipe.Reader.TryRead(out var read)) pipe.Reader.AdvanceTo(read.Buffer.End); }"
    )]
    [InlineData(
        "if (!trace.TryReserve(ids.Sum(id => cache.Bytes(id).Length), out var room)) return; using var held = room; var image = new MemoryStream(); foreach (var id in ids) image.Write(cache.Bytes(id)); image.WriteTo(file);"
    )]
    [InlineData(
        "var image = new MemoryStream(); foreach (var id in ids) image.Write(cache.Bytes(id)); trace.Add(image.Length); image.WriteTo(file); trace.Subtract(image.Length);"
    )]
    [InlineData("foreach (var id in ids) file.Write(cache.Bytes(id));")]
    public async Task OtherBuffer_IsNoHolder(string body) =>
        Assert.DoesNotContain(
            "MT1",
            await HolderRun.RulesInAsync(Program($"public void Save(int[] ids, Stream file, int size) {{ {body} }}"))
        );

    [Theory]
    [InlineData("byte[]? _last; public void Save(int[] ids) => _last = Build(ids);", 1)]
    [InlineData("public async Task SaveAsync(int[] ids, Stream peer) => await peer.WriteAsync(Build(ids));", 1)]
    [InlineData("[TracksMemory] public byte[] Save(int[] ids) => Build(ids);", 0)]
    public async Task BufferThatGoesOn_HasOnlyTheFindingOfItsNextPlace(string members, int warnings)
    {
        var rules = await HolderRun.RulesInAsync(Program(members, members));

        Assert.Equal(warnings, rules.Split(' ').Count(rule => rule.StartsWith("MT1", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Finding_IsWhereTheBufferIsCreated_AndTakesThePlaceOfTheSuggestion()
    {
        var findings = await HolderRun.CheckAsync(
            """
            public void Save(int[] ids, Stream file)
            {
                using var image = new MemoryStream(); // MT1010
                foreach (var id in ids)
                    image.Write(cache.Bytes(id));
                image.WriteTo(file);
            }
            """
        );

        Assert.Contains("A local buffer of 'Reader.Save' keeps a copy of bytes", $"{Assert.Single(findings)}");
    }

    /// <summary>A helper that gathers is there only if some code names it.</summary>
    private static string Program(string members, string user = "") =>
        $$"""
            using System.Buffers;
            {{HolderRun.Cache}}
            public class Snapshots(ICache cache, MemoryTrace trace)
            {
                {{members}}
                byte[] Load(int id) => cache.Bytes(id);
                IEnumerable<byte[]> Each(int[] ids) { foreach (var id in ids) yield return cache.Bytes(id); }
                void AppendEntry(Stream image, int id) => image.Write(cache.Bytes(id));
                void Fill(Stream image, int[] ids) { foreach (var id in ids) image.Write(cache.Bytes(id)); }
                static void Append(Stream image, byte[] bytes) => image.Write(bytes);
                static void Flush(MemoryStream image, Stream file) { image.WriteTo(file); image.SetLength(0); }
                {{(user.Contains("Build(") ? Build : "")}}
            }
            """;
}
