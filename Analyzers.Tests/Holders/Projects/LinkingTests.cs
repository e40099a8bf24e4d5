using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders.Projects;

[LongTest]
public class LinkingTests
{
    private static readonly TestProject Storage = new(
        "Storage",
        "public class Cache { [MemTrace.LendsMemory] public byte[] Get() => null; }"
    );
    private static readonly TestProject Features = new(
        "Features",
        "public class Reader { int Read() => new Cache().Get().Length; }",
        Storage
    );
    private static readonly TestProject App = new("App", "", Features, Storage);

    public static TheoryData<Host> Hosts => [Host.Build, Host.Editor];

    [Theory, MemberData(nameof(Hosts))]
    public void Projects_share_symbols_and_come_lowest_first(Host host) =>
        AssertLinked(App.Link(host), "Storage", "Features", "App");

    [Theory, MemberData(nameof(Hosts))]
    public void A_project_for_an_older_framework_gets_the_newer_one(Host host) =>
        AssertLinked(
            new TestProject("App", "", Storage with { TargetsNetStandard = true }).Link(host),
            "Storage",
            "App"
        );

    [Theory, MemberData(nameof(Hosts))]
    public void A_private_reference_is_followed_but_stays_out_of_scope(Host host)
    {
        var other = new TestProject("Other", "public class Cache;") { IsLibrary = true };

        AssertLinked(
            new TestProject("App", "class Derived : Cache;", Features, other).Link(host),
            "Storage",
            "Features",
            "App"
        );
    }

    [Theory, MemberData(nameof(Hosts))]
    public void Each_project_keeps_its_aliases(Host host)
    {
        var features = new TestProject(
            "Features",
            "extern alias Old; class Derived : Old::Cache;",
            Storage with
            {
                Alias = "Old",
            }
        );

        AssertLinked(
            new TestProject("App", "class Derived : Cache;", features, Storage).Link(host),
            "Storage",
            "Features",
            "App"
        );
    }

    [Theory, MemberData(nameof(Hosts))]
    public void A_library_between_two_projects_is_shared(Host host)
    {
        var library = new TestProject("Library", "public class Derived : Cache;", Storage) { IsLibrary = true };
        var features = new TestProject("Features", "", library);

        AssertLinked(new TestProject("App", "", features, library, Storage).Link(host), "Storage", "Features", "App");
    }

    [Theory]
    [InlineData(false, "Storage Base Friend App")]
    [InlineData(true, "Storage Friend App")]
    public void A_friend_sees_internals(bool isLibrary, string names)
    {
        const string Source =
            """[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Friend")] class Base { internal int Count; }""";
        var granting = new TestProject("Base", Source) { IsLibrary = isLibrary };
        var friend = new TestProject("Friend", "class Derived : Base { int Read() => Count; }", granting);

        AssertLinked(new TestProject("App", "", Storage, granting, friend).Link(), names.Split(' '));
    }

    [Fact]
    public void Siblings_of_different_frameworks_share_symbols()
    {
        var storage = Storage with { TargetsNetStandard = true };
        var sibling = new TestProject("Sibling", "class Derived : Cache;", storage) { TargetsNetStandard = true };

        AssertLinked(TestProject.LinkSolution(sibling, Features, storage), "Storage", "Sibling", "Features");
    }

    [Fact]
    public void Projects_that_reference_each_other_are_each_linked_once() =>
        Assert.Equal(
            3,
            new TestProject("App", "", Storage with { Line = "references=Features," }, Features).Link().Projects.Length
        );

    [Fact]
    public void A_project_is_parsed_with_its_own_options()
    {
        var conditional = new TestProject("Conditional", "#if FAST\npublic class Fast;\n#endif")
        {
            Line = "option=-define:FAST",
        };

        AssertLinked(
            new TestProject("App", "class Derived : Fast;", Storage, conditional).Link(),
            "Storage",
            "Conditional",
            "App"
        );
    }

