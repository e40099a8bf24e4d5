using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Collections;

public sealed class CollectionTableTests
{
    private static IEnumerable<IMethodSymbol> Members => KnownTypes.All.SelectMany(KnownTypes.MembersOf);

    [Fact]
    public void EachPublicMemberOfAKnownType_HasARow() =>
        Assert.Empty(from member in Members where CollectionMembers.RowOf(member) is null select $"{member}");

    [Fact]
    public void EachTypeAndRow_NamesSomethingInDotNet()
    {
        Assert.Equal(CollectionTable.Shipped.Types.Order(), KnownTypes.All.Select(CollectionMembers.NameOf).Order());
        Assert.Empty(CollectionTable.Shipped.Rows.Except(KnownTypes.RowsOf(Members)).Select(row => row.Member));
    }

    /// <summary>A new overload may do something else, so it must be unknown until it has a row.</summary>
    [Fact]
    public void RowThatInsertsOrRemoves_HasASignature() =>
        Assert.Empty(
            from row in CollectionTable.Shipped.Rows
            where row is { ParameterTypes: null, Operation: { Inserts: true } or { Effect: CollectionEffect.Remove } }
            select row.Member
        );

    [Fact]
    public void Row_IsFoundByTypeNameAndSignature()
    {
        var table = new CollectionTable("for A\nfor B\n  Remove AtKey  Drop(K key)\nfor C\n  Read  Drop");

        Assert.Equal([ArgumentRole.Key], table.Find("A", "Drop", ["K"])!.Operation.Roles);
        Assert.Equal(ElementTarget.AtKey, table.Find("B", "Drop", ["K"])!.Operation.Target);
        Assert.Null(table.Find("B", "Drop", ["V"]));
        Assert.Equal(CollectionEffect.Read, table.Find("C", "Drop", ["K"])!.Operation.Effect);
    }

    [Theory]
    [InlineData("for A\n", "Insret  Add(T element)")]
    [InlineData("for A\n", "Remove AtKye  Remove(T key)")]
    [InlineData("for A\n", "Remove  Remove(T key)")]
    [InlineData("for A\n", "Remove At Key  Remove(T key)")]
    [InlineData("for A\n", "Insert  Add(T elemnt)")]
    [InlineData("for A\n", "Insert  Add(T)")]
    [InlineData("for A\n", "Insert Add(T element)")]
    [InlineData("", "Read  Peek")]
    public void BadRow_IsQuotedInTheError(string header, string row) =>
        Assert.Contains(row, Assert.Throws<FormatException>(() => new CollectionTable(header + row)).Message);

    [Theory]
    [InlineData("public void Add(int id) => _items.Shuffle(Pages.Get(id).ToArray());")]
    [InlineData(
        """
            [CountsMemory] private long _bytes;
            public void Add(byte[] item) { _items.Add(item); _bytes += item.Length; }
            public void Mix(byte[] item) => _items.Shuffle(item);
            """
    )]
    public async Task MemberOfANewerDotNet_IsUndecided(string members)
    {
        var (compilation, _) = TestCompilation.Create(ClassWith(members) + OperationProgram.Library);

        var findings = await AllAnalyzers.RunAsync(compilation.AddReferences(NewerLibrary()), new([]));

        Assert.Equal("MT5001", Assert.Single(findings).Id);
    }

    [Fact]
    public async Task MemberOfANewerDotNet_GetsNoCounter()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            ClassWith(
                "public void Add(int id) => _items.Add(Pages.Get(id).ToArray()); public void Mix() => _items.Shuffle([]);"
            ),
            OperationProgram.Library,
        ]);
        workspace.Reference(NewerLibrary());
        workspace.ForbidWatches();

        Assert.False(await workspace.FormatAsync("MT1010"));
    }

    private static string ClassWith(string members) =>
        $"public sealed class C {{ private readonly List<byte[]> _items = []; {members} }}\n";

    private static PortableExecutableReference NewerLibrary()
    {
        const string Source = """
            namespace System.Collections.Generic;
            public static class CollectionExtensions { public static void Shuffle<T>(this List<T> list, T item) { } }
            """;
        using var image = new MemoryStream();
        CSharpCompilation library = TestCompilation.Create(Source).Compilation.WithAssemblyName("Newer");
        Assert.True(library.Emit(image).Success);
        return MetadataReference.CreateFromImage(image.ToArray());
    }
}
