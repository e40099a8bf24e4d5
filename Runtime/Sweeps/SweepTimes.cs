namespace MemTrace;

/// <summary>How long a sweep waits. The manual states these times.</summary>
/// <param name="Work">For work that has met no fault, before its token is canceled.</param>
/// <param name="AfterFault">For work that has met its fault. It may rightly wait for something that never comes.</param>
/// <param name="AfterCancellation">For work whose token was canceled because it had not ended. It may only be slow, and ignore the token.</param>
/// <param name="Settling">For background work to release its counts.</param>
/// <param name="LateCall">For background work to make a call, although it has no count.</param>
internal sealed record SweepTimes(
    TimeSpan Work,
    TimeSpan AfterFault,
    TimeSpan AfterCancellation,
    TimeSpan Settling,
    TimeSpan LateCall
)
{
    public static SweepTimes Default { get; } =
        new(
            Work: TimeSpan.FromSeconds(30),
            AfterFault: TimeSpan.FromSeconds(1),
            AfterCancellation: TimeSpan.FromSeconds(30),
            Settling: TimeSpan.FromSeconds(2),
            LateCall: TimeSpan.FromMilliseconds(100)
        );
}
