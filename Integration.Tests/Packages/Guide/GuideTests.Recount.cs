using System.Text.RegularExpressions;
using MemTrace.Packages.Tests.Installed;

namespace MemTrace.Packages.Tests.Guide;

/// <content>The growth test and the recount.</content>
public sealed partial class GuideTests
{
    private const string Repeating = "Repeat some work";
    private const string Recounting = "Recount after each test";

    private static string Test => Block(Recounting, 1);

    private async Task AddTestProjectAsync()
    {
        var setup = Lines(Block("3. Find a leak in a test"));
        await RunAsync(0, setup[0] + " --no-restore");
        await RunAsync(0, setup[1]);
        await RunAsync(0, setup[2]);
        UseRestoredXunit("Server.Tests/Server.Tests.csproj");
        await RunAsync(0, setup[3]);
    }

    private async Task FailAndPassGrowthTestAsync()
    {
        Write("Server.Tests/GrowthTests.cs", Block(Repeating));

        var output = await RunAsync(2, Block(Repeating, 1));
        Assert.All(Lines(Block(Repeating, 2)), line => Assert.Contains(line, output));

        Patch("Server.Tests/GrowthTests.cs", Block(Repeating, 3));
        Assert.Contains("succeeded: 2", await RunAsync(0, Block(Repeating, 1)));
    }

    private async Task FailAndPassRecountAsync()
    {
        Write("Server.Tests/TileTests.cs", Block(Recounting));

        var output = await RunAsync(2, Test);
        Assert.All(Lines(Block(Recounting, 2)), line => Assert.Contains(line, output));

        await RunAsync(0, Block(Recounting, 3).Trim() + " --no-restore");
        Assert.Contains("succeeded: 3", await RunAsync(0, Test));
    }

    /// <summary>The guide's advice for it needs a host with a trace, which the last part has added.</summary>
    private async Task RecountMemoryCacheAsync()
    {
        const string Build = "var app = builder.Build();";
        const string Plain = "builder.Services.AddMemoryCache();";
        Write("Server/Labels.cs", "public sealed record Labels(IMemoryCache Cache);");
        var program = $"global using Microsoft.Extensions.Caching.Memory;{Read("Server/Program.cs")}".Replace(
            Build,
            $"""
            builder.Services.AddSingleton<Labels>();
            {Plain}
            {Build}
            app.Services.GetRequiredService<Labels>().Cache.Set(1, new byte[1_000_000]);
            """
        );
        Write("Server/Program.cs", program);
        Assert.Contains("AddTracedMemoryCache()", await RunAsync(2, Test));

        Write("Server/Program.cs", program.Replace(Plain, Block("If you use IMemoryCache")));
        await RunAsync(0, Test);
    }

    /// <summary>The template's packages would need a registry. The build's xunit has another runner.</summary>
    private void UseRestoredXunit(string project)
    {
        var additions =
            $"<PropertyGroup><OutputType>Exe</OutputType></PropertyGroup><ItemGroup>{InstalledTool.Xunit}</ItemGroup>";
        Write(project, PackageReference().Replace(Read(project), "").Replace("</Project>", additions + "</Project>"));
        Write("global.json", """{ "test": { "runner": "Microsoft.Testing.Platform" } }""");
    }

    [GeneratedRegex("<PackageReference [^>]*/>")]
    private static partial Regex PackageReference();
}
