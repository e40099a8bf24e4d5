// Equality uses only the id, so the probe has another size than the element that leaves.
namespace ProbeIsSubtracted.Faulty
{
    record Job(int Id, byte[] Body)
    {
        public virtual bool Equals(Job? other) => other?.Id == Id;

        public override int GetHashCode() => Id;
    }

    class Jobs
    {
        private readonly List<Job> _jobs = [];

        [CountsMemory]
        private long _bytes;

        public void Add(Job job)
        {
            _jobs.Add(job);
            _bytes += job.Body.Length;
        }

        public void Cancel(Job probe)
        {
            if (_jobs.Remove(probe)) // MT5001
                _bytes -= probe.Body.Length;
        }
    }
}

namespace ProbeIsSubtractedUnderAComparer.Faulty
{
    record Job(int Id, byte[] Body);

    class Jobs(IEqualityComparer<Job> byId)
    {
        private readonly HashSet<Job> _jobs = new(byId);

        [CountsMemory]
        private long _bytes;

        public void Add(Job job)
        {
            if (_jobs.Add(job))
                _bytes += job.Body.Length;
        }

        public void Cancel(Job probe)
        {
            if (_jobs.Remove(probe)) // MT5001
                _bytes -= probe.Body.Length;
        }
    }
}

// The probe only finds the stored element.
namespace StoredElementIsSubtracted.Correct
{
    record Job(int Id, byte[] Body);

    class Jobs(IComparer<Job> byId)
    {
        private readonly SortedSet<Job> _jobs = new(byId);

        [CountsMemory]
        private long _bytes;

        public void Add(Job job)
        {
            if (_jobs.Add(job))
                _bytes += job.Body.Length;
        }

        public void Cancel(Job probe)
        {
            if (_jobs.TryGetValue(probe, out var stored) && _jobs.Remove(probe))
                _bytes -= stored.Body.Length;
        }

        public void DropOldest()
        {
            if (_jobs.Count == 0)
                return;
            var oldest = _jobs.Min!;
            _jobs.Remove(oldest);
            _bytes -= oldest.Body.Length;
        }
    }
}

// The compiler's equality compares the buffer too.
namespace EqualRecordIsSubtracted.Correct
{
    record Job(int Id, byte[] Body);

    class Jobs
    {
        private readonly List<Job> _jobs = [];

        [CountsMemory]
        private long _bytes;

        public void Add(Job job)
        {
            _jobs.Add(job);
            _bytes += job.Body.Length;
        }

        public void Cancel(Job job)
        {
            if (_jobs.Remove(job))
                _bytes -= job.Body.Length;
        }
    }
}
