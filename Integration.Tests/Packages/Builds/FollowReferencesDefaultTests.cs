using System.Text.Json.Nodes;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

public sealed class FollowReferencesDefaultTests
{
    [Theory, LongTest]
    [InlineData("Exe", "Enforce", "", true, true)]
    [InlineData("WinExe", "Strict", "", true, true)]
    [InlineData("Exe", "All", "", true, true)]
    [InlineData("Exe", "Default", "", false, false)]
    [InlineData("Exe", "Enforce", "<IsTestProject>true</IsTestProject>", false, false)]
    [InlineData("Exe", "Enforce", "<MemTraceFollowReferences>false</MemTraceFollowReferences>", false, false)]
    [InlineData("Library", "Enforce", "", true, true)]
    [InlineData("Library", "Default", "<MemTraceFollowReferences>true</MemTraceFollowReferences>", true, true)]
    public async Task Settings_AfterTheImport_DecideFollowingAndGeneratedFiles(
        string outputType,
        string mode,
        string property,
        bool follows,
        bool writesGeneratedFiles
    )
    {
        using UserFolder user = new();
        user.Write(
            "Bare.proj",
            $"""
            <Project>
              <Target Name="CoreCompile" />
              <Import Project="{Repository.Folder}/CodeFixes/buildTransitive/MemTrace.Analyzers.targets" />
              <PropertyGroup>
                <Language>C#</Language>
                <CompilerApiVersion>roslyn5.12</CompilerApiVersion>
                <OutputType>{outputType}</OutputType>
                <MemTraceAnalysisMode>{mode}</MemTraceAnalysisMode>
                {property}
              </PropertyGroup>
            </Project>
            """
        );

        DotNetResult build = await user.RunAsync(
            ".",
            "msbuild",
            "-t:CoreCompile",
            "-m:1",
            "-getProperty:MemTraceFollowReferences,CompilerGeneratedFilesOutputPath"
        );

        build.EndedWith(0);
        JsonNode properties = JsonNode.Parse(build.Output)!["Properties"]!;
        Assert.Equal(follows, (string?)properties["MemTraceFollowReferences"] == "true");
        Assert.Equal(writesGeneratedFiles, (string?)properties["CompilerGeneratedFilesOutputPath"] != "");
    }
}
