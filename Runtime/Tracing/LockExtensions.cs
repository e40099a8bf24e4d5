namespace MemTrace;

internal static class LockExtensions
{
    /// <summary>
    /// Enters a lock for a caller that is in the middle of a change. A <see cref="Thread.Interrupt"/> is left for the
    /// thread's next wait.
    /// </summary>
    public static Lock.Scope EnterUninterrupted(this Lock target)
    {
        for (bool wasInterrupted = false; ; wasInterrupted = true)
        {
            try
            {
                Lock.Scope scope = target.EnterScope();
                if (wasInterrupted)
                    Thread.CurrentThread.Interrupt();
                return scope;
            }
            catch (ThreadInterruptedException)
            {
                // The next iteration waits again.
            }
        }
    }
}
