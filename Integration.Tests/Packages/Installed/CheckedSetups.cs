using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Installed;

/// <summary>One run of <c>memtrace check</c> on a solution whose projects are set up in different ways.</summary>
public sealed class CheckedSetups(InstalledTool tool) : IAsyncLifetime
{
    public const string Sender = """
        public sealed class Cache
        {
            private readonly Dictionary<string, byte[]> _items = [];

            public byte[] Get(string key) => _items[key];
        }

        public sealed class Sender(Cache cache)
        {
            private readonly Queue<byte[]> _outbox = [];

            public void Send(string key)
            {
                byte[] copy = cache.Get(key).ToArray();
                _outbox.Enqueue(copy);
            }
        }
        """;

    private const string Table = """
        public sealed class Table
        {
            private readonly Dictionary<string, byte[]> _rows = [];

            [MemTrace.CountsMemory]
            private long _bytes;

            public void Put(string key, byte[] row)
            {
                _rows[key] = row;
                _bytes += row.Length;
            }
        }
        """;

    private const string Folder = "Setups/src";
    private const string ModeNone = "<MemTraceAnalysisMode>None</MemTraceAnalysisMode>";

    public string Output { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        if (!LongTests.AreEnabled)
            return;
        tool.WriteProject($"{Folder}/NoPackage", "<MemTracePools>true</MemTracePools>");
        WriteCache("NoPackage", "Cache.Get");
        tool.Write($"{Folder}/NoPackage/Window.cs", CheckedSources.Window);

        tool.WriteProject($"{Folder}/ModeNone", ModeNone, InstalledTool.Analyzers);
        WriteCache("ModeNone", "Cache.Get");
        tool.Write($"{Folder}/ModeNone/Table.cs", Table);

        tool.WriteProject($"{Folder}/Exempt", ModeNone, attributes: "TreatAsLocalProperty='MemTraceAnalysisMode'");
        WriteCache("Exempt", "Cache.Get");

        tool.WriteProject($"{Folder}/Strict", "<MemTraceAnalysisMode>Strict</MemTraceAnalysisMode>");
        WriteCache("Strict", "Storage.Cache.Get(string)");
        tool.Write($"{Folder}/Strict/MemTrace.Annotation.txt", "");

        tool.WriteProject(
            $"{Folder}/Semicolon",
            """
            <TargetFrameworks>
              net11.0;
            </TargetFrameworks>
            <MemTracePools Condition="'$(Configuration) $(Edition)' == 'Release Pooled'">true</MemTracePools>
            """
        );
        tool.Write($"{Folder}/Semicolon/Window.cs", CheckedSources.Window);

        tool.Write($"{Folder}/MemTrace.Annotations.txt", "");
        tool.WriteSolution(Folder);
        Output = await tool.MemTraceAsync(
            1,
            $"check {Folder} -c Release -p:Edition=Pooled --source-root Setups --format sarif --output Setups/log.sarif".Split(
                ' '
            )
        );
    }

    public ValueTask DisposeAsync() => default;

    private void WriteCache(string project, string annotatedMember)
    {
        tool.Write($"{Folder}/{project}/Sender.cs", Sender);
        tool.Write($"{Folder}/{project}/MemTrace.Annotations.txt", $"LendsMemory ; {annotatedMember}");
    }
}
