using MemTrace.Analyzers.Rules.Contracts;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT3006Tests
{
    [Fact]
    public Task Message_NamesEachBufferThatIsLeftOut() =>
        RuleTest<MT3006SizeLeavesOutBuffer>.VerifyMessagesAsync(
            """
            record Clip(int[] Cues, short[] Samples, ReadOnlyMemory<byte> Cover)
            {
                public long {|#0:Bytes|} => 4L * Cues.Length;
            }
            """,
            [
                "'Clip.Bytes' leaves out 'Samples', 'Cover'. Add the bytes of each buffer that the object keeps to its size.",
            ],
            annotations: "MemoryBytes ; Clip.Bytes"
        );

    [Fact]
    public Task BufferThatIsAllocatedOrGiven_IsReported() =>
        RuleTest<MT3006SizeLeavesOutBuffer>.VerifyAsync(
            """
            class Allocated<T>(int count)
            {
                private readonly int[] _keys = new int[count];
                private readonly T[] _values = new T[count];
                [MemoryBytes] public long {|MT3006:Size|}() => 4L * _keys.Length;
            }

            class Captured(byte[] key, byte[] value)
            {
                public byte First => value[0];
                [MemoryBytes] public long {|MT3006:Size|} => key.Length;
            }

            class Copied
            {
                private readonly byte[] _data, _backup;
                public Copied(byte[] data) => (_data, _backup) = (data, data.ToArray());
                [MemoryBytes] public long {|MT3006:Size|} => _data.Length;
            }

            record Framed(byte[] Header, System.Buffers.ReadOnlySequence<byte> Body)
            {
                [MemoryBytes] public long {|MT3006:Size|} => Header.Length;
            }

            class Viewed(byte[] data)
            {
                private readonly byte[] _data = data;
                private readonly System.Buffers.ReadOnlySequence<byte> _all = new(data);
                [MemoryBytes] public long Size => _data.Length;
            }

            class Grown(byte[] key)
            {
                private byte[] _tail = [];
                public void Grow() => Array.Resize(ref _tail, 4096);
                [MemoryBytes] public long {|MT3006:Size|} => key.Length;
            }
            """
        );

    [Fact]
    public Task StaticSize_MeasuresItsFirstParameter() =>
        RuleTest<MT3006SizeLeavesOutBuffer>.VerifyAsync([
            """
            static class Sizes
            {
                [MemoryBytes] public static long {|MT3006:Short|}(this Row row) => row.Key.Length;
                [MemoryBytes] public static long Whole(Row row) => row.Key.Length + row.ValueLength;
            }
            """,
            "record Row(byte[] Key, byte[] Value) { public int ValueLength => Value.Length; }",
        ]);

    [Fact]
    public Task CompleteSize_IsNotReported() =>
        RuleTest<MT3006SizeLeavesOutBuffer>.VerifyAsync(
            """
            record Direct(byte[] Key, byte[][] Parts)
            {
                [MemoryBytes] public long Size => Key.Length + Parts.Sum(part => part.Length);
            }

            class StoredLength(byte[] key)
            {
                private byte[] _value = [];
                private long _length;
                public void Set(byte[] value) { int length = value.Length; _value = value; _length = length; }
                [MemoryBytes] public long Size => key.Length + _length;
            }

            class ConstantLength(byte[] key)
            {
                private const int HashLength = 32;
                private readonly byte[] _hash = new byte[HashLength];
                [MemoryBytes] public long Size => key.Length + HashLength;
            }

            abstract record Open(byte[] Key, byte[] Value)
            {
                protected abstract long Rest { get; }
                [MemoryBytes] public long Size => Key.Length + Rest;
            }
            """
        );

    [Fact]
    public Task FieldWithoutBytesOfItsOwn_IsNotReported() =>
        RuleTest<MT3006SizeLeavesOutBuffer>.VerifyAsync(
            """
            class Packet
            {
                private static readonly byte[] s_table = new byte[256];
                private readonly byte[] _data, _table = s_table, _none = Array.Empty<byte>();
                private readonly ReadOnlyMemory<byte> _header, _body;
                public Packet(byte[] data) { _data = data; _header = new(data, 0, 8); _body = _data.AsMemory()[8..]; }
                [MemoryBytes] public long Size => _data.Length;
            }
            """
        );

    [Fact]
    public Task SizeOfAPortion_OrWithoutAnyBuffer_IsNotReported() =>
        RuleTest<MT3006SizeLeavesOutBuffer>.VerifyAsync(
            """
            record Row(byte[] Key, byte[] Value, long Cost)
            {
                [MemoryBytes(MemoryPortion.Dangling)] public long Dangling => Key.Length;
                [MemoryBytes] public long Size => Cost;
            }
            """
        );
}
