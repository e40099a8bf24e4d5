namespace Property_DanglingAndNonDanglingAdded.Correct
{
    class Apply
    {
        public void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add(batch.NonDanglingBytes);
            trace.Add(batch.DanglingBytes);
        }
    }
}

namespace Property_OnlyDanglingBytesAdded.Faulty
{
    class Apply
    {
        public void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            trace.Add(batch.DanglingBytes);
        }
    }
}

namespace Guarded_WholeReportedWhereTheTryFailed.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var done = false;
            try
            {
                Sink.Use(null);
                trace.Report(batch);
                done = true;
            }
            finally
            {
                if (!done)
                    trace.Report(batch);
            }
        }
    }
}

namespace Guarded_PartReportedWhereTheTryFailed.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            var done = false;
            try
            {
                Sink.Use(null);
                trace.Report(batch);
                done = true;
            }
            finally
            {
                if (!done)
                    trace.ReportDangling(batch);
            }
        }
    }
}

namespace Property_TotalBytesPerBatchOfMany.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            long bytes = 0;
            foreach (var batch in cache.TakeMany())
                bytes += batch.TotalBytes;
            trace.Add(bytes); // MT1009
        }
    }
}

namespace Property_DanglingBytesPerBatchOfMany.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            long bytes = 0;
            foreach (var batch in cache.TakeMany()) // MT1003
                bytes += batch.DanglingBytes;
            trace.Add(bytes);
        }
    }
}

namespace Annotated_PartReturnedRestReported.Correct
{
    class C
    {
        [TracksMemory(MemoryPortion.Dangling)]
        public Batch Next(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.ReportNonDangling(batch);
            return batch;
        }
    }
}

namespace Annotated_PartReturnedRestForgotten.Faulty
{
    class C
    {
        [TracksMemory(MemoryPortion.Dangling)]
        public Batch Next(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            return batch;
        }
    }
}

namespace Constant_TwoCallsWithBothValues.Correct
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            var batch = cache.Take();
            Part(batch, dangling: true);
            Part(batch, dangling: false);
        }

        private void Part(Batch batch, bool dangling)
        {
            if (dangling)
            {
                trace.ReportDangling(batch);
            }
            else
            {
                trace.ReportNonDangling(batch);
            }
        }
    }
}

namespace Constant_TwoCallsWithTheSameValue.Faulty
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            var batch = cache.Take(); // MT1003
            Part(batch, dangling: true);
            Part(batch, dangling: true); // MT1004
        }

        private void Part(Batch batch, bool dangling)
        {
            if (dangling)
            {
                trace.ReportDangling(batch);
            }
            else
            {
                trace.ReportNonDangling(batch);
            }
        }
    }
}

namespace Accumulator_PortionsInTwoAccumulators.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            long dangling = 0,
                shared = 0;
            foreach (var batch in cache.TakeMany())
            {
                dangling += batch.DanglingBytes;
                shared += batch.NonDanglingBytes;
            }
            trace.Add(shared);
            trace.Add(dangling);
        }
    }
}

namespace Accumulator_OneOfTwoAccumulatorsAdded.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            long dangling = 0,
                shared = 0;
            foreach (var batch in cache.TakeMany()) // MT1003
            {
                dangling += batch.DanglingBytes;
                shared += batch.NonDanglingBytes;
            }
            Sink.Use(dangling);
            trace.Add(shared);
        }
    }
}

namespace Parameters_OwnedCopyReportedByParts.Correct
{
    class C
    {
        public void M([OwnsMemory] Batch batch, Trace trace)
        {
            trace.Add(batch.NonDanglingBytes);
            trace.ReportDangling(batch);
        }
    }
}

namespace Parameters_OwnedCopyPartlyReported.Faulty
{
    class C
    {
        public void M([OwnsMemory] Batch batch, Trace trace) // MT1003
        {
            trace.Add(batch.NonDanglingBytes);
        }
    }
}

namespace Portions_RestTransferred.Correct
{
    class DanglingSink
    {
        public void Keep([OwnsMemory(MemoryPortion.Dangling)] Batch batch) => new Trace().ReportDangling(batch);
    }

    class C
    {
        public void M(Cache cache, Trace trace, DanglingSink sink)
        {
            var batch = cache.Take();
            trace.ReportNonDangling(batch);
            sink.Keep(batch);
        }
    }
}

