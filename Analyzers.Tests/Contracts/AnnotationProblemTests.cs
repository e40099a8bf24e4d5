using System.Text;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using Xunit;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>Which rule reports a line that has no effect, and what it says.</summary>
[LongTest]
public sealed class AnnotationProblemTests
{
    private const string SharedFile = "/src/MemTrace.Annotations.txt";

    private static readonly (string, string) ProjectDir = ("ProjectDir", "/src/App/");

    [Theory]
    [InlineData(
        "M:Vendor.Log.Nxet",
        "'M:Vendor.Log.Nxet' matches no member of 'Vendor.Log'. Did you mean 'Vendor.Log.Next()' or 'Vendor.Log.Next(int)'?"
    )]
    [InlineData(
        "M:Vendor.Log.Raed(System.Int64,System.Int64)",
        "'M:Vendor.Log.Raed(System.Int64,System.Int64)' matches no member of 'Vendor.Log'. Did you mean 'Vendor.Log.Read(long, long)', 'Vendor.Log.Read(string)' or 'Vendor.Log.Read(Vendor.Batch)'?"
    )]
    [InlineData(
        "Vendor.Meter.Add",
        "'Vendor.Meter.Add' matches no member of 'Vendor.Meter'. Did you mean 'Vendor.Meter.Count(Vendor.Batch)'?"
    )]
    [InlineData(
        "Vendor.Log.Get(long)",
        "'Vendor.Log.Get(long)' matches no member of 'Vendor.Log'. Did you mean 'Vendor.Log.Get<T>(int)'?"
    )]
    [InlineData("Vendor.Lgo.Last", "The type of 'Vendor.Lgo.Last' was not found. Did you mean 'Vendor.Log.Last'?")]
    [InlineData("vendor.log.last", "The type of 'vendor.log.last' was not found. Did you mean 'Vendor.Log.Last'?")]
    [InlineData("P:Vednor.Log.Last", "The type of 'P:Vednor.Log.Last' was not found. Did you mean 'Vendor.Log.Last'?")]
    [InlineData(
        "M:Vendor.Journal.Replay",
        "The type of 'M:Vendor.Journal.Replay' was not found. Did you mean 'Vendor.Storage.V1.Journal.Replay()'?"
    )]
    [InlineData(
        "Vendor.Store<K, V>.Load",
        "The type of 'Vendor.Store<K, V>.Load' was not found. Did you mean 'Vendor.Store<T>.Load(T)'?"
    )]
    [InlineData("Replay()", "The type of 'Replay()' was not found. Write the member like 'Namespace.Type.Member'.")]
    [InlineData(
        "Vendor.FileLog.Last",
        "'Vendor.FileLog' does not declare 'Last'. Name the type that declares it. Did you mean 'Vendor.Log.Last'?"
    )]
    [InlineData(
        "Cursor.Fetch",
        "'Cursor.Fetch' is ambiguous. Write 'Vendor.Log.Cursor.Fetch(int)' or 'Vendor.Other.Cursor.Fetch(int)'."
    )]
    [InlineData(
        "Log.Open(Cursor)",
        "'Log.Open(Cursor)' is ambiguous. Write 'Vendor.Log.Open(Vendor.Log.Cursor)' or 'Vendor.Log.Open(Vendor.Other.Cursor)'."
    )]
    [InlineData(
        "Vendor.Store<int>.Load(int)",
        "An annotation applies to all type arguments, not only to 'int'. Write 'Vendor.Store<T>.Load(T)'."
    )]
    [InlineData(
        "Vendor.Log.Get<Batch>",
        "An annotation applies to all type arguments, not only to 'Batch'. Write 'Vendor.Log.Get<T>(int)'."
    )]
    [InlineData(
        "T:Vendor.Log",
        "'Vendor.Log' is a type. Name one of its members, or add a parameter list for a constructor."
    )]
    [InlineData("M:Vendor.Log.Read(System.Int64,System.Int64", "The member lacks a closing ')'. Add it.")]
    [InlineData("Vendor.Log.Next())", "The member has an extra ')'. Remove it.")]
    [InlineData("M:Vendor.Meter.Count(Vendor.Batch)#0", "Put a ';' between the member and '#0'.")]
    [InlineData("Vendor.Meter.Count #batch", "Put a ';' between the member and '#batch'.")]
    [InlineData(
        "M:Vendor.Meter.Count(Vendor.Batch) ; #1",
        "'Vendor.Meter.Count(Vendor.Batch)' has no parameter '#1'. Write '#batch' ('#0')."
    )]
    [InlineData(
        "Vendor.Log.TryRead ; #copy",
        "'Vendor.Log.TryRead(long, out Vendor.Batch)' has no parameter '#copy'. Write '#first' ('#0') or '#batch' ('#1')."
    )]
    [InlineData(
        "Vendor.Log.Next ; #count",
        "'Vendor.Log.Next()' has no parameters. Remove '#count', or write the parameter list of another overload."
    )]
    [InlineData(
        "N:Vendor",
        "'N:Vendor' is not the name of a member. Write it like 'Namespace.Type.Method(int, string)'."
    )]
    public async Task Mistake_IsAWarningThatSaysWhatToDo(string member, string message) =>
        Assert.Equal(["MT4001: " + message], await VendorProject.Consumer.AnalyzeAsync($"TracksMemory ; {member}"));

