namespace MemTrace.Tool.HeapDumps.Snapshots;

/// <summary>Reads the program headers of a Linux dump or library. ClrMD's reader of that format is internal.</summary>
internal static class ElfFile
{
    private const int TableStartField = 32;
    private const int EntrySizeField = 54;
    private const int PartStartField = 8;
    private const int PartLengthField = 32;
    private const int PartAlignmentField = 48;
    private const int NotesPart = 4;
    private const int NoteHeaderBytes = 12;
    private const int BuildIdNote = 3;

    /// <summary>The start of a 64-bit, little-endian ELF file.</summary>
    private static ReadOnlySpan<byte> Signature => "\u007FELF\u0002\u0001"u8;

    /// <summary>Whether the file is shorter than its header says. False for any other format.</summary>
    /// <remarks>ClrMD opens such a dump, and then reads its missing objects as absent.</remarks>
    public static bool IsCutOff(Stream file)
    {
        using var reader = new BinaryReader(file);
        try
        {
            return PartsOf(reader).Exists(part => part.Start + part.Length > file.Length);
        }
        catch (EndOfStreamException)
        {
            return true;
        }
    }

    /// <summary>Empty if the file has none, is cut off or has another format. A tool such as <c>patchelf</c> moves the note to the end.</summary>
    public static byte[] BuildIdOf(Stream file)
    {
        using var reader = new BinaryReader(file);
        try
        {
            var notes = PartsOf(reader).Where(part => part.Kind == NotesPart);
            return notes.Select(part => BuildIdIn(part, reader)).FirstOrDefault(id => id is not []) ?? [];
        }
        catch (EndOfStreamException)
        {
            return [];
        }
    }

    /// <summary>A note has the lengths of its owner's name and of its content, its kind, and then those two, each padded.</summary>
    private static byte[] BuildIdIn(Part notes, BinaryReader reader)
    {
        var alignment = notes.Alignment == 8 ? 8 : 4;
        for (long note = 0; note + NoteHeaderBytes <= notes.Length; )
        {
            At(notes.Start + note, reader);
            var (nameLength, length, kind) = (reader.ReadUInt32(), reader.ReadUInt32(), reader.ReadUInt32());
            var content = Padded(note + NoteHeaderBytes + nameLength);
            if (kind == BuildIdNote && length <= byte.MaxValue && "GNU\0"u8.SequenceEqual(reader.ReadBytes(4)))
                return At(notes.Start + content, reader).ReadBytes((int)length);
            note = Padded(content + length);
        }

        return [];

        long Padded(long offset) => (offset + alignment - 1) / alignment * alignment;
    }

    /// <summary>Empty for any other format.</summary>
    private static List<Part> PartsOf(BinaryReader reader)
    {
        if (!Signature.SequenceEqual(reader.ReadBytes(Signature.Length)))
            return [];
        var table = At(TableStartField, reader).ReadInt64();
        var (entrySize, entries) = (At(EntrySizeField, reader).ReadUInt16(), reader.ReadUInt16());
        return
        [
            .. from index in Enumerable.Range(0, entries)
            let entry = table + (long)index * entrySize
            select new Part(
                At(entry, reader).ReadInt32(),
                At(entry + PartStartField, reader).ReadInt64(),
                At(entry + PartLengthField, reader).ReadInt64(),
                At(entry + PartAlignmentField, reader).ReadInt64()
            ),
        ];
    }

    /// <summary>A position outside the file makes the next read fail.</summary>
    private static BinaryReader At(long position, BinaryReader reader)
    {
        var file = reader.BaseStream;
        file.Position = position >= 0 && position < file.Length ? position : file.Length;
        return reader;
    }

    private readonly record struct Part(int Kind, long Start, long Length, long Alignment);
}
