using System.Reflection;

namespace MemTrace.Analyzers.Tests.Docs;

/// <summary>Runs the corrections that use a cache and a counter of their own.</summary>
public sealed class CounterExampleTests
{
    private const int BlobBytes = 100;

    public static TheoryData<string> Corrections =>
        [
            .. CodeBlock
                .All.Where(block =>
                    block.Heading == "Corrected" && block.Text.Contains("class Download(", StringComparison.Ordinal)
                )
                .Select(block => block.Name),
        ];

    [Theory]
    [MemberData(nameof(Corrections))]
    public async Task Correction_CountsTheCopyOnceWhileItIsSent(string name)
    {
        var fake = $"public class Blobs : IBlobCache {{ public byte[] Read(string key) => new byte[{BlobBytes}]; }}";
        var example = ExampleRun.Load(CodeBlock.Compile(CodeBlock.Named(name).Text + fake));
        var type = example.GetType("Download")!;
        var download = Activator.CreateInstance(type, example.CreateInstance("Blobs"));
        var counter = type.GetField("_bytes", BindingFlags.Instance | BindingFlags.NonPublic)!;
        object? whileSent = null;
        using var peer = new WatchedStream(() => whileSent = counter.GetValue(download));

        if ((type.GetMethod("Send") ?? type.GetMethod("SendAsync")!).Invoke(download, ["key", peer]) is Task sending)
            await sending;

        Assert.Equal((long)BlobBytes, whileSent);
        Assert.Equal(0L, counter.GetValue(download));
    }

    private sealed class WatchedStream(Action onWrite) : MemoryStream
    {
        public override void Write(byte[] buffer, int offset, int count) => onWrite();
    }
}
