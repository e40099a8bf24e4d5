namespace ReusedListIsSummed.Correct
{
    public sealed class Sender(Func<List<byte[]>, Task> send)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            if (_queue.Writer.TryWrite(item))
                _bytes += item.Length;
        }

        public async Task RunAsync()
        {
            var batch = new List<byte[]>();
            while (await _queue.Reader.WaitToReadAsync())
            {
                while (batch.Count < 16 && _queue.Reader.TryRead(out var item))
                    batch.Add(item);
                try
                {
                    await send(batch);
                }
                finally
                {
                    _bytes -= batch.Sum(item => item.Length);
                    batch.Clear();
                }
            }
        }
    }
}

namespace ReusedListIsSummed.Faulty
{
    public sealed class Sender(Func<List<byte[]>, Task> send)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            if (_queue.Writer.TryWrite(item))
                _bytes += item.Length;
        }

        public async Task RunAsync()
        {
            var batch = new List<byte[]>();
            while (await _queue.Reader.WaitToReadAsync())
            {
                while (batch.Count < 16 && _queue.Reader.TryRead(out var item)) // MT2008
                    batch.Add(item);
                try
                {
                    await send(batch);
                }
                finally
                {
                    batch.Clear();
                }
            }
        }
    }
}

namespace TotalIsKeptBesideTheList.Correct
{
    public sealed class Sender(Func<List<byte[]>, Task> send)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            if (_queue.Writer.TryWrite(item))
                _bytes += item.Length;
        }

        public async Task RunAsync()
        {
            while (true)
            {
                var first = await _queue.Reader.ReadAsync();
                List<byte[]> batch = [first];
                long total = first.Length;
                while (total < 4096 && _queue.Reader.TryRead(out var item))
                {
                    batch.Add(item);
                    total += item.Length;
                }
                try
                {
                    await send(batch);
                }
                finally
                {
                    _bytes -= total;
                }
            }
        }
    }
}

namespace BatchIsAField.Correct
{
    public sealed class Sender(Func<List<byte[]>, Task> send)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();
        private readonly List<byte[]> _batch = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            if (_queue.Writer.TryWrite(item))
                _bytes += item.Length;
        }

        public async Task RunAsync()
        {
            while (await _queue.Reader.WaitToReadAsync())
            {
                while (_queue.Reader.TryRead(out var item))
                    _batch.Add(item);
                await send(_batch);
                foreach (var item in _batch)
                    _bytes -= item.Length;
                _batch.Clear();
            }
        }
    }
}

namespace FullBatchIsFlushed.Correct
{
    public sealed class Sender(Func<List<byte[]>, Task> send)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            if (_queue.Writer.TryWrite(item))
                _bytes += item.Length;
        }

        public async Task RunAsync()
        {
            var batch = new List<byte[]>();
            await foreach (var item in _queue.Reader.ReadAllAsync())
            {
                batch.Add(item);
                if (batch.Count >= 16)
                    await FlushAsync(batch);
            }
            await FlushAsync(batch);
        }

        private async Task FlushAsync(List<byte[]> batch)
        {
            try
            {
                await send(batch);
            }
            finally
            {
                foreach (var item in batch)
                    _bytes -= item.Length;
                batch.Clear();
            }
        }
    }
}

namespace EndlessLoopFlushesFullBatches.Correct
{
    public sealed class Sender(Func<List<byte[]>, Task> send)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            if (_queue.Writer.TryWrite(item))
                _bytes += item.Length;
        }

        public async Task RunAsync()
        {
            var batch = new List<byte[]>();
            while (true)
            {
                batch.Add(await _queue.Reader.ReadAsync()); // MT5001
                if (batch.Count < 16)
                    continue;
                await send(batch);
                _bytes -= batch.Sum(item => item.Length);
                batch.Clear();
            }
        }
    }
}

namespace LastBatchIsFlushedWhenTheChannelIsEmpty.Correct
{
    public sealed class Sender(Func<List<byte[]>, Task> send)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            if (_queue.Writer.TryWrite(item))
                _bytes += item.Length;
        }

        public async Task RunAsync()
        {
            var batch = new List<byte[]>();
            await foreach (var item in _queue.Reader.ReadAllAsync()) // MT2002
            {
                batch.Add(item);
                if (batch.Count < 16 && _queue.Reader.TryPeek(out _))
                    continue;
                await send(batch);
                _bytes -= batch.Sum(sent => sent.Length);
                batch.Clear();
            }
        }
    }
}
