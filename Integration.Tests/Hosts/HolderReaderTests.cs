using MemTrace.Hosting;
using MemTrace.Hosting.Tests;

namespace MemTrace.Hosts.Tests;

public sealed class HolderReaderTests : SimulatedHostTest
{
    [Theory, OwnProcess]
    [InlineData(true)]
    [InlineData(false)]
    public async Task SlowReading_DelaysThePage_OnlyIfThePageHasAskedForIt(bool isForPage)
    {
        await StartGuardedAsync();
        HolderReader reader = App.Services.GetRequiredService<HolderReader>();
        Time.Step = TimeSpan.FromSeconds(1);
        HolderReading? slow = isForPage ? reader.ReadForPage() : reader.ReadNow();
        Time.Step = TimeSpan.Zero;

        Time.Advance(seconds: 2);

        Assert.Equal(isForPage, ReferenceEquals(slow!.Recount, reader.ReadForPage()!.Recount));
    }
}
