using System.Text;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Contracts.Lookup;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using Xunit;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>The ways to write a line, and the members that they name.</summary>
public sealed class AnnotationSpellingTests
{
    private const string Read = "M:Vendor.Log.Read(System.Int64,System.Int64)";

    [Theory]
    [InlineData($"TracksMemoryAttribute ; {Read}", "log.Read(1, 2)")]
    [InlineData($"[TracksMemory] ; {Read}", "log.Read(1, 2)")]
    [InlineData($"tracksmemory ; {Read}", "log.Read(1, 2)")]
    [InlineData($"# vendor log\nTracksMemory ; {Read} # the log", "log.Read(1, 2)")]
    [InlineData($"TracksMemory ; {Read}~Vendor.Batch", "log.Read(1, 2)")]
    [InlineData($"TracksMemory ; ~{Read}~Vendor.Batch", "log.Read(1, 2)")]
    [InlineData("TracksMemory ; ~P:Vendor.Log.Last", "log.Last")]
    [InlineData("TracksMemory ; M:Vendor.Log.Read(long,long)", "log.Read(1, 2)")]
    [InlineData("TracksMemory ; M:Vendor.Log.Read(System.Int64, System.Int64)", "log.Read(1, 2)")]
    [InlineData("TracksMemory ; Vendor.Log.Read(System.Int64,System.Int64)", "log.Read(1, 2)")]
    [InlineData("TracksMemory ; M:Log.Read(System.Int64,System.Int64)", "log.Read(1, 2)")]
    [InlineData("TracksMemory ; M:Vendor.Log.Read", "log.Read(1, 2)")]
    [InlineData("TracksMemory ; M:Vendor.Log.Next()", "log.Next()")]
    [InlineData("TracksMemory ; M:Vendor.Log.Last", "log.Last")]
    [InlineData(
        "TracksMemory ; M:Vendor.Log.Many(System.Collections.Generic.List<System.Int32>)",
        "log.Many(new System.Collections.Generic.List<int>())"
    )]
    [InlineData("TracksMemory ; M:Vendor.Log.Get(System.Int32)", "log.Get<Batch>(1)")]
    [InlineData("TracksMemory ; M:Vendor.Store<T>.Load(T)", "new Store<int>(1).Load(1)")]
    [InlineData("TracksMemory ; Vendor.Log.Last.get", "log.Last")]
    [InlineData("TracksMemory ; Vendor.Log[long]", "log[1]")]
    [InlineData("TracksMemory ; new Vendor.Batch()", "new Batch()")]
    [InlineData("TracksMemory ; Vendor.Loader", "load(1)")]
    [InlineData("TracksMemory ; Vendor.LogExtensions.Take", "log.Take(1)")]
    [InlineData("TracksMemory ; Vendor.Log.implicit operator Batch(Log)", "(Batch)log")]
    [InlineData(
        "TracksMemory(All, When = True) ; M:Vendor.Log.TryRead(System.Int64,Vendor.Batch@) ; #1",
        "log.TryRead(1, out var read) ? read : null"
    )]
    [InlineData("TracksMemory ; Vendor.Log.TryRead ; #batch", "log.TryRead(1, out var read) ? read : null")]
    public async Task Line_TakesEffect(string lines, string copy) =>
        Assert.Equal("MT1001", await User($"var batch = {copy};").AnalyzeAsync(lines).IdsAsync());

    [Theory]
    [InlineData("M:Vendor.Meter.Count(Vendor.Batch) ; #batch")]
    [InlineData("Vendor.Meter.Count ; #0")]
    [InlineData("Meter.Count(Batch copy) ; batch")]
    public async Task Parameter_ByNameOrIndex_TakesEffect(string target) =>
        Assert.Empty(
            await User("var batch = log.Read(1, 2); new Meter().Count(batch);")
                .AnalyzeAsync($"TracksMemory ; {Read}\nReportsMemory ; {target}")
        );

