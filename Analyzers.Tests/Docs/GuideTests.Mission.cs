using MemTrace.Analyzers.Tests.Package;
using MemTrace.Tour.Sdk;

namespace MemTrace.Analyzers.Tests.Docs;

/// <content>The first part, for a user who has neither the feed nor the tool.</content>
public sealed partial class GuideTests
{
    private const string AddingPackage = "Add the package";
    private const string Failing = "Fail the build";
    private const string Fixing = "Apply the fix";
    private const string Tracking = "Track your own copies";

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

        var output = await FailAndFixAsync("Applier.cs", Block(Failing), Block(Fixing), Block(Fixing, 1));
        Assert.Contains(Block(Failing, 2).Trim(), output);

        output = await FailAndFixAsync("Download.cs", Block(Tracking), Block(Tracking, 1), Block(Tracking, 2));
        Assert.Contains("error MT1001", output);

        async Task<string> FailAndFixAsync(string file, string source, string fix, string diff)
        {
            var path = Path.Combine(folder, file);
            user.Write(path, source);
            var errors = await InProjectAsync(1, Gate);
            await InProjectAsync(0, fix);
            Assert.Equal(Diff.Apply(diff, source), File.ReadAllText(path));
            await InProjectAsync(0, Gate);
            return errors;
        }

        async Task<string> InProjectAsync(int exitCode, string command) =>
            (await user.RunAsync(folder, Words(command))).EndedWith(exitCode).Output;

        string[] Words(string command) =>
            [.. command.Trim().Split(' ').Skip(1).Select(word => word.Trim('"').Replace("$HOME", user.Home))];
    }
}
