using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

[Collection(PackageCollection.Name), ReleaseTest]
public sealed class AdoptionTests(Consumers consumers)
{
    internal const string Client = """
        using System.Buffers;

        public static class Client
        {
            public static int Leak()
            {
                var owner = MemoryPool<byte>.Shared.Rent(16);
                return owner.Memory.Length;
            }

            public static void Send(Outbox outbox) => outbox.Send(ArrayPool<byte>.Shared.Rent(16));

            public static void Queue(Outbox outbox) => outbox.Pending.Enqueue(ArrayPool<byte>.Shared.Rent(16));
        }
        """;

    [Fact]
    public async Task DotNetFormat_AttributesOnly_AnnotatesOwnersAndLeavesTheLeak()
    {
        Assert.Equal(["MT2001", "MT2001"], consumers.Findings(Consumers.Pools).Select(finding => finding.RuleId));

        DotNetResult format = await consumers.RunAsync(
            Consumers.Pools,
            new() { ["MemTraceFixes"] = "Attributes" },
            ["format", "analyzers", "--no-restore", "--diagnostics", "MT2001", "MT3001", "MT3002"]
        );

        format.EndedWith(0);
        Assert.Equal(Client, Read("Client.cs"));
        Assert.Equal(Outbox(annotated: true), Read("Outbox.cs"));
        (await consumers.RunAsync(Consumers.Pools, "build", "--no-restore")).EndedWith(0);
        Assert.Equal("MT2001", Assert.Single(consumers.Findings(Consumers.Pools)).RuleId);
    }

    internal static string Outbox(bool annotated)
    {
        const string Owns = "[OwnsMemory(MemoryPortion.None)]";
        return $$"""
            using System.Buffers;{{If("\nusing MemTrace;")}}
            #if NET
            using System.Collections.Generic;
            #endif

            public abstract class Outbox : System.IDisposable
            {
                {{If(Owns + "\n    ")}}public readonly Queue<byte[]> Pending = new();

                public virtual void Send(byte[] body) => ArrayPool<byte>.Shared.Return(body);

                public abstract void Dispose();
            }
            """;

        string If(string text) => annotated ? text : "";
    }

    private string Read(string file) => File.ReadAllText(Path.Combine(consumers.Folder(Consumers.Pools), file));
}
