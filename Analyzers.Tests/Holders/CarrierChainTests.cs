using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

public sealed class CarrierChainTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void EachChain_EndsInItsHolderWithTheRightState(bool isCounted) =>
        Assert.All(Enumerable.Range(0, LongTests.AreEnabled ? 300 : 40), seed =>
        {
            var chain = new CarrierChain(seed, isCounted);

            var found = string.Join(
                ", ",
                HolderRun.In(chain.Compile()).Select(holder => $"{holder.Symbol.Name} {holder.State}")
            );

            Assert.True(
                found == $"Kept {(isCounted ? HolderState.Counted : HolderState.Uncounted)}",
                $"Found [{found}] in\n{chain}"
            );
        });
}
