using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Installed;

[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledFirstUseTests(InstalledTool tool)
{
    [Fact]
    public async Task Init_NamesWhatItLeavesOut_AndTheRemedyWorks()
    {
        tool.WriteProject("Parts/nunit.framework");
        tool.WriteProject(
            "Parts/Engine",
            items: """<ProjectReference Include="../nunit.framework/nunit.framework.csproj" />"""
        );
        tool.WriteProject("Parts/Demo");
        tool.Write("Parts/Engine/PageCache.cs", CacheSources.PageCache);
        tool.Write("Parts/MemTrace.Annotations.txt", "");
        tool.Write(
            "Parts/Parts.slnx",
            """
            <Solution>
              <Project Path="Demo/Demo.csproj"><Build Project="false" /></Project>
              <Project Path="Engine/Engine.csproj" />
              <Project Path="nunit.framework/nunit.framework.csproj" />
            </Solution>
            """
        );

        Assert.Matches(
            @"Skipped Demo.*\nNo checked project reads.*\nTaken for tests.*: Engine\.",
            await tool.MemTraceAsync(0, "init", "Parts")
        );
        Assert.DoesNotContain("Taken for tests", await tool.MemTraceAsync(0, "map", "Parts", "--no-restore"));
        Assert.DoesNotContain("Taken for tests", await tool.MemTraceAsync(2, "check", "Parts", "--no-restore"));
        Assert.Contains(
            "Added 1 line",
            await tool.MemTraceAsync(0, "init", "Parts", "--no-restore", "-p:IsTestProject=false")
        );
    }

    [Fact]
    public async Task MapAndDryRuns_NeedNoPackage_AndWriteNoAnnotation()
    {
        tool.WriteProject("First/Core");
        tool.WriteProject("First/Server", items: """<ProjectReference Include="../Core/Core.csproj" />""");
        tool.Write("First/Core/PageCache.cs", CacheSources.PageCache);
        tool.Write("First/Server/Sender.cs", CacheSources.Sender);
        tool.WriteSolution("First");

        Assert.Contains(
            "uncounted  Sender._outbox",
            await tool.MemTraceAsync(0, "map", "First", "--format", "html", "--output", "First/map.html")
        );
        Assert.StartsWith("<!doctype html>", File.ReadAllText(tool.PathOf("First/map.html")));
        Assert.Contains("Would add 1 line", await tool.MemTraceAsync(0, "init", "First", "--dry-run", "--no-restore"));
        Assert.Contains(
            "LendsMemory ; ",
            await tool.MemTraceAsync(0, "init", "First", "--dry-run", "--exact", "--no-restore")
        );
        Assert.False(File.Exists(tool.PathOf("First/Core/MemTrace.Annotations.txt")));
    }
}
