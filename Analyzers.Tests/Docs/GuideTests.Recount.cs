using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Tools;

namespace MemTrace.Analyzers.Tests.Docs;

/// <content>The test with a recount.</content>
public sealed partial class GuideTests
{
    private const string Recounting = "3. Recount in a test";

    private async Task FailAndPassRecountAsync()
    {
        var setup = Block(Recounting).TrimEnd().Split('\n');
        await RunAsync(0, setup[0] + " --no-restore");
        await RunAsync(0, setup[1]);
        UseRestoredXunit("Server.Tests/Server.Tests.csproj");
        Write("Server.Tests/MemoryTests.cs", Block(Recounting, 1));
        var test = Block(Recounting, 2).Replace("test ", "test --project ");

        var output = await RunAsync(2, test);
        Assert.All(Block(Recounting, 3).TrimEnd().Split('\n'), line => Assert.Contains(line, output));

        await RunAsync(0, Block(Recounting, 4).Trim() + " --no-restore");
        await RunAsync(0, test);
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
