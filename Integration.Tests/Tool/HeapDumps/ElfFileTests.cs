using MemTrace.Tool.HeapDumps.Snapshots;

namespace MemTrace.Tool.Tests.HeapDumps;

public sealed class ElfFileTests
{
    private static readonly byte[] s_id = [.. Enumerable.Range(1, 20).Select(value => (byte)value)];

    [Theory]
    [InlineData(120)]
    [InlineData(100_000)]
    public void BuildId_IsFoundBehindOtherNotes_AnywhereInTheFile(int position) =>
        Assert.Equal(s_id, ElfFile.BuildIdOf(new MemoryStream(Library(position))));

    [Fact]
    public void FileThatIsCutOff_DoesNotHaveTheId()
    {
        var whole = Library(120);

        for (var length = 0; length < whole.Length; length++)
            Assert.NotEqual(s_id, ElfFile.BuildIdOf(new MemoryStream(whole, 0, length)));
    }

    /// <summary>It has one program header, for three notes at this position. The last is the build id.</summary>
    private static byte[] Library(int position)
    {
        using var file = new MemoryStream();
        using var writer = new BinaryWriter(file);
        file.Position = position;
        WriteNote("Other\0"u8, kind: 3, [9, 9, 9]);
        WriteNote("GNU\0"u8, kind: 1, new byte[16]);
        WriteNote("GNU\0"u8, kind: 3, s_id);

        file.Position = 0;
        writer.Write("\u007FELF\u0002\u0001"u8);
        (int Field, long Value)[] header =
        [
            (32, 64),
            (54, 56),
            (56, 1),
            (64, 4),
            (72, position),
            (96, file.Length - position),
            (112, 4),
        ];
        foreach (var (field, value) in header)
        {
            file.Position = field;
            writer.Write(value);
        }

        return file.ToArray();

        void WriteNote(ReadOnlySpan<byte> owner, int kind, byte[] content)
        {
            writer.Write(owner.Length);
            writer.Write(content.Length);
            writer.Write(kind);
            writer.Write(owner);
            writer.Write(new byte[-owner.Length & 3]);
            writer.Write(content);
            writer.Write(new byte[-content.Length & 3]);
        }
    }
}
