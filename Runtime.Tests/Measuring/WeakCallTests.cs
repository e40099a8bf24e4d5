using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using MemTrace.Tests.Proofs;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;

namespace MemTrace.Tests.Measuring;

[Collection(AloneCollection.Name)]
public sealed class WeakCallTests : MeasuringTest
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

    [Theory]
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
    [InlineData(nameof(Plugin.GaugeLibraryTypeByLambda))]
    [InlineData(nameof(Plugin.GaugeLibraryTypeByMethod))]
    public void Registration_KeepsNoPluginLoaded(string method)
    {
        WeakReference context = RunAndUnload(method);
        Assert.NotEqual(0, Root.TotalBytes);

        for (int collections = 0; context.IsAlive && collections < 20; collections++)
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
        }

        Assert.False(context.IsAlive);
        Assert.Equal([0], Measure("a"));
    }

    private static long One(Owner owner) => 1;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void RegisterAndMeasure(Func<Owner, Func<Owner, long>> functionOf)
    {
        var owner = new Owner();
        Root.Child("a").Gauge(owner, functionOf(owner));
        Root.Measure();
        GC.KeepAlive(owner);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference RunAndUnload(string method)
    {
        var context = new AssemblyLoadContext("plugin", isCollectible: true);
        Assembly assembly = context.LoadFromAssemblyPath(SubjectProcess.AssemblyPath);
        assembly.GetType(typeof(Plugin).FullName!)!.GetMethod(method)!.Invoke(null, [Root.Child("a")]);
        Root.Measure();
        context.Unload();
        return new WeakReference(context, trackResurrection: true);
    }

    private sealed class Owner
    {
        public long Read(Owner other) => other == this ? 1 : 0;
    }
}