namespace Portions_RestNeverReportedBeforeTransferringPart.Faulty
{
    class DanglingSink
    {
        public void Keep([OwnsMemory(MemoryPortion.Dangling)] Batch batch) => new Trace().ReportDangling(batch);
    }

    class C
    {
        public void M(Cache cache, DanglingSink sink)
        {
            var batch = cache.Take(); // MT1003
            sink.Keep(batch);
        }
    }
}

namespace Sum_ExtensionOfPortionsAdded.Correct
{
    static class Sizes
    {
        [MemoryBytes(MemoryPortion.Dangling)]
        public static long Orphaned(this Batch batch) => batch.DanglingBytes;

        [MemoryBytes(MemoryPortion.NonDangling)]
        public static long Held(this Batch batch) => batch.NonDanglingBytes;
    }

    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add(batch.Held() + batch.Orphaned()); // MT1009
        }
    }
}

namespace Sum_ExtensionOfOnePortion.Faulty
{
    static class Sizes
    {
        [MemoryBytes(MemoryPortion.Dangling)]
        public static long Orphaned(this Batch batch) => batch.DanglingBytes;

        [MemoryBytes(MemoryPortion.NonDangling)]
        public static long Held(this Batch batch) => batch.NonDanglingBytes;
    }

    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            Sink.Use(batch.Held());
            trace.Add(batch.Orphaned());
        }
    }
}

namespace Portions_DanglingOnlyWhenThereAreDanglingBytes.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.ReportNonDangling(batch);
            if (batch.DanglingBytes > 0)
                trace.ReportDangling(batch);
        }
    }
}

namespace Portions_DanglingOnlyWhenThereAreManyDanglingBytes.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            trace.ReportNonDangling(batch);
            if (batch.DanglingBytes > 4096)
                trace.ReportDangling(batch);
        }
    }
}

namespace Portions_HelperForEach.Correct
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            var batch = cache.Take();
            Shared(batch);
            Dangling(batch);
        }

        private void Dangling(Batch batch) => trace.ReportDangling(batch);

        private void Shared(Batch batch) => trace.ReportNonDangling(batch);
    }
}

namespace Portions_HelperForOne.Faulty
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            var batch = cache.Take(); // MT1003
            Dangling(batch);
            Shared(batch);
        }

        private void Dangling(Batch batch) => trace.ReportDangling(batch);

        private void Shared(Batch batch) => Sink.Use(batch.NonDanglingBytes);
    }
}

namespace Sum_TotalThroughLocals.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            long dangling = batch.DanglingBytes;
            var shared = batch.NonDanglingBytes;
            var bytes = dangling + shared;
            trace.Add(bytes); // MT1009
        }
    }
}

namespace Sum_LocalOfOnePortionOnly.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            long dangling = batch.DanglingBytes;
            var shared = batch.NonDanglingBytes;
            var bytes = shared;
            Sink.Use(dangling);
            trace.Add(bytes);
        }
    }
}

namespace Sum_ConditionalIsWholeEitherWay.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool old)
        {
            var batch = cache.Take();
            trace.Add(old ? batch.TotalBytes : batch.DanglingBytes + batch.NonDanglingBytes); // MT1009
        }
    }
}

namespace Sum_ConditionalAddsPortionEitherWay.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool old)
        {
            var batch = cache.Take(); // MT1003
            trace.Add(old ? batch.TotalBytes : batch.DanglingBytes);
        }
    }
}

namespace TupleDeconstructedOneHalfReported.Correct
{
    class Auditor(Cache cache, Trace trace)
    {
        public string Audit()
        {
            var batch = cache.Take();
            var (dangling, rest) = (batch.DanglingBytes, batch.NonDanglingBytes);
            trace.Add(dangling);
            trace.Add(rest);
            return $"{dangling}/{rest}";
        }
    }
}

namespace TupleDeconstructedOneHalfReported.Faulty
{
    class Auditor(Cache cache, Trace trace)
    {
        public string Audit()
        {
            var batch = cache.Take(); // MT1003
            var (dangling, rest) = (batch.DanglingBytes, batch.NonDanglingBytes);
            trace.Add(dangling);
            return $"{dangling}/{rest}";
        }
    }
}

namespace Empty_NoBytesSkipped.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (batch.TotalBytes == 0)
                return;
            trace.Report(batch);
        }
    }
}

namespace Empty_NoDanglingBytesSkipped.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            if (batch.DanglingBytes == 0)
                return;
            trace.Report(batch);
        }
    }
}
