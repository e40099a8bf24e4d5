using System.Reflection;
using MemTrace.Analyzers.Holders.States;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Seeded methods ask a cache to fill a buffer, test the result, and keep a copy. Running them tells which keep cached bytes.</summary>
[LongTest]
public sealed class RandomFillTests
{
    private const string Keep = "Kept.Add(buffer.ToArray());";

    /// <summary>Each returns true if it has filled the buffer. Page 0 is cached.</summary>
    private static readonly string[] s_fills =
    [
        "if (!_pages.TryGetValue(id, out var page)) return false; page.CopyTo(buffer, 0); return true;",
        "if (_pages.TryGetValue(id, out var page)) { Array.Copy(page, buffer, page.Length); return true; } return false;",
        "var found = _pages.TryGetValue(id, out var page); if (found) page.CopyTo(buffer, 0); return found;",
        "lock (_pages) { if (!_pages.ContainsKey(id)) return false; _pages[id].AsSpan().CopyTo(buffer); } return true;",
    ];

    private static readonly string[] s_wrappers =
    [
        "return TryFill(id, buffer);",
        "return !TryFill(id, buffer);",
        "if (TryFill(id, buffer)) return true; return false;",
        "if (TryFill(id, buffer)) return flag; return false;",
        "TryFill(id, buffer); return flag;",
    ];

    private static readonly string[] s_uses =
    [
        $"if (TEST) return; {Keep}",
        $"if (TEST) {Keep}",
        $"if (flag && TEST) return; {Keep}",
        $"if (flag || TEST) return; {Keep}",
        $"var result = TEST; if (result) {Keep}",
        $"if (TEST) Kept.Clear(); {Keep}",
        $"if (TEST) return; if (cache.TryFill(0, buffer)) {Keep}",
        $"for (var i = 0; i < 2; i++) {{ if (TEST) continue; {Keep} }}",
        $"while (cache.TryFill(id++, buffer)) {{ }} {Keep}",
    ];

    [Fact]
    public void MethodWarns_ExactlyIfSomeRunKeepsCachedBytes()
    {
        var programs = Enumerable
            .Range(0, LongTests.AreWhole ? 400 : 40)
            .ToDictionary(seed => $"Reader{seed}", ProgramOf);
        var project = HolderRun.Project("Fills", HolderRun.Cache + string.Concat(programs.Values));
        using var image = new MemoryStream();
        Assert.True(project.Emit(image, cancellationToken: HolderRun.Token).Success);
        var classes = Assembly.Load(image.ToArray());

        var warned = HolderRun
            .In(project)
            .Where(holder => holder.State == HolderState.Uncounted)
            .Select(holder => holder.Symbol.ContainingType.Name)
            .ToHashSet();

        var wrong = programs
            .Where(program => warned.Contains(program.Key) != KeepsCachedBytes(classes.GetType(program.Key)!))
            .Select(program => (warned.Contains(program.Key) ? "False: " : "Missed: ") + program.Value);
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
        Assert.InRange(warned.Count, 1, programs.Count - 1);
    }

    private static bool KeepsCachedBytes(Type type)
    {
        var reader = Activator.CreateInstance(type);
        var kept = (List<byte[]>)type.GetField("Kept")!.GetValue(reader)!;
        for (var bits = 0; bits < 8; bits++)
        {
            type.GetMethod("Run")!.Invoke(reader, [bits & 1, (bits & 2) != 0, (bits & 4) != 0, 100]);
            if (kept.Exists(copy => copy[0] != 0))
                return true;
        }
        return false;
    }

    private static string ProgramOf(int seed)
    {
        var random = new Random(seed);
        var call = OneOf("cache.TryFill(id, buffer)", "cache.Read(id, buffer, other)");
        var test = OneOf(call, $"!{call}", $"{call} == false");
        return $$"""
            public class Cache{{seed}}
            {
                [LendsMemory(GrowingOnly = true)] readonly Dictionary<int, byte[]> _pages = new() { [0] = [7, 7] };
                public bool TryFill(int id, byte[] buffer) { {{OneOf(s_fills)}} }
                public bool Read(int id, byte[] buffer, bool flag) { {{OneOf(s_wrappers)}} }
            }

            public class Reader{{seed}}
            {
                readonly Cache{{seed}} cache = new();
                public readonly List<byte[]> Kept = [];
                public void Run(int id, bool flag, bool other, int size) { var buffer = new byte[size]; {{OneOf(
                    s_uses
                ).Replace("TEST", test)}} }
            }

            """;

        string OneOf(params string[] choices) => choices[random.Next(choices.Length)];
    }
}
