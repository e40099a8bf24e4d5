namespace Applies_MemoryBytesOnAStaticMethodWithParameter.Correct
{
    class Frame
    {
        [MemoryBytes]
        public static long Size(Frame frame) => 0;
    }
}

namespace Applies_MemoryBytesOnAStaticMethodWithoutParameter.Faulty
{
    class Frame
    {
        [MemoryBytes] // MT3003
        public static long Size() => 0;
    }
}

namespace Applies_ReportsMemoryOnAnInstanceMethod.Correct
{
    class Frame
    {
        [ReportsMemory]
        public void Report() { }
    }
}

namespace Applies_ReportsMemoryOnAStaticMethod.Faulty
{
    class Frame
    {
        [ReportsMemory] // MT3003
        public static void Report() { }
    }
}

namespace Misplaced_BytesAsNumber.Correct
{
    public sealed class Chunk
    {
        private readonly byte[] _data = new byte[16];

        [MemoryBytes]
        public int Size => _data.Length;
    }
}

namespace Misplaced_BytesAsString.Faulty
{
    public sealed class Chunk
    {
        private readonly byte[] _data = new byte[16];

        [MemoryBytes] // MT3003
        public string Size => _data.Length + " B";
    }
}
