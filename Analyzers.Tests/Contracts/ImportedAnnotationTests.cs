using MemTrace.Analyzers.Tests.Holders.Projects;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>The findings that a project gets from the annotation lines of its references.</summary>
[LongTest]
public sealed class ImportedAnnotationTests
{
    private const string Line = "TracksMemory ; Cache.Copy";
    private const string Leak = "class Reader { void Read(Shop.Cache cache) { var copy = cache.Copy(1); } }";

    private const string Library = """
        namespace Shop;

        public sealed class Blob { public byte[] Data; }

        public class Cache
        {
            public virtual Blob Copy(int key) => new();
            public Blob Peek(int key) => new();
            private Blob Peek() => new();
        }

        public interface ISource { Blob Next(); Blob Last { get; } }

        public interface IMeter { void Count(Blob blob); }
        """;

    private static readonly TestProject Storage = new("Storage", Library) { Annotations = Line };

    [Fact]
    public Task A_line_applies_in_a_project_above() => AssertFindsAsync("MT1001", new("App", Leak, Storage));

    [Theory]
    [InlineData("LendsMemory", "MT1010 MT1010")]
    [InlineData("LendsMemory(GrowingOnly = true)", "MT1010")]
    public Task A_lender_keeps_its_argument(string attribute, string rules) =>
        AssertFindsAsync(
            rules,
            new(
                "App",
                """
                class Reader
                {
                    readonly System.Collections.Generic.List<Shop.Blob> _kept = new();
                    Shop.Blob? _last;
                    public void Read(Shop.Cache cache) => _kept.Add(cache.Peek(1));
                    public void Note(Shop.Cache cache) => _last = cache.Peek(1);
                }
                """,
                Storage with
                {
                    Annotations = $"{attribute} ; Cache.Peek(int)",
                }
            )
        );

    [Fact]
    public Task A_line_applies_across_frameworks() =>
        AssertFindsAsync("MT1001", new("App", Leak, Storage with { TargetsNetStandard = true }));

    [Fact]
    public Task A_line_applies_behind_an_alias_and_not_to_a_type_of_the_same_name() =>
        AssertFindsAsync(
            "MT1001",
            new(
                "App",
                "extern alias Old; class Other { void Read(Old::Shop.Cache cache) { var copy = cache.Copy(1); } }"
                    + Leak,
                Storage with
                {
                    Alias = "Old",
                },
                new("Twin", Library)
            )
        );

    [Fact]
    public Task A_line_for_a_parameter_accepts_the_report() =>
        AssertFindsAsync(
            "",
            new(
                "App",
                "class Reader { void Read(Shop.Cache cache, Shop.IMeter meter) => meter.Count(cache.Copy(1)); }",
                Storage with
                {
                    Annotations = Line + "\nReportsMemory ; IMeter.Count ; #blob",
                }
            )
        );

    [Theory]
    [InlineData(Line, "MT1001")]
    [InlineData("TracksMemory(None) ; Cache.Copy", "")]
    public Task The_own_line_wins_without_a_complaint(string own, string expected) =>
        AssertFindsAsync(expected, new("App", Leak, Storage) { Annotations = own });

    [Theory]
    [InlineData(Line + "\nTracksMemory(None) ; Cache.Copy", "MT1001")]
    [InlineData(Line + "\nTracksMemory(None) ; Cache.Copy(int)", "")]
    public Task The_line_that_wins_below_wins_above(string lines, string expected) =>
        AssertFindsAsync(expected, new("App", Leak, Storage with { Annotations = lines }));

    [Theory]
    [InlineData("no attribute at all")]
    [InlineData("TracksMemory ; Cache.Cpy")]
    [InlineData("TracksMemory ; Cache.Copy ; #missing")]
    [InlineData("TracksMemory ; Cache.Copy(\"\\)")]
    public async Task A_bad_line_is_reported_only_in_its_project(string line)
    {
        var storage = Storage with { Annotations = line };

        await AssertFindsAsync("MT4001", storage);
        await AssertFindsAsync("", new("App", Leak, storage));
    }

    [Fact]
    public Task A_line_for_a_private_overload_does_not_move_to_a_public_one() =>
        AssertFindsAsync(
            "",
            new("App", Leak.Replace("Copy", "Peek"), Storage with { Annotations = "TracksMemory ; Cache.Peek" })
        );

    [Fact]
    public Task A_line_about_another_library_stays_in_its_project()
    {
        var vendor = new TestProject("Vendor", Library);
        return AssertFindsAsync("", new("App", Leak, vendor, new("Features", "", vendor) { Annotations = Line }));
    }

