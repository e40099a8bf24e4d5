namespace RowIsReadBeforeTheNextAwait.Correct
{
    public interface ITable
    {
        [LendsMemory]
        IAsyncEnumerable<ReadOnlyMemory<byte>> Scan();
    }

    public class Reader(ITable table)
    {
        public async Task<int> SumAsync(CancellationToken token)
        {
            int sum = 0;
            await foreach (var row in table.Scan().WithCancellation(token).ConfigureAwait(false))
            {
                sum += row.Span[0];
                await Task.Yield();
            }
            return sum;
        }
    }
}

namespace RowIsReadAfterAnAwait.Faulty
{
    public interface ITable
    {
        [LendsMemory]
        IAsyncEnumerable<ReadOnlyMemory<byte>> Scan();
    }

    public class Reader(ITable table)
    {
        public async Task<int> SumAsync()
        {
            int sum = 0;
            await foreach (var row in table.Scan())
            {
                await Task.Yield(); // MT1010
                sum += row.Span[0];
            }
            return sum;
        }
    }
}

namespace RowIsReadInTheNextIteration.Faulty
{
    public interface ITable
    {
        [LendsMemory]
        IAsyncEnumerable<ReadOnlyMemory<byte>> Scan();
    }

    public class Reader(ITable table)
    {
        public async Task<int> SumAsync()
        {
            int sum = 0;
            ReadOnlyMemory<byte> last = default;
            await foreach (var row in table.Scan()) // MT1010
            {
                sum += last.Span.SequenceCompareTo(row.Span);
                last = row;
            }
            return sum;
        }
    }
}

namespace ScanPassesItsRowsOn.Correct
{
    public interface ITable
    {
        [LendsMemory]
        IAsyncEnumerable<ReadOnlyMemory<byte>> Scan();
    }

    public class Filter(ITable table)
    {
        [LendsMemory]
        public async IAsyncEnumerable<ReadOnlyMemory<byte>> Scan()
        {
            await foreach (var row in table.Scan())
            {
                if (row.Span[0] != 0)
                    yield return row;
            }
        }
    }
}

namespace IteratorIsConsumedAtOnce.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    static class Format
    {
        public static IEnumerable<ReadOnlyMemory<byte>> Rows(ReadOnlyMemory<byte> block)
        {
            for (; block.Length >= 16; block = block[16..])
                yield return block[..16];
        }
    }

    public class Reader(IBlocks blocks)
    {
        public int Sum()
        {
            int sum = 0;
            foreach (var row in Format.Rows(blocks.Get()))
                sum += row.Span[0];
            return sum;
        }

        public int Count() => Format.Rows(blocks.Get()).Count(row => row.Span[0] != 0);

        [LendsMemory]
        public IEnumerable<ReadOnlyMemory<byte>> Scan()
        {
            foreach (var row in Format.Rows(blocks.Get()))
                yield return row;
        }
    }
}

namespace ConsumerAwaitsBetweenRows.Faulty
{
    public interface IBlocks
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    static class Format
    {
        public static IEnumerable<ReadOnlyMemory<byte>> Rows(ReadOnlyMemory<byte> block)
        {
            for (; block.Length >= 16; block = block[16..])
                yield return block[..16];
        }
    }

    public class Reader(IBlocks blocks)
    {
        public async Task<int> SumAsync()
        {
            int sum = 0;
            foreach (var row in Format.Rows(blocks.Get()))
            {
                sum += row.Span[0];
                await Task.Yield(); // MT1010
            }
            return sum;
        }
    }
}

namespace IteratorIsStored.Faulty
{
    public interface IBlocks
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    static class Format
    {
        public static IEnumerable<ReadOnlyMemory<byte>> Rows(ReadOnlyMemory<byte> block)
        {
            for (; block.Length >= 16; block = block[16..])
                yield return block[..16];
        }
    }

    public class Reader(IBlocks blocks)
    {
        private IEnumerable<ReadOnlyMemory<byte>>? _rows; // MT1010

        public void Open() => _rows = Format.Rows(blocks.Get());
    }
}

// The consumer decides how long the scan has its block.
namespace ScanKeepsItsBlock.Faulty
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Table(IBlocks blocks)
    {
        public IEnumerable<long> Keys(long id)
        {
            byte[] block = blocks.Get(id);
            for (int offset = 0; offset < block.Length; offset += 8)
                yield return BitConverter.ToInt64(block, offset); // MT1010
        }
    }
}

// The count lasts until the enumerator is disposed.
namespace ScanKeepsItsBlock.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Table(IBlocks blocks, MemoryTrace trace)
    {
        public IEnumerable<long> Keys(long id)
        {
            byte[] block = blocks.Get(id);
            trace.Add(block.Length);
            try
            {
                for (int offset = 0; offset < block.Length; offset += 8)
                    yield return BitConverter.ToInt64(block, offset);
            }
            finally
            {
                trace.Subtract(block.Length);
            }
        }
    }
}
