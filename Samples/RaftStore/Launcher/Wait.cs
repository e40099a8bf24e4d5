using System.Diagnostics;

namespace RaftStore;

internal static class Wait
{
    public static TimeSpan Deadline { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Polls until the condition holds. A node that cannot be reached counts as "not yet".</summary>
    /// <exception cref="TimeoutException">The condition did not hold before the deadline.</exception>
    public static async Task UntilAsync(string description, Func<Task<bool>> condition, CancellationToken token)
    {
        HttpRequestException? failure = null;
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < Deadline; await Task.Delay(50, token))
        {
            try
            {
                if (await condition())
                    return;
            }
            catch (HttpRequestException exception)
            {
                failure = exception;
            }
        }

        throw new TimeoutException($"Timed out waiting until {description}.", failure);
    }
}