    [Fact]
    public Task A_line_cannot_name_a_member_of_a_project_above() =>
        AssertFindsAsync("", new("App", Library + Leak, new TestProject("Lower", "") { Annotations = Line }));

    [Theory]
    [InlineData("class Mine : Cache { public override Blob Copy(int key) => base.Copy(key); }")]
    [InlineData("class Mine : ISource { public Blob Next() => new(); public Blob Last => new(); }")]
    [InlineData("class Mine : ISource { [TracksMemory] public Blob Next() => new(); Blob ISource.Last => new(); }")]
    [InlineData("class Mine : IMeter { long _bytes; public void Count(Blob blob) => _bytes += blob.Data.Length; }")]
    [InlineData("class Mine : IMeter { public void Count(Blob blob) { } }")]
    [InlineData("interface IMine { Blob Copy(int key); } class Mine : Cache, IMine { }")]
    [InlineData(
        "class Mine : IPair { [TracksMemory] public Blob Take(out Blob other) { other = new(); return new(); } }"
    )]
    public Task An_implementation_above_need_not_repeat_a_line(string source)
    {
        var storage = Storage with
        {
            Source = Library + "public interface IPair { [MemTrace.TracksMemory] Blob Take(out Blob other); }",
            Annotations = $"""
                {Line}
                TracksMemory ; ISource.Next
                TracksMemory ; ISource.Last.get
                ReportsMemory ; IMeter.Count ; #blob
                TracksMemory ; IPair.Take ; #other
                """,
        };
        return AssertFindsAsync("", new("App", "using MemTrace; using Shop;" + source, storage));
    }

    [Fact]
    public Task An_override_above_must_not_contradict_a_line() =>
        AssertFindsAsync(
            "MT3002",
            new(
                "App",
                """
                class Mine : Shop.Cache
                {
                    [MemTrace.TracksMemory(MemTrace.MemoryPortion.None)]
                    public override Shop.Blob Copy(int key) => null;
                }
                """,
                Storage
            )
        );

    [Fact]
    public Task A_line_applies_to_an_override_in_a_project_between()
    {
        const string Derived = "public class Mine : Shop.Cache { public override Shop.Blob Copy(int key) => new(); }";
        return AssertFindsAsync(
            "MT1001",
            new("App", Leak.Replace("Shop.Cache", "Mine"), Storage, new("Features", Derived, Storage))
        );
    }

    [Theory]
    [InlineData("TracksMemory")]
    [InlineData("LendsMemory")]
    public async Task A_holder_above_gets_the_same_findings_as_with_the_attribute(string attribute)
    {
        const string Holder = """
            class Outbox
            {
                private readonly System.Collections.Generic.List<Shop.Blob> _pending = new();
                public void Add(Shop.Cache cache) => _pending.Add(cache.Copy(1));
            }
            """;
        var attributed = new TestProject(
            "Storage",
            Library.Replace("public virtual", $"[MemTrace.{attribute}] public virtual")
        );
        var expected = await new TestProject("App", Holder, attributed).FindingsAsync(Host.Build);

        Assert.NotEmpty(expected);
        await AssertFindsAsync(
            expected,
            new("App", Holder, Storage with { Annotations = $"{attribute} ; Cache.Copy" })
        );
    }

    [Theory]
    [InlineData("LendsMemory")]
    [InlineData("TracksMemory")]
    public Task An_accepted_holder_above_gets_no_other_warning(string attribute) =>
        AssertFindsAsync(
            "",
            new(
                "App",
                """
                class Outbox
                {
                    [System.Diagnostics.CodeAnalysis.SuppressMessage("MemTrace.Reporting", "MT1010")]
                    private readonly System.Collections.Generic.List<Shop.Blob> _pending = new();
                    public void Add(Shop.Cache cache) => _pending.Add(cache.Copy(1));
                }
                """,
                Storage with
                {
                    Annotations = $"{attribute} ; Cache.Copy",
                }
            )
        );

    private static async Task AssertFindsAsync(string expected, TestProject project)
    {
        Assert.Equal(expected, await project.FindingsAsync(Host.Build));
        Assert.Equal(expected, await project.FindingsAsync(Host.Editor));
        Assert.Equal(expected, await project.FindingsAsync(Host.Build, follows: true));
        Assert.Equal(expected, await project.FindingsAsync(Host.Editor, follows: true));
    }
}
