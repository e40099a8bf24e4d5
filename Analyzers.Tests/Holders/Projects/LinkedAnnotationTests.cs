using MemTrace.Analyzers.Holders.Projects;

namespace MemTrace.Analyzers.Tests.Holders.Projects;

[LongTest]
public class LinkedAnnotationTests
{
    private const string Lender = "LendsMemory ; Cache.Get";

    private static readonly TestProject Plain = new("Storage", "public class Cache { public byte[] Get() => null; }");
    private static readonly TestProject Annotated = Plain with { Annotations = Lender };

    [Theory]
    [InlineData(Host.Build)]
    [InlineData(Host.Editor)]
    public void A_file_applies_to_the_projects_above(Host host) =>
        Assert.Equal(["Storage", "App"], SeeingLender(new TestProject("App", "", Annotated).Link(host)));

    [Fact]
    public void A_line_that_is_deleted_in_an_editor_ends_before_the_next_build()
    {
        var edited = new TestProject("App", "", Plain).Compile(Host.Editor);

        Assert.Empty(SeeingLender(new TestProject("App", "", Annotated).Link(edited)));
    }

    [Fact]
    public void A_file_of_the_analyzed_project_applies_below() =>
        Assert.Equal(
            ["Storage", "App"],
            SeeingLender(new TestProject("App", "", Plain) { Annotations = Lender }.Link())
        );

    [Fact]
    public void A_file_does_not_apply_to_a_sibling()
    {
        var annotating = new TestProject("App", "", Plain) { Annotations = Lender };

        Assert.Equal(
            ["Storage", "App"],
            SeeingLender(TestProject.LinkSolution(Plain, annotating, new("Sibling", "", Plain)))
        );
    }

    [Fact]
    public void An_attribute_that_the_reference_assembly_lacks_is_found()
    {
        var storage = Plain with { Source = "class Cache { [MemTrace.LendsMemory] private byte[] Get() => null; }" };

        Assert.Contains("Storage", SeeingLender(new TestProject("App", "", storage).Link()));
    }

    [Theory]
    [InlineData(false, "Storage", true)]
    [InlineData(false, "Features", true)]
    [InlineData(false, "Storage Features", false)]
    [InlineData(true, "Storage Features", true)]
    [InlineData(true, "Storage App", false)]
    [InlineData(true, "App", false)]
    public void A_project_reports_a_chain_if_its_build_reads_all_steps_and_the_annotation(
        bool featuresFollows,
        string chain,
        bool isReported
    )
    {
        var features = new TestProject("Features", "", Annotated) { Line = $"follows={featuresFollows}" };
        var linked = new TestProject("App", "", features, Annotated).Link();
        var steps = linked.Projects.Where(project => chain.Split(' ').Contains(project.Compilation.AssemblyName));

        Assert.Equal(isReported, linked.IsReadBelow(steps.SelectMany(project => project.Compilation.SyntaxTrees)));
    }

    [Fact]
    public void A_project_does_not_report_what_is_annotated_only_above_it()
    {
        var linked = new TestProject("App", "", Plain) { Annotations = Lender }.Link();

        Assert.False(linked.IsReadBelow(linked.Projects[0].Compilation.SyntaxTrees));
    }

    private static IEnumerable<string> SeeingLender(LinkedProjects linked)
    {
        var lender = linked.Projects[0].Compilation.GetTypeByMetadataName("Cache")!.GetMembers("Get")[0];
        return linked
            .Projects.Where(project => project.Contracts?.For(lender).Lends == true)
            .Select(project => project.Compilation.Assembly.Name);
    }
}
