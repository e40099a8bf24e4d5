using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Projects;

namespace MemTrace.Analyzers.Tests.Tools;

public sealed class RestoreStampTests : IDisposable
{
    private const string Project =
        """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup></Project>""";

    private readonly UserFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact, LongTest]
    public async Task Restore_IsSkipped_UntilAnInputOrItsResultChanges()
    {
        _folder.Write("App/App.csproj", Project);
        Assert.True(await RestoresAsync());
        Assert.False(await RestoresAsync());

        _folder.Write("Directory.Build.props", "<Project />");
        Assert.True(await RestoresAsync());

        _folder.Write("App/nuget.config", "<configuration />");
        Assert.True(await RestoresAsync());

        _folder.Write("App/obj/project.assets.json", "[]");
        Assert.True(await RestoresAsync());

        Assert.True(await RestoresAsync(new() { ["Flavor"] = "Other" }));
    }

    private async Task<bool> RestoresAsync(Dictionary<string, string>? properties = null)
    {
        var restores = false;
        var options = new LoadOptions
        {
            Properties = properties ?? [],
            OnStep = step => restores |= step.StartsWith("Restoring", StringComparison.Ordinal),
        };
        using var solution = await LoadedSolution.OpenAsync(Path.Combine(_folder.Path, "App"), options);
        Assert.Empty(Assert.Single(solution.Projects).Problems);
        return restores;
    }
}
