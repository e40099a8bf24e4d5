namespace ArenaCountsWholeSlabs.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly List<byte[]> _slabs = [];
        private int _used;

        public void Add(int id)
        {
            byte[] data = cache.Get(id).Data;
            if (_slabs.Count == 0 || _used + data.Length > _slabs[^1].Length)
                Grow(data.Length);
            data.CopyTo(_slabs[^1], _used);
            _used += data.Length;
        }

        private void Grow(int least)
        {
            var slab = new byte[Math.Max(least, 65536)];
            _slabs.Add(slab);
            _bytes += slab.Length;
            _used = 0;
        }
    }
}

namespace ArenaGrowsWithoutCount.Undecided
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly List<byte[]> _slabs = []; // undecided
        private int _used = 65536;

        public void Add(int id)
        {
            byte[] data = cache.Get(id).Data;
            data.CopyTo(Allocate(data.Length));
        }

        private Span<byte> Allocate(int size)
        {
            if (_used + size > 65536)
            {
                _slabs.Add(new byte[65536]);
                _used = 0;
            }
            _used += size;
            return _slabs[^1].AsSpan(_used - size, size);
        }
    }
}

namespace BuilderGrowthIsCounted.Correct
{
    using System.Text;

    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private StringBuilder _hex = new();

        public void Add(int id)
        {
            int before = _hex.Length;
            foreach (byte b in cache.Get(id).Data)
                _hex.Append(b.ToString("x2"));
            _bytes += 2L * (_hex.Length - before);
        }

        public void Clear()
        {
            _hex = new();
            _bytes = 0;
        }
    }
}

namespace ConvertedArrayIsCountedFromSource.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<float[]> _signals = new();

        public void Add(int id)
        {
            byte[] data = cache.Get(id).Data;
            var signal = new float[data.Length];
            _bytes += 4L * data.Length;
            for (int i = 0; i < data.Length; i++)
                signal[i] = data[i] / 255f;
            _signals.Enqueue(signal);
        }

        public void Drop() => _bytes -= 4L * _signals.Dequeue().Length;
    }
}

namespace CounterGrowsWithEachElement.Undecided
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly List<byte> _kept = []; // undecided

        public void Add(int id)
        {
            foreach (byte b in cache.Get(id).Data)
            {
                if (b == 0)
                    continue;
                _kept.Add(b);
                _bytes++;
            }
        }

        public void Clear()
        {
            _kept.Clear();
            _kept.TrimExcess();
            _bytes = 0;
        }
    }
}

namespace EscapedStreamLeavesOnlyItsLength.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Dictionary<int, long> _sizes = [];

        public void Measure(int id)
        {
            using var escaped = new MemoryStream();
            foreach (byte b in cache.Get(id).Data)
            {
                if (b == 0x7e)
                    escaped.WriteByte(0x7d);
                escaped.WriteByte(b);
            }
            _sizes[id] = escaped.Length;
        }
    }
}

namespace HistogramKeepsNoBytes.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly List<int[]> _histograms = [];

        public void Add(int id)
        {
            var bins = new int[256];
            foreach (byte b in cache.Get(id).Data)
                bins[b]++;
            _histograms.Add(bins);
        }
    }
}

namespace LocalArenaEndsWithTheCall.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        public void Save(int[] ids, FileStream file)
        {
            var arena = new Arena();
            foreach (int id in ids)
                arena.Add(cache.Get(id).Data);
            arena.Save(file);
        }
    }

    public sealed class Arena
    {
        private readonly List<byte[]> _slabs = [];

        public void Add(byte[] data)
        {
            _slabs.Add(new byte[65536]);
            data.CopyTo(_slabs[^1], 0);
        }

        public void Save(FileStream file) => _slabs.ForEach(slab => file.Write(slab));
    }
}

namespace LoopKeepsOneChecksumPerPage.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly List<int> _sums = [];

        public void Add(int[] ids)
        {
            foreach (int id in ids)
            {
                int sum = 0;
                foreach (byte b in cache.Get(id).Data)
                    sum = sum * 31 + b;
                _sums.Add(sum);
            }
        }
    }
}

namespace LoopRecordsFirstErrorAndStops.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly List<string> _errors = [];

        public void Check(int id)
        {
            foreach (byte b in cache.Get(id).Data)
            {
                if (b < 128)
                    continue;
                _errors.Add("Not ASCII, class " + (b >> 6));
                break;
            }
        }
    }
}

namespace PrintableDumpGrows.Faulty
{
    using System.Text;

    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly StringBuilder _dump = new(); // uncounted

        public void Add(int id)
        {
            foreach (byte b in cache.Get(id).Data)
            {
                _dump.Append(b < 32 ? '.' : (char)b);
            }
        }
    }
}

namespace SizedArrayHoldsOnlyIndexes.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private int[] _order = [];

        public int Prepare(int id)
        {
            byte[] data = cache.Get(id).Data;
            var order = new int[data.Length];
            int sum = 0;
            for (int i = 0; i < data.Length; i++)
            {
                order[i] = i;
                sum += data[i];
            }
            _order = order;
            return sum;
        }
    }
}

namespace WidenedSamplesAreKept.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Dictionary<int, short[]> _samples = []; // uncounted

        public void Add(int id)
        {
            byte[] data = cache.Get(id).Data;
            var wide = new short[data.Length];
            for (int i = 0; i < wide.Length; i++)
            {
                int centred = data[i] - 128;
                wide[i] = (short)(centred << 8);
            }
            _samples[id] = wide;
        }
    }
}

namespace FieldsOfStructsAreCopiedOneByOne.Faulty
{
    public readonly record struct Reading(long Time, double Value);

    public interface ICache
    {
        [LendsMemory]
        ReadOnlyMemory<Reading> Get(int id);
    }

    public sealed class Report(ICache cache)
    {
        private readonly StringWriter _rows = new(); // uncounted
        private readonly List<long> _peaks = []; // undecided
        private double[] _column = []; // uncounted
        private byte[] _frame = []; // uncounted

        public void Add(int id)
        {
            var readings = cache.Get(id);
            var column = new double[readings.Length];
            var frame = new MemoryStream();
            var writer = new BinaryWriter(frame);
            for (var i = 0; i < readings.Length; i++)
                column[i] = readings.Span[i].Value;
            foreach (var reading in readings.Span)
            {
                _rows.WriteLine($"{reading.Time},{reading.Value}");
                writer.Write(reading.Value);
            }
            foreach (var reading in readings.Span)
            {
                if (reading.Value > 100)
                    _peaks.Add(reading.Time);
            }
            (_column, _frame) = (column, frame.ToArray());
        }
    }
}

// The samples grow with the page. The offsets are only its header.
namespace LoopDecodesAWholeBuffer.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public readonly record struct Sample(long Time, double Value);

    public sealed class Series(ICache cache)
    {
        private readonly List<Sample[]> _samples = []; // uncounted
        private readonly List<int[]> _offsets = [];

        public void Load()
        {
            var data = cache.Get(1).Data;
            var samples = new Sample[data.Length / 16];
            for (var i = 0; i < samples.Length; i++)
                samples[i] = new(BitConverter.ToInt64(data, 16 * i), BitConverter.ToDouble(data, 16 * i + 8));
            _samples.Add(samples);

            var offsets = new int[BitConverter.ToInt32(data, 0)];
            for (var i = 0; i < offsets.Length; i++)
                offsets[i] = BitConverter.ToInt32(data, 4 * i + 4);
            _offsets.Add(offsets);
        }
    }
}
