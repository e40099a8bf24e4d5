namespace MemTrace.Tool.Measuring.Snapshots;

/// <summary>Reads the header of a Linux dump. ClrMD opens one that is cut off, and then reads its missing objects as absent.</summary>
internal static class CoreFile
{
    private const int TableStartField = 32;
    private const int EntrySizeField = 54;
    private const int PartStartField = 8;
    private const int PartLengthField = 32;

    /// <summary>The start of a 64-bit, little-endian ELF file.</summary>
    private static ReadOnlySpan<byte> Signature => "\u007FELF\u0002\u0001"u8;

    /// <summary>Whether the file is shorter than its header says. False for any other format.</summary>
    public static bool IsCutOff(Stream file)
    {
        using var reader = new BinaryReader(file);
        if (!Signature.SequenceEqual(reader.ReadBytes(Signature.Length)))
            return false;
        try
        {
            var table = NumberAt(TableStartField);
            file.Position = EntrySizeField;
            var (entrySize, entries) = (reader.ReadUInt16(), reader.ReadUInt16());
            return Enumerable
                .Range(0, entries)
                .Select(index => table + (long)index * entrySize)
                .Any(entry => NumberAt(entry + PartStartField) + NumberAt(entry + PartLengthField) > file.Length);
        }
        catch (EndOfStreamException)
        {
            return true;
        }

        long NumberAt(long position)
        {
            file.Position = position >= 0 && position < file.Length ? position : file.Length;
            return reader.ReadInt64();
        }
    }
}
