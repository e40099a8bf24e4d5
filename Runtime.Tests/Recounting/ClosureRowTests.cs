using MemTrace.Tests.Subject;
using MemTrace.Tests.Watches;
using Microsoft.Extensions.Options;

namespace MemTrace.Tests.Recounting;

/// <summary>What the program's lambdas have captured. A service of the framework stands for the endpoints of a host.</summary>
public sealed class ClosureRowTests : WatchTest
{
    [Fact]
    public void Variable_IsNamedByItsMethod_AndNeedsACount()
    {
        var service = new ConfigureOptions<object>(Endpoints.MapUploads());
        service.Configure(new byte[100_000]);

        MemoryRecount recount = Root.Recount(service);

        Assert.Equal(
            ("captured in Endpoints.MapUploads", 100_000),
            (recount.Holders[0].Name, recount.Holders[0].BufferBytes)
        );
        Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted());
        recount.Without("captured in Endpoints.MapUploads").ThrowIfUncounted();
        recount.Without("libraries").ThrowIfUncounted();
    }

    [Fact]
    public void FieldsAboveAndBelowAClosure_KeepTheirRows()
    {
        (var endpoints, var service) = (
            new Endpoints(),
            new ConfigureOptions<object>(Endpoints.MapOrders(new Broker()))
        );
        service.Configure(new byte[100_000]);

        Assert.Equal("Broker.Poisoned", Root.Recount(service).Holders[0].Name);
        Assert.Equal("Endpoints.Page", Root.Recount(endpoints).Holders[0].Name);
        Assert.Equal("captured in new Endpoints", Root.Recount(endpoints.Page).Holders[0].Name);
    }

    [Fact]
    public void ManyClosuresOfOneMethod_AreData()
    {
        object[] services =
        [
            .. Enumerable.Range(0, 17).Select(_ => new ConfigureOptions<object>(Endpoints.MapUploads())),
        ];

        Assert.Equal("libraries", Assert.Single(Root.Recount(services).Holders).Name);
    }
}
