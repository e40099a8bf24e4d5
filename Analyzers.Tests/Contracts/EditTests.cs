using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using Xunit;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>Compilations share what was read from unchanged files. An edit must still change the answers.</summary>
public sealed class EditTests
{
    private const string Library = """
        public class Page { [MemTrace.TracksMemory] public Page() { } }
        public static class Pool
        {
            [MemTrace.TracksMemory] public static object Rent() => "";
            public static object Peek() => "";
            public static void Count([MemTrace.ReportsMemory] long bytes) { }
        }
        """;

    [Fact]
    public void EditedBody_IsReadAgain() =>
        AssertEditMatters(
            unchanged: "",
            before: "class C { object M() => Pool.Peek(); }",
            after: "class C { object M() => Pool.Rent(); }"
        );

    [Fact]
    public void NewAttribute_AffectsOtherFiles() =>
        AssertEditMatters(
            unchanged: "class C { object M(D d) => d.Read(); }",
            before: "class D { public object Read() => 1; }",
            after: "class D { [MemTrace.TracksMemory] public object Read() => 1; }"
        );

    [Fact]
    public void EditedHelper_AffectsOtherPartsOfItsType() =>
        AssertEditMatters(
            unchanged: "namespace A.B; partial class C { object M() => Get; }",
            before: "namespace A { namespace B { partial class C { object Get => Pool.Peek(); } } }",
            after: "namespace A { namespace B { partial class C { object Get => Pool.Rent(); } } }"
        );

    [Fact]
    public void NewBaseClass_AffectsOtherFiles()
    {
        var before = Create("class C { object M() => new Big(); }", "class Big;");
        var after = EditLastFile(before, "class Big : Page;");
        Assert.False(before.Contracts().MayMatter(before.Body("M")));
        Assert.True(after.Contracts().MayMatter(after.Body("M")));
    }

    [Fact]
    public void NewAttributeAlias_AffectsOtherFiles() =>
        AssertEditMatters(
            unchanged: "class C { [Fresh] public object Read() => 1; object M() => Read(); }",
            before: "global using Fresh = System.ObsoleteAttribute; global using Other = MemTrace.TracksMemoryAttribute;",
            after: "global using Fresh = MemTrace.TracksMemoryAttribute;"
        );

    [Fact]
    public void NewNumericAlias_AffectsOtherFiles() =>
        AssertEditMatters(
            unchanged: "class C { void M(Size size) => Pool.Count((long)size); }",
            before: "enum Size { }",
            after: "global using Size = long;"
        );

    [Fact]
    public void NewAnnotation_AffectsUnchangedFiles()
    {
        var compilation = Create("class C { object M() => Pool.Peek(); }");
        Assert.False(MayMatter(compilation));
        Assert.True(MayMatter(compilation, "TracksMemory ; Pool.Peek"));
        Assert.False(MayMatter(compilation));
    }

    [Fact]
    public void UnrelatedEdit_ReadsOnlyTheEditedFile()
    {
        var compilation = Create("class C { object M() => Pool.Rent(); }", "class D;");
        Assert.True(MayMatter(compilation));
        var (before, after) = (compilation.SyntaxTrees, EditLastFile(compilation, "class E;").SyntaxTrees);
        Assert.Single(after.Select(FileWords.Of).Except(before.Select(FileWords.Of)));
    }

    [Fact]
    public void UnchangedFiles_DoNotKeepAnOldCompilationAlive()
    {
        var compilation = Create("partial class C { object M() => Pool.Rent(); }", "");
        var old = AnalyzeEdit(compilation);
        GC.Collect();
        Assert.False(old.IsAlive);
        GC.KeepAlive(compilation);

        [MethodImpl(MethodImplOptions.NoInlining)]
        static WeakReference AnalyzeEdit(CSharpCompilation compilation)
        {
            var edited = EditLastFile(compilation, "partial class C;")
                .WithOptions(compilation.Options.WithConcurrentBuild(false));
            Assert.True(MayMatter(edited));
            return new WeakReference(edited);
        }
    }

    private static void AssertEditMatters(string unchanged, string before, string after)
    {
        var compilation = Create(unchanged, before);
        Assert.False(MayMatter(compilation));
        Assert.True(MayMatter(EditLastFile(compilation, after)));
        Assert.False(MayMatter(compilation));
    }

    private static bool MayMatter(CSharpCompilation compilation, params string[] annotations) =>
        compilation.IsChecked("M", annotations);

    private static CSharpCompilation Create(params string[] sources) =>
        ContractCompilation.CreateBare([Library, .. sources]).AddReferences(ContractCompilation.Runtime);

    private static CSharpCompilation EditLastFile(CSharpCompilation compilation, string text)
    {
        var file = compilation.SyntaxTrees[^1];
        return compilation.ReplaceSyntaxTree(file, file.WithChangedText(SourceText.From(text)));
    }
}
