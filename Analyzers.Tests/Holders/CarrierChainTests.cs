using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

[LongTest]
public sealed class CarrierChainTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void EachChain_EndsInItsHolderWithTheRightState(bool isCounted) =>
        Assert.All(Enumerable.Range(0, LongTests.AreWhole ? 300 : 40), seed =>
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

    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 100))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public Task EachUncountedCollection_GetsOneWarning_WhateverTheOtherHoldersAre(int seed) =>
        CheckWarningsAsync(new(seed));

    [Theory]
    [MemberData(nameof(Seeds))]
    public Task AnnotatedFacades_TakeNoWarningAway(int seed) =>
        CheckWarningsAsync(new(seed, hasFacades: true, isGrowingOnly: seed % 2 == 0));

    private static async Task CheckWarningsAsync(CarrierTree tree)
    {
        var uncounted = tree
            .Places.Where(place => place.Treatment == CarrierTree.Treatment.Uncounted)
            .ToLookup(place => place.IsCollection, place => place.DocumentationId);

        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", $"{tree}"), new([]));

        // A single field is shown only if no uncounted field lies before it.
        var warned = findings
            .Where(finding => finding.DefaultSeverity == DiagnosticSeverity.Warning)
            .Select(finding => finding.HolderFacts.Holder?.Id ?? finding.Id)
            .Where(holder => !uncounted[false].Contains(holder))
            .Order();
        Assert.True(
            warned.SequenceEqual(uncounted[true].Order()),
            $"Expected [{string.Join(", ", uncounted[true].Order())}], found [{string.Join(", ", warned)}].\n{string.Join('\n', findings)}\n{tree}"
        );
    }
}
