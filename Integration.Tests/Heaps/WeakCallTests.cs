using System.Runtime.CompilerServices;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;

namespace MemTrace.Heaps.Tests;

public sealed class WeakCallTests : WatchTest
{
    private static readonly Dictionary<string, Func<Owner, Func<Owner, long>>> s_capturing = new()
    {
        ["closure"] = owner => _ => owner.Read(owner),
        ["method of an owner without fields"] = owner => owner.Read,
        ["first of two methods"] = owner => (Func<Owner, long>)owner.Read + One,
    };

    public static TheoryData<string> CapturingFunctions => [.. s_capturing.Keys];

    [Fact]
    public void FunctionThatCapturesNothing_NeedsNoDependentHandle()
    {
        Func<Owner, long>[] functions = [static _ => 1, One, Generic<Owner>()];

        Assert.All(functions, function => Assert.False(WeakCall<long>.MayLeadToOwner(function)));

        static Func<T, long> Generic<T>() => static _ => 1;
    }

    [Theory, OwnProcess]
    [MemberData(nameof(CapturingFunctions))]
    public void FunctionThatCapturesItsOwner_DoesNotKeepItAlive(string function)
    {
        RegisterAndMeasure(s_capturing[function]);
        Assert.Equal(1, Root.TotalBytes);

        GC.Collect();

        Assert.Equal([0], Measure("a"));
    }

    [Theory]
    [InlineData(nameof(Plugin.WatchSingleton))]
    [InlineData(nameof(Plugin.GaugeSingleton))]
    [InlineData(nameof(Plugin.WatchCollection))]
    [InlineData(nameof(Plugin.WatchAllStatics))]
    [InlineData(nameof(Plugin.GaugeLibraryTypeByLambda))]
    [InlineData(nameof(Plugin.GaugeLibraryTypeByMethod))]
    public async Task Registration_KeepsNoPluginLoaded(string method) =>
        Assert.Equal(
            ["counted: True", "loaded: False", "bytes left: 0"],
            await SubjectProcess.RunAsync("plugin", $"MEMTRACE_PLUGIN_METHOD={method}")
        );

    private static long One(Owner owner) => 1;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void RegisterAndMeasure(Func<Owner, Func<Owner, long>> functionOf)
    {
        var owner = new Owner();
        Root.Child("a").Gauge(owner, functionOf(owner));
        Root.Measure();
        GC.KeepAlive(owner);
    }

    private sealed class Owner
    {
        public long Read(Owner other) => other == this ? 1 : 0;
    }
}
