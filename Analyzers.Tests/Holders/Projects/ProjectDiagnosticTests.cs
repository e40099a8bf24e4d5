using System.Globalization;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Holders.Projects;

[LongTest]
public class ProjectDiagnosticTests
{
    private const string Id = "MT1010";
    private const string Pragma = "#pragma warning disable MT1010\n";

    private static readonly TestProject Storage = new(
        "Storage",
        "public class Cache { [MemTrace.LendsMemory] public byte[] Get() => null; }"
    );

    public static TheoryData<string> Suppressions =>
        [
            Pragma,
            """[System.Diagnostics.CodeAnalysis.SuppressMessage("MemTrace", "MT1010")]""",
            """[assembly: System.Diagnostics.CodeAnalysis.SuppressMessage("MemTrace", "MT1010", Scope = "member", Target = "~M:Cache.Get")]""",
        ];

    [Fact]
    public void Only_locations_in_other_projects_become_paths()
    {
        var (linked, finding) = FindingIn(Storage);

        var moved = linked.Localize(finding)!;

        Assert.Equal(LocationKind.ExternalFile, moved.Location.Kind);
        Assert.Equal(finding.Location.GetLineSpan(), moved.Location.GetLineSpan());
        Assert.Equal(
            [LocationKind.ExternalFile, LocationKind.SourceFile],
            moved.AdditionalLocations.Select(location => location.Kind)
        );
        Assert.Equal("Kept in { 0 }", moved.GetMessage(CultureInfo.InvariantCulture));
        Assert.False(IsSuppressed(linked, finding));
    }

    [Theory, MemberData(nameof(Suppressions))]
    public void A_suppression_in_the_owner_applies(string suppression)
    {
        var (linked, finding) = FindingIn(Storage with { Source = suppression + Storage.Source });

        Assert.True(IsSuppressed(linked, finding));
        Assert.Null(linked.Localize(finding));
    }

    [Theory, MemberData(nameof(Suppressions))]
    public void A_suppression_in_the_analyzed_project_is_left_to_the_compiler(string suppression)
    {
        var linked = (Storage with { Source = suppression + Storage.Source }).Link(follows: false);
        var finding = FindingIn(linked);

        Assert.True(IsSuppressed(linked, finding));
        Assert.Same(finding, linked.Localize(finding));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(Pragma, true)]
    public void NoWarn_drops_a_finding_but_is_no_suppression_in_source(string pragma, bool isSuppressed)
    {
        var (linked, finding) = FindingIn(
            Storage with
            {
                Source = pragma + Storage.Source,
                Line = "option=-nowarn:MT1010",
            }
        );

        Assert.Null(linked.Localize(finding));
        Assert.Equal(isSuppressed, IsSuppressed(linked, finding));
    }

    [Theory]
    [InlineData("[Other.cs]", "none", DiagnosticSeverity.Error)]
    [InlineData("[*.cs]", "none", null)]
    [InlineData("[*.cs]", "suggestion", DiagnosticSeverity.Info)]
    [InlineData("[*.cs]", "warning", DiagnosticSeverity.Warning)]
    [InlineData("is_global = true", "error", DiagnosticSeverity.Error)]
    public void A_finding_is_enforced_unless_its_owner_sets_a_severity(
        string section,
        string setting,
        DiagnosticSeverity? expected
    )
    {
        var (linked, finding) = FindingIn(
            Storage with
            {
                EditorConfig = $"{section}\ndotnet_diagnostic.{Id}.severity = {setting}",
            }
        );
        var app = linked.Projects[^1].Compilation;
        var enforcing = app.WithOptions(
            app.Options.WithSpecificDiagnosticOptions(
                app.Options.SpecificDiagnosticOptions.Add(Id, ReportDiagnostic.Error)
            )
        );

        var shown = CompilationWithAnalyzers.GetEffectiveDiagnostics(
            linked.Localize(finding) is { } moved ? [moved] : [],
            enforcing
        );

        Assert.Equal(expected, shown.SingleOrDefault()?.Severity);
    }

    [Fact]
    public void In_a_solution_locations_stay_in_source()
    {
        var linked = TestProject.LinkSolution(Storage, new("App", "", Storage));

        Assert.True(linked.Localize(FindingIn(linked))!.Location.IsInSource);
    }

    private static (LinkedProjects Linked, Diagnostic Finding) FindingIn(TestProject storage)
    {
        var linked = new TestProject("App", "", storage).Link();
        return (linked, FindingIn(linked));
    }

    /// <summary>A finding at <c>Cache.Get</c>, with one step in each project.</summary>
    private static Diagnostic FindingIn(LinkedProjects linked) =>
        Diagnostic.Create(
            Id,
            "MemTrace",
            "Kept in { 0 }",
            DiagnosticSeverity.Warning,
            DiagnosticSeverity.Warning,
            isEnabledByDefault: true,
            warningLevel: 1,
            location: linked.Projects[0].Compilation.GetTypeByMetadataName("Cache")!.GetMembers("Get")[0].Locations[0],
            additionalLocations: linked.Projects.Select(project =>
                project.Compilation.SyntaxTrees.First().GetLocation(default)
            )
        );

    private static bool IsSuppressed(LinkedProjects linked, Diagnostic finding) =>
        ProjectDiagnostics
            .SuppressedInSource(finding.Descriptor, [finding.Location], linked.OwnerOf(finding.Location.SourceTree)!)
            .Contains(finding.Location);
}
