namespace OnlyTargetCopies.Faulty
{
    interface IBlocks
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed class Prefetcher(IBlocks blocks)
    {
        private static readonly Action<byte[], byte[]> s_copy = (from, to) => from.CopyTo(to, 0);
        private readonly Queue<byte[]> _ahead = []; // MT1010

        public void Load(int id)
        {
            var block = blocks.Get(id);
            var second = new byte[block.Length];
            s_copy(block, second);
            _ahead.Enqueue(second);
        }
    }
}

namespace MethodGroupCopies.Faulty
{
    interface IBlocks
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed class Prefetcher(IBlocks blocks)
    {
        private readonly Action<byte[], byte[]> _copy = Copy;
        private readonly Queue<byte[]> _ahead = []; // MT1010

        public void Load(int id)
        {
            var block = blocks.Get(id);
            var second = new byte[block.Length];
            _copy(block, second);
            _ahead.Enqueue(second);
        }

        private static void Copy(byte[] from, byte[] to) => from.AsSpan().CopyTo(to);
    }
}

namespace UnknownTarget.Faulty
{
    interface IBlocks
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed class Prefetcher(IBlocks blocks, Action<byte[], byte[]> copy)
    {
        private readonly Queue<byte[]> _ahead = []; // MT5001

        public void Load(int id)
        {
            var block = blocks.Get(id);
            var second = new byte[block.Length];
            copy(block, second);
            _ahead.Enqueue(second);
        }
    }
}

namespace OnlyTargetReads.Correct
{
    interface IBlocks
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed class Checker(IBlocks blocks)
    {
        private static readonly Func<byte[], byte[], bool> s_isLonger = (one, other) => one.Length > other.Length;
        private readonly Queue<byte[]> _short = [];

        public void Check(int id, byte[] probe)
        {
            if (s_isLonger(blocks.Get(id), probe))
                _short.Enqueue(probe);
        }
    }
}
