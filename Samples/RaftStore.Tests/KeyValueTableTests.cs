namespace RaftStore.Tests;

public sealed class KeyValueTableTests
{
    [Fact]
    public void Bytes_FollowWritesAndSnapshots()
    {
        var table = new KeyValueTable();
        table.Apply(Write("a", version: 1, valueBytes: 100));
        table.Apply(Write("bc", version: 1, valueBytes: 30));
        table.Apply(Write("a", version: 2, valueBytes: 7));
        table.Apply(Write("a", version: 2, valueBytes: 500));
        Assert.Equal(2 + 7 + 4 + 30, table.Bytes);

        using var snapshot = new MemoryStream();
        table.Save(snapshot);
        table.Apply(Write("later", version: 1, valueBytes: 9));
        snapshot.Position = 0;
        table.Load(snapshot);
        Assert.Equal(2 + 7 + 4 + 30, table.Bytes);
    }

    private static byte[] Write(string key, long version, int valueBytes) =>
        new WriteHeader(key, version, valueBytes).CreateCommand(out _);
}
