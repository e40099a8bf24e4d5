namespace MemTrace.Hosting;

/// <summary>Logs the holders once when the live heap passes two thirds of its limit. Not thread-safe.</summary>
/// <remarks>What fills a heap without requests causes no refusal, and later there may be no room for a reading.</remarks>
internal sealed class FillingHeapMonitor(MemoryPressure pressure, HolderLog holders, GuardedLogger logger)
{
    private readonly Collector _collector = pressure.Collector;
    private readonly CollectionPause _pause = new();
    private bool _hasLogged;

    public void LogOnce()
    {
        IHeap heap = _collector.Heap;
        if (_hasLogged || !IsFilling(heap.Read()))
            return;

        // A young collection leaves old garbage.
        if (heap.LastFullCollection != heap.Collections && !TryCollect())
            return;

        HeapFigures figures = heap.Read();
        _hasLogged = IsFilling(figures);
        if (_hasLogged)
        {
            logger.HeapFilling(figures.LeftBytes, figures.LimitBytes);
            holders.Request();
        }
    }

    private static bool IsFilling(HeapFigures heap) => Math.Min(heap.Bytes, heap.LeftBytes) > heap.LimitBytes / 3 * 2;

    private bool TryCollect()
    {
        long startedAt = _collector.Clock();
        if (!_pause.IsOver(startedAt, isUrgent: false) || !_collector.TryCollect(CollectionKind.Background))
            return false;

        _pause.Begin(startedAt, _collector.Clock());
        return true;
    }
}
