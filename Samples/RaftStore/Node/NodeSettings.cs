using System.Text.Json;

namespace RaftStore;

/// <summary>What a node process gets on its command line. Without a limit, the node runs without MemTrace.</summary>
internal sealed record NodeSettings(
    string Name,
    string Folder,
    int HttpPort,
    int RaftPort,
    int[] MemberPorts,
    long? LimitBytes
)
{
    public const string Command = "--internal-node";

    public string SnapshotFolder => Path.Combine(Folder, "snapshots");

    public static NodeSettings Parse(string json) =>
        JsonSerializer.Deserialize<NodeSettings>(json) ?? throw new FormatException("The node's settings are null.");
}
