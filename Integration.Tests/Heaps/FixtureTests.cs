using MemTrace.Tests.Growth;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Watches;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Heaps.Tests;

/// <summary>The ways in which the work of a test without roots can lead to its program.</summary>
[OwnProcess]
public sealed class FixtureTests : WatchTest
{
    [Fact]
    public void FixtureThatImplementsAnInterfaceOfTheTestFramework_IsNoDouble()
    {
        using var stopping = new CancellationTokenSource();
        var fixture = new AsyncFixture(stopping);
        var broker = new Broker();

        Assert.Equal(
            ["libraries"],
            RowsOf(() => ((CancellationTokenSource)fixture.Value).Token.Register(broker.Ready.Clear))
        );
        Assert.Empty(RowsOf(() => fixture.Log.Add(Block())));
    }

    [Fact]
    public void ServiceOfAContainer_NamesItsRow_WhicheverFieldsLeadToThatContainer()
    {
        Func<object, object>[] links =
        [
            static next => new AsyncFixture(next),
            static next => new PlainFixture(next),
            static next => new Func<object>(() => next),
            static next => new Broker(next),
        ];

        Assert.All(Enumerable.Range(0, 8), seed =>
        {
            var random = new Random(seed);
            using ServiceProvider services = new ServiceCollection().AddMemoryCache().BuildServiceProvider();
            WeakReference<IMemoryCache> cache = new(services.GetRequiredService<IMemoryCache>());
            object entry = services;
            for (int count = random.Next(3); count > 0; count--)
                entry = links[random.Next(links.Length)](entry);

            Assert.Equal(["MemoryCache"], RowsOf(AddTo(cache, links[seed % links.Length](entry))));
        });

        static Action AddTo(WeakReference<IMemoryCache> cache, object entry) =>
            () =>
            {
                Assert.True(cache.TryGetTarget(out IMemoryCache? target));
                target.Set(new object(), Block());
                GC.KeepAlive(entry);
            };
    }

    private string[] RowsOf(Action work) =>
        [
            .. new GrowthMeasurement(Root, runs: 128, roots: [], work) { Time = new ManualTime() }
                .Run(work, _ => { })
                .Holders.Select(row => row.Name),
        ];
}

internal sealed class AsyncFixture(object value) : IAsyncLifetime
{
    public object Value => value;

    public List<byte[]> Log { get; } = [];

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}

internal sealed record PlainFixture(object Value);
