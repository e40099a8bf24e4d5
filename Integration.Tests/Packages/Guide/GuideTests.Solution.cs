using System.Text.RegularExpressions;
using MemTrace.Packages.Tests.Builds;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Guide;

/// <content>The README's commands for a solution, for a user who has no package source and no tool.</content>
public sealed partial class GuideTests
{
    private const string SettingUpInReadme = "Set up a solution";

    [Fact]
    public async Task Solution_GetsTheGate_AndCommandsThatRun_WithoutAnInstalledTool()
    {
        using var user = new UserFolder();
        var commands = Lines(Readme(SettingUpInReadme));
        var feed = new PackageFeed(Words(commands[0])[^1]);
        await ReadmeInstall.FillAsync(feed);
        user.Write("Shop/Shop.slnx", """<Solution><Project Path="Core/Core.csproj" /></Solution>""");
        user.Write(
            "Shop/Core/Core.csproj",
            """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
        );
        user.Write("Shop/Core/Code.cs", CacheSources.PageCache + CacheSources.Sender);

        var advice = await InSolutionAsync(0, commands[1]);
        Directory.Delete(feed.Folder, recursive: true);
        Assert.Contains("error MT1010: 'Sender._outbox'", await InSolutionAsync(1, commands[2]));

        await InSolutionAsync(0, Regex.Match(advice, "(?m)^  (dotnet .* --write-baseline) +#").Groups[1].Value);
        await InSolutionAsync(0, commands[2]);

        async Task<string> InSolutionAsync(int exitCode, string command) =>
            (await user.RunAsync("Shop", Words(command))).EndedWith(exitCode).Output;

        string[] Words(string command) =>
            [.. command.Split(' ').Skip(1).Select(word => word.Trim('"').Replace("$HOME", user.Home))];
    }
}
