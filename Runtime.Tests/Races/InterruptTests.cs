namespace MemTrace.Tests.Races;

/// <summary>An interrupt must not end a wait in the middle of a change. It is kept for the thread's next wait.</summary>
public sealed class InterruptTests
{
    private Gate _gate;

    [Fact]
    public void WaitForAGate_OutlastsAnInterrupt()
    {
        _gate.Enter();

        AssertOutlastsAnInterrupt(enter: () => _gate.Enter(), release: () => _gate.Exit());
    }

    [Fact]
    public void WaitForALock_OutlastsAnInterrupt()
    {
        var held = new Lock();
        held.Enter();

        AssertOutlastsAnInterrupt(enter: () => held.EnterUninterrupted().Dispose(), release: held.Exit);
    }

    private static void AssertOutlastsAnInterrupt(Action enter, Action release)
    {
        (Exception? inWait, Exception? afterwards) = (null, null);
        var thread = new Thread(() =>
        {
            Thread.CurrentThread.Interrupt();
            inWait = Record.Exception(enter);
            afterwards = Record.Exception(() => Thread.Sleep(1));
        });
        thread.Start();

        // The pause lets the thread reach its wait. The result is the same if it comes later.
        thread.Join(100);
        release();
        thread.Join();

        Assert.Null(inWait);
        Assert.IsType<ThreadInterruptedException>(afterwards);
    }
}
