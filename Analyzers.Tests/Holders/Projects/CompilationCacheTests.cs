using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders.Projects;

[LongTest]
public sealed class CompilationCacheTests
{
    private const string Source = "public class Cache { [MemTrace.LendsMemory] public byte[] Get() => null; }";

    // The cache is static, so each test has projects of its own.
    private readonly TestProject _storage = new($"Storage{Guid.NewGuid():N}", Source)
    {
        Annotations = "",
        EditorConfig = "",
    };

    [Fact]
    public void Followers_ShareTheSymbolsAndModelsOfAProject()
    {
        var (first, second) = (Follow(_storage), Follow(_storage));

        Assert.Equal(first[..2], second[..2]);
        Assert.NotSame(first[2], second[2]);
        Assert.Same(first[0].GetTypeByMetadataName("Cache"), second[2].GetTypeByMetadataName("Cache"));
        var file = first[0].SyntaxTrees.First();
        Assert.Same(CompilationCache.ModelOf(first[0], file), CompilationCache.ModelOf(second[0], file));
    }

    [Theory]
    [InlineData("source")]
    [InlineData("annotations")]
    [InlineData("severities")]
    [InlineData("options")]
    [InlineData("generators")]
    [InlineData("references")]
    public void ChangedInput_RenewsTheProject_AndThoseAboveIt(string input)
    {
        var before = Follow(_storage);

        var after = Follow(
            input switch
            {
                "source" => _storage with { Source = Source + "class Added;" },
                "annotations" => _storage with { Annotations = "TracksMemory ; Cache.Get" },
                "severities" => _storage with { EditorConfig = "[*]\ndotnet_diagnostic.MT1010.severity = none" },
                "options" => _storage with { Line = "option=-nowarn:MT1010" },
                "generators" => _storage with { Line = "attributes=false" },
                _ => _storage with { TargetsNetStandard = true },
            }
        );

        Assert.Equal(3, after.Length);
        Assert.Empty(before.Intersect(after));
    }

    [Fact]
    public void RebuiltLibrary_IsSeenWithItsNewTypes()
    {
        var (before, after) = (FollowWith("public class Old;"), FollowWith("public class New;"));

        Assert.Null(before.GetTypeByMetadataName("New"));
        Assert.NotNull(after.GetTypeByMetadataName("New"));

        Compilation FollowWith(string source)
        {
            var library = new TestProject("Library", source) { IsLibrary = true };
            return new TestProject("App", "", _storage with { References = [library] }, library)
                .Link()
                .Projects[0]
                .Compilation;
        }
    }

    [Fact]
    public void IdleServer_KeepsNoProjectAlive()
    {
        var project = FollowWeakly(_storage);

        GC.Collect();

        Assert.False(project.IsAlive);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference FollowWeakly(TestProject storage) => new(Follow(storage)[0]);

    /// <summary>The project, one above it, and the follower of both.</summary>
    private static Compilation[] Follow(TestProject storage)
    {
        var app = new TestProject("App", "", storage, new(storage.Name + ".Features", "class Feature;", storage));
        return [.. app.Link().Projects.Select(project => project.Compilation)];
    }
}
