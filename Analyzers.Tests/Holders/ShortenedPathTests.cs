using System.Text;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Many shapes of message can pass one helper. Above the cap, their paths are shortened.</summary>
[LongTest]
public sealed class ShortenedPathTests
{
    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 40))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void AnyNumberOfShapes_HidesNoQueue_AndBlamesNoOther(int seed)
    {
        var random = new Random(seed);
        var (shapes, depth) = (random.Next(2) == 0 ? random.Next(2, 40) : random.Next(60, 100), random.Next(1, 7));
        var sent = random.Next(shapes);

        var holders = HolderRun.In(HolderRun.Project("App", Messages(shapes, depth, sent)));

        // The label of a message never has cached bytes, although its type is that of the field which does.
        Assert.DoesNotContain(holders, holder => holder is { Symbol.Name: "_labels", State: HolderState.Uncounted });
        Assert.Contains(holders, holder =>
            holder is { Symbol.Name: "_outbox", State: >= HolderState.Undecided } or { IsLimit: true }
        );
        if (shapes <= 40 && depth == 1)
            Assert.Equal(("_outbox", HolderState.Uncounted), (Assert.Single(holders).Symbol.Name, holders[0].State));
    }

    /// <summary>Each shape has the bytes in another field of <c>Part</c>, inside some wrappers. Only one goes into the queue.</summary>
    private static string Messages(int shapes, int depth, int sent)
    {
        var source = new StringBuilder(HolderRun.Cache);
        var fields = string.Concat(Enumerable.Range(0, shapes).Select(shape => $"public Blob? F{shape}; "));
        source.AppendLine("public sealed class Blob { public byte[]? Data; }");
        source.AppendLine($"public sealed class Level0 {{ {fields} public Blob Label = new(); }}");
        for (var level = 1; level <= depth; level++)
            source.AppendLine($"public sealed class Level{level} {{ public Level{level - 1} Inner = null!; }}");

        var message = $"Level{depth}";
        source.AppendLine($"public sealed class Sender(ICache cache) {{ readonly List<{message}> _outbox = [];");
        source.AppendLine($"readonly List<Blob> _labels = []; static {message} Stamp({message} message) => message;");
        for (var shape = 0; shape < shapes; shape++)
        {
            var made = Enumerable
                .Range(1, depth)
                .Aggregate(
                    $"new Level0 {{ F{shape} = new Blob {{ Data = cache.Bytes(1).ToArray() }} }}",
                    (inner, level) => $"new Level{level} {{ Inner = {inner} }}"
                );
            var use =
                shape == sent
                    ? "_outbox.Add(message)"
                    : $"_labels.Add(message{string.Concat(Enumerable.Repeat(".Inner", depth))}.Label)";
            source.AppendLine($"public void Send{shape}() {{ var message = Stamp({made}); {use}; }}");
        }

        return source.AppendLine("}").ToString();
    }
}