    [Fact]
    public void The_analyzed_project_keeps_its_trees()
    {
        var compilation = App.Compile(Host.Build);

        Assert.Equal(compilation.SyntaxTrees, App.Link(compilation).Projects[^1].Compilation.SyntaxTrees);
    }

    [Fact]
    public void Compilations_that_share_symbols_are_kept()
    {
        var compilation = Features.Compile(Host.Editor);
        var linked = Features.Link(compilation);

        AssertLinked(linked, "Storage", "Features");
        Assert.Same(compilation, linked.Projects[^1].Compilation);
    }

    [Fact]
    public void A_file_is_parsed_again_only_after_an_edit()
    {
        var cached = Storage with { Name = "Cached" };
        var first = TreeOf(cached);

        Assert.Same(first, TreeOf(cached));
        Assert.EndsWith("class Added;", TreeOf(cached with { Source = cached.Source + "class Added;" }).ToString());

        static SyntaxTree TreeOf(TestProject project) =>
            new TestProject("App", "", project).Link().Projects[0].Compilation.SyntaxTrees.First();
    }

    [Theory, MemberData(nameof(Hosts))]
    public void Nothing_is_linked_without_the_property(Host host)
    {
        var compilation = App.Compile(host);

        Assert.Same(compilation, Assert.Single(App.Link(compilation, follows: false).Projects).Compilation);
    }

    [Theory, MemberData(nameof(Hosts))]
    public void Nothing_is_linked_without_annotations(Host host) =>
        Assert.Single(new TestProject("App", "", new TestProject("Plain", "public class Cache;")).Link(host).Projects);

    [Theory]
    [InlineData("", false)]
    [InlineData("test=true", true)]
    [InlineData("references=nunit.framework,", true)]
    [InlineData("references=nunit.framework,\ntest=false", false)]
    public void A_test_project_is_known_by_its_property_or_its_framework(string line, bool isTest) =>
        Assert.Equal(isTest, new TestProject("App", "", Storage with { Line = line }).Link().Projects[0].IsTest);

    [Theory]
    [InlineData(
        "Other",
        "below=Other|Other.csproj|",
        "'Other' does not reference this version of the package MemTrace.Analyzers"
    )]
    [InlineData("Other", "below=Other|Other.fsproj|", "'Other' is not a C# project")]
    [InlineData("Other", "below=Other|Other.csproj|Other.list", "'Other' has not been built with MemTrace yet")]
    [InlineData("Other", "project=Other\nsource=/Other/Gone.cs", "the file 'Gone.cs' of 'Other' is missing")]
    [InlineData("Other", "", null)]
    [InlineData("MemTrace", "below=MemTrace|MemTrace.csproj|", null)]
    public void Only_a_project_that_cannot_be_followed_has_a_reason(string name, string line, string? reason)
    {
        var linked = new TestProject("App", "", Storage with { Name = name, IsLibrary = true }) { Line = line }.Link();
        var cache = Assert.Single(linked.Projects).Compilation.GetTypeByMetadataName("Cache")!;

        Assert.Equal(reason, linked.WhyNotFollowed(cache.ContainingAssembly));
    }

    private static void AssertLinked(LinkedProjects linked, params string[] names)
    {
        var compilations = linked.Projects.Select(project => project.Compilation).ToList();
        var assemblies = compilations
            .SelectMany(compilation => compilation.SourceModule.ReferencedAssemblySymbols.Add(compilation.Assembly))
            .Distinct<IAssemblySymbol>(SymbolEqualityComparer.Default)
            .ToList();

        Assert.Equal(names, compilations.Select(compilation => compilation.AssemblyName));
        Assert.DoesNotContain(compilations.SelectMany(compilation => compilation.GetDiagnostics()), problem =>
            problem.Severity == DiagnosticSeverity.Error
        );
        Assert.Distinct(assemblies.Select(assembly => assembly.Name));
        Assert.Single(
            compilations.Select(compilation => compilation.ObjectType).Distinct(SymbolEqualityComparer.Default)
        );
        Assert.All(assemblies, assembly => Assert.Null(linked.WhyNotFollowed(assembly)));
    }
}
