namespace MemTrace.Analyzers.Tests.Holders.Projects;

public sealed class LateCountTests
{
    private const string LateCount = """
        public interface IScans { [MemTrace.LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
        public class Printer(IScans scans)
        {
            [MemTrace.CountsMemory] private long _bytes;
            public async System.Threading.Tasks.Task PrintAsync(System.Threading.Tasks.Task turn, System.Threading.Tasks.Task print)
            {
                var scan = scans.Get(1);
                await turn;
                _bytes += scan.Length;
                try { await print; } finally { _bytes -= scan.Length; }
            }
        }
        """;

    [Fact]
    public async Task LateCountInAFollowedProject_IsLeftToItsOwnBuild()
    {
        var storage = new TestProject("Storage", LateCount);

        Assert.Contains("MT1006", await storage.FindingsAsync(Host.Build, follows: true));
        Assert.Equal("", await new TestProject("App", "", storage).FindingsAsync(Host.Build, follows: true));
    }
}
