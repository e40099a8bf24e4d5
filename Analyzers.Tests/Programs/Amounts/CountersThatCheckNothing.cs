namespace CollectionIsElsewhere.Correct
{
    public sealed class Gauge
    {
        [CountsMemory]
        private long _bytes; // MT5001

        public void Load(Stream file) => _bytes += file.ReadByte();
    }
}

namespace CounterBehindAnnotatedMethods.Correct
{
    public sealed class Budget
    {
        [CountsMemory]
        private long _bytes;

        public void Charge([ReportsMemory] long bytes) => _bytes += bytes;

        public void Refund([ReleasesMemory] long bytes) => _bytes -= bytes;
    }
}
