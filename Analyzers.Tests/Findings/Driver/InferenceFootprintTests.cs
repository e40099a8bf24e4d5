using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Findings.Driver;

public class InferenceFootprintTests
{
    private const string Related = """
        static class Leases { internal static Lease Next(Cache cache) => cache.RentReported(); }
        class Holder(Cache cache) : IDisposable
        {
            protected readonly Lease _lease = Leases.Next(cache);
            public virtual void Dispose() => _lease.Dispose();
        }
        class Middle() : Holder(null!);
        """;

    [Theory]
    [InlineData("class Other { int Run() => 2; }", true)]
    [InlineData("class Other { void Run(List<long> sizes, long size) => sizes.Add(size); }", true)]
    [InlineData("class Other { void Run(Trace trace, long size) => trace.Add(size); }", false)]
    [InlineData("class Other { int Run(Cache cache) => cache.Take().Count; }", false)]
    [InlineData("class Other { int Run() => Leases.Next(null!).Count; }", false)]
    [InlineData("class Other : Middle { public override void Dispose() { } }", false)]
    public void An_edited_file_is_skipped_only_if_no_copy_can_reach_it(string edited, bool isSkipped)
    {
        var (compilation, other) = Inferred();
        var tree = Parse(edited);
        Assert.Equal(isSkipped, IsUnrelated(compilation.ReplaceSyntaxTree(other, tree), tree));
    }

    [Fact]
    public void No_file_is_skipped_after_an_edit_to_one_that_has_copies()
    {
        var (compilation, other) = Inferred();
        var related = compilation.SyntaxTrees.ElementAt(^2);
        Assert.True(IsUnrelated(compilation, other));
        Assert.False(IsUnrelated(compilation, related));
        Assert.False(IsUnrelated(compilation.ReplaceSyntaxTree(related, Parse(Related + " ")), other));
    }

    [Fact]
    public void No_file_is_skipped_after_the_references_have_changed()
    {
        var (compilation, other) = Inferred();
        Assert.False(
            IsUnrelated(
                compilation.AddReferences(MetadataReference.CreateFromFile(typeof(Uri).Assembly.Location)),
                other
            )
        );
    }

    private static (Compilation Compilation, SyntaxTree Other) Inferred()
    {
        var other = Parse("class Other { void Run(List<int> list, int one) => list.Add(one); }");
        var compilation = TestCompilation.Create(Related).Compilation.AddSyntaxTrees(other);
        AnalysisOf(compilation).Context(TestContext.Current.CancellationToken);
        return (compilation, other);
    }

    private static bool IsUnrelated(Compilation compilation, SyntaxTree file)
    {
        var token = TestContext.Current.CancellationToken;
        return AnalysisOf(compilation).IsUnrelated(FileGroup.Of(compilation.GetSemanticModel(file), token), token);
    }

    private static ProjectAnalysis AnalysisOf(Compilation compilation) =>
        new(compilation, MemoryContracts.TryCreate(compilation, [], TestContext.Current.CancellationToken)!);

    private static SyntaxTree Parse(string source) => CSharpSyntaxTree.ParseText(source, TestCompilation.ParseOptions);
}
