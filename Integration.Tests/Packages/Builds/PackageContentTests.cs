using System.Xml.Linq;

namespace MemTrace.Packages.Tests.Builds;

[Collection(PackageCollection.Name)]
public sealed class PackageContentTests(Consumers consumers)
{
    [Fact]
    public void AnalyzersPackage_Entries_AreExactlyThese() => Assert.Equal(
        [
            "MemTrace.Analyzers.nuspec",
            "README.md",
            "[Content_Types].xml",
            "_rels/.rels",
            "analyzers/dotnet/cs/MemTrace.Analyzers.dll",
            "analyzers/dotnet/cs/MemTrace.CodeFixes.dll",
            "buildMultiTargeting/MemTrace.Analyzers.targets",
            "buildTransitive/AnnotationFileNames.targets",
            "buildTransitive/Attributes.g.cs",
            "buildTransitive/CompileInputs.targets",
            "buildTransitive/CompilerVersion.targets",
            "buildTransitive/FollowReferences.targets",
            "buildTransitive/MemTrace.Analyzers.targets",
            "buildTransitive/ProjectList.targets",
            "buildTransitive/UncheckedProjects.targets",
            "buildTransitive/UnusedRuntime.targets",
            "buildTransitive/pools/Pools.globalconfig",
            "buildTransitive/pools/PoolsEnforced.globalconfig",
            "buildTransitive/presets/All.globalconfig",
            "buildTransitive/presets/Enforce.globalconfig",
            "buildTransitive/presets/None.globalconfig",
            "buildTransitive/presets/Strict.globalconfig",
            .. Directory.GetFiles(Path.Combine(Repository.Folder, "docs"), "*", SearchOption.AllDirectories)
                .Select(page => Path.GetRelativePath(Repository.Folder, page).Replace('\\', '/'))
                .Order(StringComparer.Ordinal),
            "icon.png",
            "package/services/metadata/core-properties/nuget.psmdcp",
            "sanitizer/Instrumentation.targets",
            "sanitizer/MemTrace.Sanitizer.Generator.dll",
            "sanitizer/MemTrace.Sanitizer.Tasks.dll",
            "sanitizer/MemTrace.Sanitizer.dll",
            "sanitizer/PackOnBuild.targets",
            "sanitizer/Sanitizer.targets",
            "sanitizer/Shipping.targets",
            "sanitizer/VSTest.targets",
            "sanitizer/VSTestOnError.targets",
        ],
        consumers.Feed.Entries("MemTrace.Analyzers"));

    [Fact]
    public void RuntimePackage_Entries_AreExactlyThese() => Assert.Equal(
        [
            "MemTrace.nuspec",
            "README.md",
            "[Content_Types].xml",
            "_rels/.rels",
            "icon.png",
            "lib/net11.0/MemTrace.dll",
            "lib/net11.0/MemTrace.xml",
            "package/services/metadata/core-properties/nuget.psmdcp",
        ],
        consumers.Feed.Entries("MemTrace"));

    [Fact]
    public void AnalyzersPackage_Manifest_IsADevelopmentDependencyThatNeedsNothing()
    {
        XElement manifest = consumers.Feed.Manifest("MemTrace.Analyzers");

        Assert.Equal("true", Single(manifest, "developmentDependency").Value);
        Assert.Empty(Descendants(manifest, "dependency"));
    }

    [Fact]
    public void RuntimePackage_Manifest_DependsOnTheAnalyzersOfItsVersionAlone()
    {
        XElement manifest = consumers.Feed.Manifest("MemTrace");

        XElement dependency = Assert.Single(Descendants(manifest, "dependency").DistinctBy(ofFramework => ofFramework.ToString()));
        Assert.Equal("MemTrace.Analyzers", dependency.Attribute("id")?.Value);
        Assert.Equal(Single(manifest, "version").Value, dependency.Attribute("version")?.Value);
        Assert.Null(dependency.Attribute("include"));
        string[] excluded = dependency.Attribute("exclude")?.Value.Split(',') ?? [];
        Assert.DoesNotContain("Analyzers", excluded);
        Assert.DoesNotContain("Build", excluded);
        Assert.DoesNotContain("BuildTransitive", excluded);
    }

    [Theory]
    [InlineData("MemTrace")]
    [InlineData("MemTrace.Analyzers")]
    public void Package_Manifest_NamesLicenseAndReadme(string packageId)
    {
        XElement manifest = consumers.Feed.Manifest(packageId);

        Assert.Equal("Apache-2.0", Single(manifest, "license").Value);
        Assert.Equal("README.md", Single(manifest, "readme").Value);
    }

    private static XElement Single(XElement manifest, string name) => Descendants(manifest, name).Single();

    private static IEnumerable<XElement> Descendants(XElement manifest, string name) =>
        manifest.Descendants().Where(element => element.Name.LocalName == name);
}
