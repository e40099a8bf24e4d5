using MemTrace.Sanitizer.Testing;

namespace MemTrace.Sanitizer.Reporting;

/// <summary>Where a buffer was rented and where it was returned.</summary>
internal sealed record Route(Site Rent, Site Return);

/// <summary>A test that may have failed because it read one of these buffers. The latest return is first.</summary>
internal sealed record FailedTest(string Name, IReadOnlyList<Route> Returns);

/// <summary>The first failed tests that returned a buffer. The ledger's lock guards it.</summary>
internal sealed class FailedTestLog
{
    private const int MaxTests = 1000;

    private readonly List<FailedTest> _tests = [];

    public void Add(TestScope test)
    {
        if (_tests.Count < MaxTests)
            _tests.Add(
                new FailedTest(
                    test.Name,
                    [.. test.Returns.OrderByDescending(pair => pair.Value).Select(pair => pair.Key)]
                )
            );
    }

    public FailedTest[] ToArray() => [.. _tests];
}
