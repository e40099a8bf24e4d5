using MemTrace.Manual.Tests;
using MemTrace.Packages.Tests.Builds;
using MemTrace.Tool.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Guide;

/// <content>The first part, for a user who has neither the feed nor the tool.</content>
public sealed partial class GuideTests
{
    private const string AddingPackage = "Add the package";
    private const string Failing = "Fail the build";
    private const string Fixing = "Apply the fix";
    private const string Tracking = "Track your own copies";
    private const string Budgeting = "Use a budget of your own";
    private const string Doubting = "Fail on doubts too";

    [Fact]
    public async Task PackageAlone_FailsTheBuild_AndFixesTheCopies()
    {
        using var user = new UserFolder();
        var (feed, project) = (Lines(Block(AddingPackage)), Lines(Block(AddingPackage, 1)));
        await ReadmeInstall.FillAsync(new PackageFeed(Words(feed[0])[^1]));
        (await user.RunAsync(".", Words(feed[1]))).EndedWith(0);
        (await user.RunAsync(".", Words(project[0]))).EndedWith(0);
        var folder = Words(project[1])[0];
        await InProjectAsync(0, project[2]);

        var (errors, changed) = await FailAndFixAsync("Applier.cs", Block(Failing), Block(Fixing));
        Assert.Contains(Block(Failing, 2).Trim(), errors);
        Assert.Equal(Diff.Apply(Block(Fixing, 1), Block(Failing)), changed);

        (errors, changed) = await FailAndFixAsync("Download.cs", Block(Tracking), Block(Tracking, 1));
        Assert.Contains("error MT1001", errors);
        Assert.Equal(Diff.Apply(Block(Tracking, 2), Block(Tracking)), changed);

        (errors, changed) = await FailAndFixAsync("Replicator.cs", Block(Budgeting), Block(Budgeting, 1));
        Assert.Contains("error MT2001", errors);
        Assert.Matches(@"finally\s+\{\s+budget\.Refund\(entry\.Length\);", changed);
        await InProjectAsync(0, Block(Doubting));

        user.Write(Path.Combine(folder, "Replicator.cs"), Block(Budgeting).Replace("entry, token", "entry"));
        await InProjectAsync(0, Gate);
        Assert.Contains("error MT2002", await InProjectAsync(1, Block(Doubting)));

        async Task<(string Errors, string Source)> FailAndFixAsync(string file, string source, string fix)
        {
            var path = Path.Combine(folder, file);
            user.Write(path, source);
            var output = await InProjectAsync(1, Gate);
            await InProjectAsync(0, fix);
            await InProjectAsync(0, Gate);
            return (output, File.ReadAllText(path));
        }

        async Task<string> InProjectAsync(int exitCode, string command) =>
            (await user.RunAsync(folder, Words(command))).EndedWith(exitCode).Output;

        string[] Words(string command) =>
            [.. command.Trim().Split(' ').Skip(1).Select(word => word.Trim('"').Replace("$HOME", user.Home))];
    }
}
