using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Generator;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Generator;

public sealed class AnnotationGeneratorTests
{
    private const string Line = "TracksMemory ; Log.Next";

    private static readonly CSharpParseOptions Language = new(LanguageVersion.Preview);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("TracksMemory(Dangling) ; Log.Read")]
    [InlineData("TracksMemory ; Log.Seek")]
    [InlineData("TracksMemory ; Log.Many ; #return")]
    [InlineData("[return: TracksMemory] ; Log.Find")]
    [InlineData("TracksMemory(When = false)\t;\tLog.TryRead ; #batch")]
    [InlineData("TracksMemory ; Log.Last.get")]
    [InlineData("LendsMemory ; Log[long]")]
    [InlineData("OwnsMemory ; Log.Current")]
    [InlineData("OwnsMemory ; new Log(Batch) ; #0")]
    [InlineData("TracksMemory ; Log.implicit operator Batch(Log)")]
    [InlineData("TracksMemory ; Log.IReader.Read")]
    [InlineData("TracksMemory ; Loader")]
    [InlineData("TracksMemory ; Store.Shard.Load")]
    [InlineData("TracksMemory ; Blocks.Take")]
    [InlineData("TracksMemory ; Blocks.Latest")]
    public void A_line_means_the_same_in_the_reference_assembly(string line)
    {
        const string Blocks = """
            using Vendor;
            public static class Blocks { extension(Log log) { public Batch Take() => new(); public Batch Latest => new(); } }
            """;
        var library = VendorProject.Source.AddSyntaxTrees(Parse(Blocks));
        var own = ProjectAnnotations.Resolve(library, [new TextFile(VendorProject.FilePath, line)], Token).Targets;

        Assert.NotEmpty(own);
        Assert.Equal(own.Select(target => target.Annotation), ImportedFrom(Generate(library, line)));
    }

    [Theory]
    [InlineData("Cache.Copy", "M:Shop.Cache.Copy(Shop.Key[])")]
    [InlineData("Cache.Copy(Shop.Key[])", "M:Shop.Cache.Copy(Shop.Key[])")]
    [InlineData("Key.Load", "M:Shop.Key.Load")]
    public void A_line_may_depend_on_the_output_of_another_generator(string member, string id)
    {
        var written = ContractCompilation.CreateBare(
            "namespace Shop; public class Cache { public byte[] Copy(Key[] keys) => []; }"
        );
        var library = Generate(written, $"TracksMemory ; {member}")
            .AddSyntaxTrees(Parse("namespace Shop; public class Key { public byte[] Load() => []; }"));

        Assert.Equal(id, Assert.Single(ImportedFrom(library)).Member);
    }

    [Theory]
    [InlineData("/src/App/Notes.txt", Line)]
    [InlineData(VendorProject.FilePath, "# " + Line)]
    [InlineData(VendorProject.FilePath, "TracksMemory ; System.IO.MemoryStream.ToArray")]
    [InlineData("/src/MemTrace.Annotations.txt", "TracksMemory ; OtherProject.Cache.Copy")]
    public void Nothing_is_generated_without_a_line_about_an_own_member(string path, string line) =>
        Assert.Empty(Driver(line, path).RunGenerators(VendorProject.Source, Token).GetRunResult().GeneratedTrees);

    [Fact]
    public void A_comment_stays_out_of_the_assembly() =>
        Assert.Contains(
            """ = "TracksMemory ; Log.Next\tM:Vendor.Log.Next\n";""",
            Generate(VendorProject.Source, Line + "// private remark").SyntaxTrees.Last().ToString()
        );

    [Fact]
    public void An_entry_that_cannot_be_read_is_skipped()
    {
        const string Carrier = """
            static class __MemTraceAnnotations
            {
                public const string Lines = "?\nMovesMemory ; Log.Last\t\nTracksMemory ; Log.Next\tM:Vendor.Log.Next\n";
            }
            """;

        var imported = ImportedFrom(VendorProject.Source.AddSyntaxTrees(Parse(Carrier)));

        Assert.Equal("M:Vendor.Log.Next", Assert.Single(imported).Member);
    }

    [Fact]
    public void An_edit_to_other_code_generates_nothing_again()
    {
        var before = Driver(Line).RunGenerators(VendorProject.Source, Token);
        var after = before.RunGenerators(VendorProject.Source.AddSyntaxTrees(Parse("class Added;")), Token);

        var step = Assert.Single(after.GetRunResult().Results[0].TrackedOutputSteps.SelectMany(steps => steps.Value));
        Assert.Equal(IncrementalStepRunReason.Cached, Assert.Single(step.Outputs).Reason);
    }

    [Fact]
    public void An_edit_above_resolves_nothing_again()
    {
        var user = UserOf(Generate(VendorProject.Source, Line));

        Assert.Same(
            Assert.Single(ImportedAnnotations.Of(user, Token)),
            Assert.Single(ImportedAnnotations.Of(user.AddSyntaxTrees(Parse("class Added;")), Token))
        );
    }

    private static SyntaxTree Parse(string source) => CSharpSyntaxTree.ParseText(source, Language);

    private static CSharpGeneratorDriver Driver(string lines, string path = VendorProject.FilePath) =>
        CSharpGeneratorDriver.Create(
            [new AnnotationGenerator().AsSourceGenerator()],
            [new TextFile(path, lines)],
            Language,
            new TestOptions(new Dictionary<string, string> { ["build_property.ProjectDir"] = "/src/App/" }),
            new(IncrementalGeneratorOutputKind.None, trackIncrementalGeneratorSteps: true)
        );

    private static Compilation Generate(Compilation library, string lines)
    {
        Driver(lines).RunGeneratorsAndUpdateCompilation(library, out var generated, out var failures, Token);
        Assert.Empty(failures);
        return generated;
    }

    private static IEnumerable<MemoryAnnotation> ImportedFrom(Compilation library) =>
        ImportedAnnotations.Of(UserOf(library), Token).Select(target => target.Annotation);

    private static CSharpCompilation UserOf(Compilation library)
    {
        using var image = new MemoryStream();
        var result = library
            .WithAssemblyName("Vendor")
            .Emit(image, options: new(metadataOnly: true, includePrivateMembers: false));
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return ContractCompilation.CreateBare().AddReferences(MetadataReference.CreateFromImage(image.ToArray()));
    }
}
