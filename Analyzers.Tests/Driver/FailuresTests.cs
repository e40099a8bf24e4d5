using MemTrace.Analyzers.Driver;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Analyzers.Verdicts;

namespace MemTrace.Analyzers.Tests.Driver;

public class FailuresTests
{
    private readonly TestSite _site = new(3);

    [Fact]
    public void Success_gives_no_verdict() => Assert.Null(Failures.Catch(_site, () => { }));

    [Theory]
    [InlineData(typeof(InvalidCastException), Failures.Prefix + "InvalidCastException in ")]
    [InlineData(typeof(InsufficientExecutionStackException), "the member is nested too deeply")]
    [InlineData(typeof(NotSupportedException), "the message")]
    public void An_exception_makes_the_member_undecided(Type type, string reason)
    {
        var verdict = Failures.Catch(_site, () => throw (Exception)Activator.CreateInstance(type, "the message")!);
        Assert.NotNull(verdict);
        Assert.Equal(FindingKind.Undecided, verdict.Kind);
        Assert.Same(_site, verdict.Site);
        Assert.StartsWith(reason, verdict.Doubt?.Reason);
    }

    [Fact]
    public void Cancellation_passes_through() =>
        Assert.Throws<OperationCanceledException>(() =>
            Failures.Catch(_site, () => throw new OperationCanceledException())
        );
}
