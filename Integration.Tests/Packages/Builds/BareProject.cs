using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>Runs the package's targets in a project without an SDK or a compiler, which is much quicker than a build.</summary>
internal static class BareProject
{
    /// <param name="properties">XML that overrides the properties of a C# project with a supported compiler.</param>
    /// <param name="items">The XML of the project's items.</param>
    /// <param name="files">The files in the project's folder.</param>
    public static async Task<BuildMessage[]> BuildAsync(
        string properties,
        string items = "",
        params IEnumerable<(string Name, string Content)> files
    )
    {
        using UserFolder user = new();
        user.Write(
            "Bare/Bare.proj",
            $"""
            <Project>
              <PropertyGroup>
                <Language>C#</Language>
                <CompilerApiVersion>roslyn5.12</CompilerApiVersion>
                <DefaultItemExcludes>obj/**</DefaultItemExcludes>
                {properties}
              </PropertyGroup>
              <ItemGroup>{items}</ItemGroup>
              <Target Name="CoreCompile" />
              <Import Project="{Repository.Folder}/CodeFixes/buildTransitive/MemTrace.Analyzers.targets" />
            </Project>
            """
        );
        foreach ((string name, string content) in files)
            user.Write("Bare/" + name, content);

        DotNetResult build = await user.RunAsync("Bare", "msbuild", "-t:CoreCompile", "-m:1", "-tl:off");
        BuildMessage[] messages = [.. BuildMessage.Parse(build)];
        build.EndedWith(messages.Any(message => message.Code.StartsWith("error", StringComparison.Ordinal)) ? 1 : 0);
        return messages;
    }
}