    [Theory]
    [InlineData("Vendor.Log.Read", "Log.Read(long, long)", "Log.Read(string)")]
    [InlineData("Vendor.Log.Next", "Log.Next()")]
    [InlineData("Vendor.Log.Find", "Log.Find(int)", "Log.Find<T>(int)")]
    [InlineData("Vendor.Log.Find(int)", "Log.Find(int)")]
    [InlineData("Vendor.Log.Find<TItem>(int)", "Log.Find<T>(int)")]
    [InlineData("m: global::Vendor . Log . Read ( Int64 first , long end = 0 )", "Log.Read(long, long)")]
    [InlineData("public virtual Batch Vendor.Log.Read(string? name = \"a\")", "Log.Read(string)")]
    [InlineData("Vendor.Log.Many(List<int>)", "Log.Many(List<int>)")]
    [InlineData("Vendor.Log.Many(Generic.List{int})", "Log.Many(List<int>)")]
    [InlineData("Vendor.Log.Many(List`1)", "Log.Many(List<int>)")]
    [InlineData("Vendor.Log.Many(int [] [,] ids)", "Log.Many(int[][,])")]
    [InlineData("Vendor.Log.Many(string[])", "Log.Many(string[])")]
    [InlineData("Vendor.Log.Many(params string?[]? names)", "Log.Many(string[])")]
    [InlineData("Vendor.Log.Many(Dictionary<string, List<Nullable<int>>>)", "Log.Many(Dictionary<string, List<int?>>)")]
    [InlineData("Vendor.Log.Seek(int)", "Log.Seek(int)")]
    [InlineData("Vendor.Log.Seek(int?)", "Log.Seek(int?)")]
    [InlineData("Vendor.Log.Seek(in int at)", "Log.Seek(int)")]
    [InlineData("Vendor.Log.Seek((long, long))", "Log.Seek((long First, long End))")]
    [InlineData("Vendor.Log.Seek(ValueTuple<long, long>)", "Log.Seek((long First, long End))")]
    [InlineData("Vendor.Log.Seek(object, IntPtr)", "Log.Seek(dynamic, nint)")]
    [InlineData("Vendor.Log.Open(Log.Cursor)", "Log.Open(Cursor)")]
    [InlineData("Vendor.Log.@checked(int @event)", "Log.checked(int)")]
    [InlineData("Vendor.Log+Cursor.Fetch(int)", "Cursor.Fetch(int)")]
    [InlineData("Vendor.Log(Batch)", "Log.Log(Batch)")]
    [InlineData("Vendor.Log..ctor(Batch)", "Log.Log(Batch)")]
    [InlineData("Vendor.Log.#ctor", "Log.Log()")]
    [InlineData("new Vendor.Store<TItem>(TItem)", "Store<T>.Store(T)")]
    [InlineData("Vendor.Store.Load(T)", "Store<T>.Load(T)")]
    [InlineData("Vendor.Store<>.Load", "Store<T>.Load(T)")]
    [InlineData("Vendor.Store`1.Load(`0 key)", "Store<T>.Load(T)")]
    [InlineData("Vendor.Store<A>.Shard<B>.Load<C>(A, B, C[])", "Shard<TKey>.Load<TResult>(T, TKey, TResult[])")]
    [InlineData("Vendor.Store`1.Shard`1.Load``1(`0, `1, ``0[])", "Shard<TKey>.Load<TResult>(T, TKey, TResult[])")]
    [InlineData("Vendor.Log.this", "Log.this[long]")]
    [InlineData("Vendor.Log.Item[long index]", "Log.this[long]")]
    [InlineData("Vendor.Log.IReader<int>.Read(int)", "Log.Read(int)")]
    [InlineData("Vendor.Log.operator+", "Log.operator +(Log, Log)")]
    [InlineData("Vendor.Log.op_Addition(Log, Log)", "Log.operator +(Log, Log)")]
    [InlineData("Vendor.Log.op_Explicit(Log)", "Log.explicit operator byte[](Log)")]
    [InlineData("Vendor.Loader(int)", "Loader")]
    [InlineData("Vendor.LogExtensions.Take(this Log log, int count)", "LogExtensions.Take(Log, int)")]
    [InlineData("ArrayPool<T>.Rent(int)", "ArrayPool<T>.Rent(int)")]
    public void Spelling_NamesTheseMembers(string member, params string[] expected)
    {
        var format = new SymbolDisplayFormat(
            genericsOptions: SymbolDisplayGenericsOptions.IncludeTypeParameters,
            memberOptions: SymbolDisplayMemberOptions.IncludeContainingType
                | SymbolDisplayMemberOptions.IncludeParameters,
            parameterOptions: SymbolDisplayParameterOptions.IncludeType,
            miscellaneousOptions: SymbolDisplayMiscellaneousOptions.UseSpecialTypes
        );
        foreach (var compilation in new[] { VendorProject.Source, VendorProject.Consumer })
        {
            var annotations = Resolve(compilation, $"TracksMemory ; {member}");
            Assert.Empty(
                annotations
                    .Problems.Get(TestContext.Current.CancellationToken)
                    .SelectMany(file => file)
                    .Select(one => one.Problem.Message)
            );
            Assert.Equal(expected, annotations.Targets.Select(target => target.Member.ToDisplayString(format)));
        }
    }

