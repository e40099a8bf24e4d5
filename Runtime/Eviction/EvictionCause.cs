namespace MemTrace;

internal enum EvictionCause
{
    /// <summary>A request lacked room under a limit.</summary>
    Request,

    /// <summary>A check found usage at the high mark.</summary>
    Pressure,
}
