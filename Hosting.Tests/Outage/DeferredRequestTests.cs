using System.Net;

namespace MemTrace.Hosting.Tests;

public sealed class DeferredRequestTests : SimulatedHostTest
{
    [Fact]
    public async Task ConcurrentRequests_OfAnUnknownEndpoint_WaitForTheirTurn_AndAreAllServed()
    {
        var gate = new TaskCompletionSource();
        await StartGuardedAsync(app => app.MapGet("/slow", () => gate.Task));
        Fill(percent: 91);

        Task<HttpStatusCode[]> answers = Task.WhenAll(Enumerable.Range(0, 16).Select(_ => StatusAsync("/slow")));
        await UntilAsync(() => Time.HasTimer);
        gate.SetResult();
        while (!answers.IsCompleted)
        {
            await UntilAsync(() => answers.IsCompleted || Time.HasTimer);
            Time.Advance(seconds: 0.01);
        }

        Assert.Equal(Enumerable.Repeat(HttpStatusCode.OK, 16), await answers);
    }

    [Theory]
    [InlineData(false, HttpStatusCode.OK)]
    [InlineData(true, HttpStatusCode.ServiceUnavailable)]
    public async Task FirstRequest_WaitsForAReading_ButOnlyForFiveSeconds(bool readingGoesOn, HttpStatusCode status)
    {
        await StartGuardedAsync();
        Fill(percent: 91);
        Heap.IsBeingRead = true;
        Task<HttpStatusCode> answer = StatusAsync("/read");
        await UntilAsync(() => Time.HasTimer);

        Heap.IsBeingRead = readingGoesOn;
        Time.Advance(seconds: 5);

        Assert.Equal((status, readingGoesOn ? 1 : 0), (await answer, Pressure.Rejections));
    }

    [Fact]
    public async Task WaitingRequests_HoldABoundedShareOfTheHeap_AndFreeItWhenTheyLeave()
    {
        await StartGuardedAsync();
        Fill(percent: 91);
        Heap.IsBeingRead = true;
        var deferred = new DeferredRequests(Pressure.Admission, new(Heap, Time));

        for (int round = 0; round < 2; round++)
        {
            Task[] requests = [.. Enumerable.Range(0, 5).Select(_ => deferred.WaitAsync(new(), LimitBytes / 1000))];
            Assert.Equal(3, requests.Count(request => !request.IsCompleted));
            Time.Advance(seconds: 5);
            await Task.WhenAll(requests);
        }

        Assert.Equal(10, Pressure.Rejections);
    }
}