    /// <summary>Messages suggest the compiler's name of a member, so that name must work too.</summary>
    [Theory]
    [InlineData("Vendor.Log")]
    [InlineData("Vendor.Store`1")]
    [InlineData("Vendor.Store`1+Shard`1")]
    [InlineData("System.Collections.Generic.Dictionary`2")]
    [InlineData("System.String")]
    [InlineData("System.Int128")]
    [InlineData("System.Linq.Enumerable")]
    [InlineData("System.MemoryExtensions")]
    [InlineData("System.Span`1")]
    [InlineData("System.Text.StringBuilder")]
    [InlineData("System.Threading.Tasks.Task")]
    public void EveryMember_IsFoundByItsIdAndByItsCompilerName(string type)
    {
        var finder = new MemberFinder(VendorProject.Source, TestContext.Current.CancellationToken);
        var members = VendorProject
            .Source.Type(type)
            .GetMembers()
            .Where(member => member is not (ITypeSymbol or IEventSymbol) && !member.IsImplicitlyDeclared);
        Assert.All(members, member =>
        {
            AssertFinds(member.GetDocumentationCommentId()!);
            if (
                member is not IMethodSymbol { AssociatedSymbol: not null }
                    && !member.Name.Contains('.', StringComparison.Ordinal)
                || member is IMethodSymbol { MethodKind: MethodKind.Constructor }
            )
                AssertFinds(member.ToDisplayString(SymbolDisplayFormat.CSharpErrorMessageFormat));

            void AssertFinds(string text)
            {
                var pattern = MemberPatternParser.Parse(text, out var error);
                Assert.Null(error);
                Assert.Equal(member, Assert.Single(finder.Find(pattern!)).Member, SymbolEqualityComparer.Default);
            }
        });
    }

    [Theory]
    [InlineData("M:Extensions.Take(Vendor.Log)")]
    [InlineData("Extensions.Take")]
    [InlineData("Extensions.Latest")]
    public async Task MemberOfExtensionBlock_IsNamedThroughItsClass(string member)
    {
        var block = Parse(
            "using Vendor; static class Extensions { extension(Log log) { public Batch Take() => new(); public Batch Latest => new(); } }"
        );
        var user = User("var batch = log.Take(); batch = batch.Count > 0 ? log.Latest : null;").AddSyntaxTrees(block);
        Assert.Equal("MT1001", await user.AnalyzeAsync($"TracksMemory ; {member}").IdsAsync());
    }

    [Fact]
    public void BackingField_IsFoundByItsId()
    {
        const string Id = "F:Owner.<Batch>k__BackingField";
        var compilation = ContractCompilation.CreateBare("class Owner { object? Batch { get; set; } }");
        Assert.Equal(Id, Assert.Single(Resolve(compilation, $"OwnsMemory ; {Id}").Targets).Annotation.Member);
    }

    [Fact]
    public void LibraryBehindAnExternAlias_IsFound()
    {
        var compilation = ContractCompilation.CreateBare().AddReferences(VendorProject.Compile().WithAliases(["Old"]));
        Assert.Equal(Read, Assert.Single(Resolve(compilation, $"TracksMemory ; {Read}").Targets).Annotation.Member);
    }

    [Fact]
    public void LineForOneOverload_WinsOverAnEarlierLineForAll()
    {
        var contracts = VendorProject.Source.Contracts(
            "TracksMemory ; Vendor.Log.Read",
            $"TracksMemory(None) ; {Read}"
        );
        var portions = VendorProject
            .Source.Type("Vendor.Log")
            .GetMembers("Read")
            .Select(read => contracts.For(read).Tracks?.Portion.ToString());
        Assert.Equal(["None", "All", null], portions);
    }

    [Fact]
    public void IndexParameterOfSetter_TakesEffect()
    {
        var contracts = VendorProject.Source.Contracts("ReportsMemory ; Vendor.Log.set_Item ; #index");
        Assert.NotNull(contracts.For(VendorProject.Source.Member("Vendor.Log", "set_Item")).Parameter(0).Reports);
    }

    [Theory]
    [InlineData("utf-8", true, "\r\n")]
    [InlineData("utf-8", false, "\r")]
    [InlineData("utf-16", true, "\r\n")]
    [InlineData("utf-16", false, "\r\n")]
    [InlineData("utf-16BE", true, "\n")]
    public void File_InAnyEncoding_IsRead(string name, bool byteOrderMark, string newLine)
    {
        var encoding = Encoding.GetEncoding(name);
        byte[] bytes =
        [
            .. byteOrderMark ? encoding.Preamble : [],
            .. encoding.GetBytes($"# Log{newLine}TracksMemory ; {Read}{newLine}"),
        ];
        var file = AnnotationFile.Read(VendorProject.FilePath, SourceText.From(bytes, bytes.Length));
        Assert.Equal(Read, Assert.Single(file.Lines).Annotation?.Member);
    }

    private static ProjectAnnotations Resolve(Compilation compilation, string lines) =>
        ProjectAnnotations.Resolve(
            compilation,
            [new TextFile(VendorProject.FilePath, lines)],
            TestContext.Current.CancellationToken
        );

    private static CSharpCompilation User(string statements) =>
        VendorProject.Consumer.AddSyntaxTrees(
            Parse(
                $$"""using Vendor; class User { int Run(Log log, Loader load) { {{statements}} return batch?.Count ?? 0; } }"""
            )
        );

    private static SyntaxTree Parse(string source) =>
        CSharpSyntaxTree.ParseText(source, new CSharpParseOptions(LanguageVersion.Preview));
}
