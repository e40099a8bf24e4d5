using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Installed;

[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledStandInTests(InstalledTool tool)
{
    private const string OldProject = """
        <Project xmlns="http://schemas.microsoft.com/developer/msbuild/2003">
          <PropertyGroup>
            <TargetFrameworkVersion>v4.5</TargetFrameworkVersion>
            <OutputType>Library</OutputType>
            <OutputPath>bin</OutputPath>
            <LangVersion>latest</LangVersion>
          </PropertyGroup>
          <ItemGroup><Compile Include="PageCache.cs" /><ProjectReference Include="../Gone/Gone.csproj" /></ItemGroup>
          <Import Project="$(MSBuildToolsPath)\Microsoft.CSharp.targets" />
        </Project>
        """;

    [Fact]
    public async Task ProjectsThatDoNotLoad_AreMappedAndNamed()
    {
        tool.Write("Broken/Old/Old.csproj", OldProject);
        tool.Write("Broken/Old/PageCache.cs", "using System.Collections.Generic;" + CacheSources.PageCache);
        tool.WriteProject("Broken/Future", "<TargetFramework>net99.0</TargetFramework>", ReferenceTo("Old"));
        tool.WriteProject(
            "Broken/Desktop",
            "<TargetFramework>net11.0-windows</TargetFramework><UseWPF>true</UseWPF>",
            ReferenceTo("Old")
        );
        tool.Write(
            "Broken/NoSdk/NoSdk.csproj",
            $"""<Project Sdk="Absent"><ItemGroup>{ReferenceTo("Future")}</ItemGroup></Project>"""
        );
        string[] users = ["Future", "Desktop", "NoSdk"];
        foreach (var user in users)
            tool.Write($"Broken/{user}/Sender.cs", CacheSources.Sender.Replace("Sender", user));
        tool.WriteSolution("Broken");

        var map = await tool.MemTraceAsync(2, "map", "Broken");

        Assert.All(users, user => Assert.Contains($"uncounted  {user}._outbox", map));
        Assert.Matches("in place of their own: .*Future, NoSdk", map);
    }

    private static string ReferenceTo(string name) => $"""<ProjectReference Include="../{name}/{name}.csproj" />""";
}