    [Theory]
    [InlineData("TracksMemory ; Vendor.Log.Take(int)", "Did you mean 'Vendor.LogExtensions.Take(Vendor.Log, int)'")]
    [InlineData("TracksMemory ; Vendor.Log.Last.Count", "matches no member of 'Vendor.Log'")]
    [InlineData("TracksMemory ; Vendor.Log.Last Vendor.Log.Next", "matches no member of 'Vendor.Log'")]
    [InlineData("TracksMemory ; Vendor.Log.Next(int first end)", "matches no member of 'Vendor.Log'")]
    [InlineData("TracksMemory ; Vendor.Log.TryRead", "To annotate a parameter, end the line with '; #batch'")]
    [InlineData("OwnsMemory ; Vendor.Meter.Count", "To annotate a parameter, end the line with '; #batch'")]
    [InlineData("TracksMemory ; Vendor.Log.Current", "'TracksMemory' does not apply to 'Vendor.Log.Current'")]
    [InlineData("ReportsMemory ; Vendor.Log.Last", "'ReportsMemory' does not apply to 'Vendor.Log.Last'")]
    [InlineData("MemoryBytes ; Vendor.Loader", "'MemoryBytes' does not apply to 'Vendor.Loader'")]
    [InlineData(
        "OwnsMemory ; Vendor.Log.Next(int) ; #0",
        "does not apply to parameter 'count' of 'Vendor.Log.Next(int)'"
    )]
    [InlineData("OwnsMemory ; Vendor.Log.add_Changed ; #0", "an event cannot be annotated")]
    [InlineData(
        "TracksMemory ; Vendor.Log.Next()\nTracksMemory(None) ; M:Vendor.Log.Next",
        "Line 1 already gives 'Vendor.Log.Next()' the attribute 'TracksMemory' with other arguments"
    )]
    public async Task LineThatCannotApply_IsAWarning(string lines, string part)
    {
        var finding = Assert.Single(await VendorProject.Consumer.AnalyzeAsync(lines));
        Assert.StartsWith("MT4001", finding, StringComparison.Ordinal);
        Assert.Contains(part, finding, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("M:Acme.Log.Read(System.Int64,System.Int64)")]
    [InlineData("Newtonsoft.Json.JsonSerializer.Deserialize")]
    [InlineData("M:Vendor.Storage.V2.Journal.Replay")]
    [InlineData("M:Vendor.Blog.Publish")]
    [InlineData("M:Buffer.Take")]
    [InlineData("M:Acme.Native.Call(,System.Int32[0:,0:])")]
    [InlineData("M:Acme.Extensions.<G>$34505F560D9EACF86A87F3ED1F85E448`1.Take")]
    public async Task LibraryThatIsNotReferenced_IsASuggestion(string member) =>
        Assert.Equal(
            [
                $"MT4002: The type of '{member}' was not found, so the line has no effect in this project. If the project uses that library, check the name.",
            ],
            await VendorProject.Consumer.AnalyzeAsync($"TracksMemory ; {member}")
        );

    [Theory]
    [InlineData("/cache/vendor/1.2.0-rc.1/buildTransitive/", "Vendor.Log.Raed", "MT4002")]
    [InlineData(@"C:\src\packages\Vendor.1.2.0\build\", "Vendor.Log.Next ; #0", "MT4002")]
    [InlineData("/nuget/vendor/1.2.0/annotations/", "Vendor.Lgo.Last", "MT4002")]
    [InlineData("/nuget/vendor/1.2.0/build/", "Vendor.Log.Next ; #0 ; #1", "MT4001")]
    [InlineData("/src/build/", "Vendor.Log.Raed", "MT4001")]
    public async Task FileOfAPackage_MayNameAnotherVersion(string folder, string member, string id)
    {
        var file = new TextFile(folder + "/MemTrace.Annotations.txt", $"TracksMemory ; {member}");
        Assert.Equal(id, await VendorProject.Consumer.AnalyzeAsync([file], ("NuGetPackageRoot", "/nuget/")).IdsAsync());
    }

    [Fact]
    public async Task PrivateMemberOfALibrary_IsASuggestion() =>
        Assert.Equal(
            ["MT4002: 'F:Vendor.Log._last' is not accessible, so the line has no effect in this project."],
            await VendorProject.Consumer.AnalyzeAsync("OwnsMemory ; F:Vendor.Log._last")
        );

    [Theory]
    [InlineData(SharedFile, "F:Vendor.Log._last", "MT4002")]
    [InlineData(SharedFile, "F:Vendor.Log.Curent", "MT4001")]
    [InlineData(VendorProject.FilePath, "F:Vendor.Log._last", "MT4001")]
    public async Task SharedFile_MayNameWhatAReferenceAssemblyLeavesOut(string path, string member, string id)
    {
        var compilation = ContractCompilation
            .CreateBare()
            .AddReferences(VendorProject.Compile(referenceAssembly: true));
        Assert.Equal(
            id,
            await compilation.AnalyzeAsync([new TextFile(path, $"OwnsMemory ; {member}")], ProjectDir).IdsAsync()
        );
    }

    [Theory]
    [InlineData(SharedFile, "Vendor.Reader<T>.Read", "MT4002")]
    [InlineData(SharedFile, "Microsoft.Win32.SafeHandles.SafeTimeHandle.IsInvalid", "MT4002")]
    [InlineData(SharedFile, "Vendor.IRaeder<T>.Read", "MT4001")]
    [InlineData(VendorProject.FilePath, "Vendor.Reader<T>.Read", "MT4001")]
    public async Task SharedFile_MayNameASimilarTypeOfAnotherAssembly(string path, string member, string id) =>
        Assert.Equal(
            id,
            await VendorProject
                .Consumer.AnalyzeAsync([new TextFile(path, $"TracksMemory ; {member}")], ProjectDir)
                .IdsAsync()
        );

    [Theory]
    [InlineData(2, "netstandard2.0", "ReadLine(System.Span{System.Char})", "MT4002")]
    [InlineData(2, "netstandard2.0", "RaedLine", "MT4001")]
    [InlineData(2, "", "ReadLine(System.Span{System.Char})", "MT4001")]
    [InlineData(10, "net10.0", "ReadLine(System.Span{System.Char})", "MT4002")]
    [InlineData(11, "netstandard2.0", "ReadLine(System.Span{System.Char})", "MT4001")]
    public async Task OlderTargetOfSeveral_MayLackAMember(
        int version,
        string targetFrameworks,
        string member,
        string id
    )
    {
        var source = $$"""
            [assembly: System.Reflection.AssemblyVersion("{{version}}.0.0.0")]
            namespace System { public class Object { } public class String { } public struct Void { } public class ValueType { } public class Attribute { } }
            namespace System.Reflection { public class AssemblyVersionAttribute : Attribute { public AssemblyVersionAttribute(string version) { } } }
            namespace System.IO { public abstract class Reader { public abstract string ReadLine(); } }
            """;
        var token = TestContext.Current.CancellationToken;
        var library = new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary);
        using var image = new MemoryStream();
        var core = CSharpCompilation.Create(
            "Core",
            [CSharpSyntaxTree.ParseText(source, new(LanguageVersion.CSharp7), cancellationToken: token)],
            options: library
        );
        Assert.Empty(
            core.Emit(image, options: new(runtimeMetadataVersion: "v4.0.30319"), cancellationToken: token).Diagnostics
        );
        var compilation = CSharpCompilation.Create(
            "App",
            references: [MetadataReference.CreateFromImage(image.ToArray())],
            options: library
        );

        var file = new TextFile(VendorProject.FilePath, $"TracksMemory ; M:System.IO.Reader.{member}");
        Assert.Equal(
            id,
            await compilation.AnalyzeAsync([file], ProjectDir, ("TargetFrameworks", targetFrameworks)).IdsAsync()
        );
    }

    [Fact]
    public async Task MemberExcludedByAnIfDirective_IsASuggestion() =>
        Assert.Equal(
            ["MT4002: 'M:Log.Read' is excluded by '#if', so the line has no effect in this build."],
            await ContractCompilation
                .CreateBare("class Log {\n#if NET\nobject Read() => this;\n#endif\n}")
                .AnalyzeAsync("TracksMemory ; M:Log.Read")
        );

    [Fact]
    public async Task LineThatAnotherFileOverrides_IsASuggestion() =>
        Assert.Equal(
            [
                "MT4002: Line 1 of 'MemTrace.Annotations.A.txt' already gives 'Vendor.Log.Last' the attribute 'TracksMemory' with other arguments, so this line has no effect.",
            ],
            await VendorProject.Consumer.AnalyzeAsync([
                new TextFile("/MemTrace.Annotations.B.txt", "TracksMemory ; Vendor.Log.Last"),
                new TextFile(
                    "/MemTrace.Annotations.A.txt",
                    "TracksMemory(None) ; Vendor.Log.Last\nTracksMemory(None) ; Log.Last"
                ),
            ])
        );

    [Fact]
    public async Task LineThatAnAttributeOverrides_IsASuggestion() =>
        Assert.Equal(
            "MT4002",
            await ContractCompilation
                .Create("abstract class Log { [TracksMemory] public abstract object Read(); }")
                .AnalyzeAsync("TracksMemory(None) ; Log.Read")
                .IdsAsync()
        );

    [Fact]
    public async Task NameInACodePage_NamesTheEncoding_AndACommentDoesNot()
    {
        var bytes = Encoding.Latin1.GetBytes("# Größe\nLendsMemory ; Größen.Get");

        var found = await ContractCompilation
            .Create("interface Größen { byte[] Get(); }")
            .AnalyzeAsync([new TextFile(SharedFile, Encoding.UTF8.GetString(bytes))], ProjectDir);

        Assert.Matches("^MT4001: .* Windows-1252 .* Save it as UTF-8.$", Assert.Single(found));
    }

    [Fact]
    public void File_IsReadUpToTheLimit()
    {
        var text = "TracksMemory ; Vendor.Log.Last\n//".PadRight(AnnotationFile.MaxLength, '/');
        Assert.NotNull(Assert.Single(AnnotationFile.Read("", SourceText.From(text)).Lines).Annotation);
        Assert.Equal(
            "The annotation file is ignored because it has 16,000,001 characters, and the limit is 16,000,000. Split it into several files",
            Assert.Single(AnnotationFile.Read("", SourceText.From(text + "/")).Lines).Error
        );
    }

    [Theory]
    [InlineData("List<", ">")]
    [InlineData("(", ")")]
    [InlineData("", "[]")]
    [InlineData("A.", "")]
    [InlineData("ref ", "*")]
    public async Task VeryLongType_IsAWarning(string before, string after)
    {
        var type =
            string.Concat(Enumerable.Repeat(before, 20_000))
            + "Batch"
            + string.Concat(Enumerable.Repeat(after, 20_000));
        Assert.Equal(
            "MT4001",
            await VendorProject.Consumer.AnalyzeAsync($"TracksMemory ; Vendor.Log.Read({type})").IdsAsync()
        );
    }

    [Fact]
    public void DamagedLine_TakesEffectOrHasAProblem()
    {
        string[] members =
        [
            "M:Vendor.Store`1.Shard`1.Load``1(`0,`1,``0[]) ; #0",
            "Batch Vendor.Store<T>.Load(in T key = default)",
            "Vendor.Log.explicit operator byte[](Log)",
            "Vendor.Log.operator >>(Log, int)",
            "P:Vendor.Log.Vendor#IReader{System#Int32}#Item(System.Int32)",
            "Vendor.Log.this[(long, long?)[]]~Batch",
        ];
        var damaged =
            from member in members
            from index in Enumerable.Range(0, member.Length)
            from text in new[]
            {
                member[..index],
                member[index..],
                member.Remove(index, 1),
                member.Insert(index, " "),
                member.Insert(index, "."),
            }
            select AnnotationParser.Parse($"TracksMemory ; {text}", out _);
        var resolver = new AnnotationResolver(VendorProject.Source, TestContext.Current.CancellationToken);
        Assert.All(damaged.OfType<MemoryAnnotation>(), annotation =>
            Assert.True(resolver.Resolve(annotation, out _, out var problem).Length > 0 || problem is not null)
        );
    }
}
