using Xunit.Sdk;

namespace MemTrace.Heaps.Tests;

/// <summary>The tests of the real heap prove something only if their process reports its failures.</summary>
public sealed class OwnProcessTests
{
    [Fact]
    public async Task FailureInTheOtherProcess_FailsTheTest_WithItsMessage()
    {
        Exception? failure = await Record.ExceptionAsync(() =>
            OwnProcess.StartAsync(typeof(Subject), nameof(Subject.FailAsync), ["two words"])
        );

        Assert.Contains("It has failed with two words.", failure?.Message);
    }

    [Fact]
    public Task ExitBeforeTheEnd_FailsTheTest() =>
        Assert.ThrowsAsync<EqualException>(() => OwnProcess.StartAsync(typeof(Subject), nameof(Subject.Exit), []));

    [Fact]
    public void SharedHeap_IsNotRead() =>
        Assert.Contains("Add [OwnProcess]", Record.Exception(() => OwnHeap.FullCollections)?.Message);

    private sealed class Subject
    {
        public static async Task FailAsync(string reason)
        {
            await Task.Yield();
            Assert.Fail($"It has failed with {reason}.");
        }

        public static void Exit() => Environment.Exit(0);
    }
}
