namespace MemTrace.Hosting;

/// <summary>Reads the elements of an array for an <see cref="ObjectWalk"/>, or a sample if the budget is short. Not thread-safe.</summary>
internal sealed class ArraySampler(ObjectWalk walk, WalkProgress progress)
{
    private const int MinSamples = 64;

    // It bounds the recursion.
    private const int MaxArrayDepth = 16;

    // Reads batches of doubling size. The elements that are left are taken to cost as much as those of the last batch.
    // The earlier batches would give too much, because they pay for all that the elements have in common.
    public void Read(Array array, ReferenceReader reader)
    {
        (long length, long read, double bytesPerElement) = (array.LongLength, 0, 0);
        int top = SampleOrder.TopHeight(length);
        progress.ArrayDepth++;
        for (int height = top; read < length && MayReadBatch(read); height--)
        {
            (long start, long bytesBefore) = (read, progress.ReachedBytes);
            for (long node = 0; node << height < length && !progress.IsOutOfSteps; node++)
            {
                long index = SampleOrder.IndexOf(node, height, top);
                if (index >= length)
                    break;

                ReadElement(array, index, reader);
                read++;
            }

            if (start > 0 && read > start)
                bytesPerElement = (double)(progress.ReachedBytes - bytesBefore) / (read - start);
        }

        progress.ArrayDepth--;
        if (read == length)
            return;

        progress.Bytes += (long)Math.Min(bytesPerElement * (length - read), EntrySizer.MaxBytes - progress.Bytes);
        progress.IsSampled = true;
        if (progress.IsOutOfSteps)
            progress.NoteCutOff();
    }

    private bool MayReadBatch(long read) =>
        progress.Steps < (read < MinSamples ? progress.Budget.MaxSteps : progress.Budget.ExactSteps);

    private void ReadElement(Array array, long index, ReferenceReader reader)
    {
        int firstWork = walk.PendingCount;
        progress.Steps++;
        reader(array, (nint)index, walk);
        if (progress.ArrayDepth <= MaxArrayDepth)
            walk.Drain(firstWork);
    }
}
