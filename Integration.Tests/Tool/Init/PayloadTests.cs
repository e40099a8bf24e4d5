using MemTrace.Tool.Discovery;
using MemTrace.Tool.Init;

namespace MemTrace.Tool.Tests.Init;

/// <summary>A line is active only for stored data that a member returns again.</summary>
public sealed class PayloadTests
{
    private const string Values = """
        public record Page(byte[] Marks, byte[] Data);
        public record Label(byte[] Letters);
        public interface IPart;
        public record Attachment(byte[] Bytes) : IPart;
        public record Mail(IPart Body);
        """;

    [Theory]
    [InlineData("byte[]", "byte[]", true)]
    [InlineData("Task<Page>", "byte[] Page.Data", true)]
    [InlineData("(Label, Page)", "byte[] Page.Data", true)]
    [InlineData("Mail", "byte[] Attachment.Bytes", true)]
    [InlineData("IPart[]", "byte[] Attachment.Bytes", false)]
    public void Comment_NamesThePayload(string value, string payload, bool isSure)
    {
        var line = Assert.Single(
            Search($$"""public class Store({{value}}[] cached) { public {{value}} Get(int id) => cached[id]; }""")
        );

        Assert.EndsWith($"Payload: '{payload}'.", line.Reason);
        Assert.Equal(isSure, line.IsSure);
    }

    [Theory]
    [InlineData("Cache<Page>? _a; Cache<int>? _b;", true)]
    [InlineData("Cache<Page>? _a; Cache<int>? _b; Cache<string>? _c;", false)]
    [InlineData("Cache<IPart>? _a; Cache<int>? _b; Cache<string>? _c;", false)]
    public void GenericCache_NeedsDataInHalfOfItsUses(string uses, bool isSure)
    {
        var source = $$"""
            public class Cache<T>(Dictionary<int, T> values) { public T Get(int id) => values[id]; }
            public class Server { {{uses}} }
            """;
        Assert.Equal(isSure, Assert.Single(Search(source)).IsSure);
    }

    [Theory]
    [InlineData("private", false)]
    [InlineData("public", true)]
    public void ObjectWithManyHiddenParts_IsAService(string access, bool isSure)
    {
        var source = $$"""
            public class Client
            {
                private byte[] _buffer = [];
                {{access}} Timer? Heartbeat;
                {{access}} Uri? Address;
                {{access}} Random? Jitter;
                {{access}} Label? Title;
            }
            public class ClientCache(Client[] clients) { public Client Get(int id) => clients[id]; }
            """;
        Assert.Equal(isSure, Assert.Single(Search(source)).IsSure);
    }

    [Theory]
    [InlineData("Page?[]", 0)]
    [InlineData("Dictionary<int, Page?>", 1)]
    public void ClassThatReusesPages_IsAPoolUnlessItLooksThemUp(string slots, int lines)
    {
        var source = $$"""
            public class BufferPool({{slots}} slots, Stack<Page> spare)
            {
                public Page Get(int number) => slots[number] ?? spare.Pop();
                public void Return(Page page) => spare.Push(page);
            }
            """;
        Assert.Equal(lines, Search(source).Count);
    }

    [Fact]
    public void ResultOfAStoredDecoder_IsNotCached() =>
        Assert.Empty(
            Search(
                """
                public interface IDecoder { Page Decode(string file); }
                public class PageCache(IDecoder[] decoders) { public Page Read(string file) => decoders[0].Decode(file); }
                """
            )
        );

    [Fact]
    public void MemberThatOnlyAddsPages_IsNoLookup() =>
        Assert.Empty(
            Search(
                """
                public class Book(Dictionary<int, Page> pages)
                {
                    public Page Append(int size)
                    {
                        var page = new Page([], new byte[size]);
                        pages[pages.ContainsKey(0) ? pages.Count : 0] = page;
                        return page;
                    }
                }
                """
            )
        );

    [Theory]
    [InlineData("IPart", 0)]
    [InlineData("Attachment", 1)]
    public void NewObject_LendsOnlyFromStoredData(string stored, int lines)
    {
        var source = $$"""
            public class Printer(Dictionary<int, {{stored}}> cached)
            {
                public Label Make(int id) => new(((Attachment)cached[id]).Bytes);
            }
            """;
        Assert.Equal(lines, Search(source).Count);
    }

    private static List<Proposal> Search(string source) =>
        [.. new InitPlan([CacheSources.Load(Values + source)]).Proposals];
}
