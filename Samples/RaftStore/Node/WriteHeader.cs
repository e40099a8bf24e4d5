using System.Buffers.Binary;
using System.Text;

namespace RaftStore;

/// <summary>Describes a command in the log: the version, the key's length, the key in UTF-8, and then the value.</summary>
internal readonly record struct WriteHeader(string Key, long Version, int ValueLength)
{
    public const int MaxKeyBytes = byte.MaxValue;
    public const int MaxValueBytes = 8192;

    private const int KeyStart = sizeof(long) + 1;

    public int CommandLength => KeyStart + Encoding.UTF8.GetByteCount(Key) + ValueLength;

    public static WriteHeader Read(ReadOnlySpan<byte> command)
    {
        ReadOnlySpan<byte> key = command.Slice(KeyStart, command[sizeof(long)]);
        return new(
            Encoding.UTF8.GetString(key),
            BinaryPrimitives.ReadInt64LittleEndian(command),
            command.Length - KeyStart - key.Length
        );
    }

    /// <summary>Creates the command. The caller fills in <paramref name="value"/>.</summary>
    public byte[] CreateCommand(out Memory<byte> value)
    {
        byte[] command = new byte[CommandLength];
        BinaryPrimitives.WriteInt64LittleEndian(command, Version);
        command[sizeof(long)] = checked((byte)Encoding.UTF8.GetBytes(Key, command.AsSpan(KeyStart)));
        value = command.AsMemory(^ValueLength);
        return command;
    }
}
