namespace MemTrace.Packages.Tests.Installed;

/// <summary>A file-based app, from the packed tool.</summary>
[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledAppTests(InstalledTool tool)
{
    private const string App = """
        #:package MemTrace@*
        #:property PublishAot=false
        using MemTrace;

        Console.WriteLine(nameof(Applier));

        public sealed class Applier(EntryCache cache, MemoryTrace trace)
        {
            public int Apply(long first, long end)
            {
                using CachedEntries committed = cache.CopyRange(first, end);
                trace.Add(committed.DanglingBytes);
                return committed.Count;
            }
        }

        """;

    [Fact]
    public async Task AppWithAPackage_IsChecked_Explained_AndFixed()
    {
        const string Path = "Script/app.cs";
        tool.Write(Path, App);
        tool.Write("Script/other.cs", "This file is no part of the app.");

        Assert.Matches(@"app\.cs\(11,\d+\): warning MT1003", await tool.MemTraceAsync(1, "check", Path));
        Assert.Contains("MT1003 at line 11", await tool.MemTraceAsync(0, "explain", Path, "Apply", "--brief"));
        await tool.MemTraceAsync(0, "fix", Path, "--no-restore");

        Assert.Equal(
            App.Replace("trace.Add(committed.DanglingBytes)", "trace.Report(committed)"),
            File.ReadAllText(tool.PathOf(Path))
        );
        Assert.Equal(2, Directory.GetFileSystemEntries(tool.PathOf("Script")).Length);
    }

    [Fact]
    public async Task BaselineOfAnApp_PassesItsGate()
    {
        tool.Write("Accepted/app.cs", App);

        await tool.MemTraceAsync(0, "check", "Accepted/app.cs", "--write-baseline");

        await tool.DotNetAsync(0, "build", "Accepted/app.cs", "-p:MemTraceAnalysisMode=Enforce");
    }

    [Fact]
    public async Task Install_NamesTheLineThatAnAppNeeds()
    {
        tool.Write("Bare/app.cs", "return;");

        Assert.Contains("'#:package MemTrace@", await tool.MemTraceAsync(2, "init", "Bare/app.cs", "--install"));
    }
}
