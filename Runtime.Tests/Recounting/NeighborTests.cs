using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Diagnostics.Tracing;
using System.Net.Sockets;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Recounting;

/// <summary>.NET links some objects of a process with each other. A recount must not reach another test's program that way.</summary>
public sealed class NeighborTests : WatchTest
{
    private const int Size = 1 << 20;
    private const int Slack = 20_000;

    [Fact]
    public void Timer_LeadsToItsOwnState_AndToNoOtherTimer()
    {
        using var before = new Timer(_ => { }, new byte[Size], 1_000_000, -1);
        using var timer = new Timer(_ => { }, new byte[Size], 1_000_000, -1);
        using var after = new Timer(_ => { }, new byte[Size], 1_000_000, -1);

        AssertHoldsOneBuffer(timer);
    }

    [Fact]
    public void CancellationRegistration_LeadsToItsOwnState_AndOnlyItsSourceToAll()
    {
        using var source = new CancellationTokenSource();
        using CancellationTokenRegistration before = source.Token.Register(_ => { }, new byte[Size]);
        using CancellationTokenRegistration registration = source.Token.Register(_ => { }, new byte[Size]);
        using CancellationTokenRegistration after = source.Token.Register(_ => { }, new byte[Size]);

        AssertHoldsOneBuffer(new[] { registration });
        Assert.InRange(Root.Recount(source).HeldBytes, 3 * Size, 3 * Size + Slack);
    }

    [Fact]
    public void RegisteredWait_LeadsToItsOwnState_AndToNoOtherWait()
    {
        using var never = new ManualResetEvent(false);
        RegisteredWaitHandle[] waits = [Register(), Register(), Register()];

        AssertHoldsOneBuffer(waits[1]);
        Array.ForEach(waits, wait => wait.Unregister(null));

        RegisteredWaitHandle Register() =>
            ThreadPool.UnsafeRegisterWaitForSingleObject(never, (_, _) => { }, new byte[Size], -1, true);
    }

    [Fact]
    public void EventListener_LeadsToNoOther()
    {
        using var before = new LoadedEventListener();
        using var listener = new LoadedEventListener();
        using var after = new LoadedEventListener();

        AssertHoldsOneBuffer(listener);
    }

    [Fact]
    public void DiagnosticListener_LeadsToNoOther()
    {
        using var before = new LoadedListener();
        using var listener = new LoadedListener();
        using var after = new LoadedListener();

        AssertHoldsOneBuffer(listener);
    }

    [Fact]
    public void ActivitySource_LeadsToNoListener()
    {
        byte[] bytes = new byte[Size];
        using var source = new ActivitySource(nameof(NeighborTests), "", [new("own", new byte[Size])]);
        using var listener = new ActivityListener
        {
            ShouldListenTo = one => one == source,
            ActivityStarted = _ => bytes[0]++,
        };
        ActivitySource.AddActivityListener(listener);

        Assert.True(source.HasListeners());
        AssertHoldsOneBuffer(source);
    }

    [Fact]
    public void InstrumentAndItsListener_DoNotLeadToEachOther()
    {
        (byte[] measured, byte[] heard) = (new byte[Size], new byte[Size]);
        using var meter = new Meter(nameof(NeighborTests));
        using var listener = new MeterListener { InstrumentPublished = new Recorder(heard).Publish };
        ObservableGauge<int> gauge = meter.CreateObservableGauge("bytes", () => measured.Length);
        listener.EnableMeasurementEvents(gauge);

        Assert.True(gauge.Enabled);
        AssertHoldsOneBuffer(meter);
        AssertHoldsOneBuffer(listener);
    }

    [Fact]
    public void EventSource_IsNotEntered()
    {
        using var source = new LoadedSource();

        AssertHoldsOneBuffer(source, new byte[Size]);
    }

    /// <summary>The engine has other sockets only for the moment of their events, so no walk would show that for certain.</summary>
    [Fact]
    public void Socket_DoesNotLeadToTheEngineOfAllSockets()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Sockets have no engine there.");
        Type context = typeof(Socket).Assembly.GetType("System.Net.Sockets.SocketAsyncContext", throwOnError: true)!;

        Assert.Equal(
            ["SocketAsyncEngine"],
            HeapLayout
                .FieldsOf(context)
                .Except(TypeReferences.FieldsOf(context))
                .Where(field => !field.FieldType.IsValueType)
                .Select(field => field.FieldType.Name)
        );
    }

    private void AssertHoldsOneBuffer(params object[] roots) =>
        Assert.InRange(Root.Recount(roots).HeldBytes, Size, Size + Slack);

    private sealed class LoadedListener() : DiagnosticListener(nameof(NeighborTests))
    {
        public byte[] Bytes { get; } = new byte[Size];
    }

    private sealed class LoadedEventListener : EventListener
    {
        public byte[] Bytes { get; } = new byte[Size];
    }

    private sealed class LoadedSource() : EventSource(nameof(NeighborTests))
    {
        public byte[] Bytes { get; } = new byte[Size];
    }

    private sealed class Recorder(byte[] bytes)
    {
        public void Publish(Instrument instrument, MeterListener listener) => bytes[0]++;
    }
}
