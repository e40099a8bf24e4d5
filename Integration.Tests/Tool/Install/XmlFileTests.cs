using System.Text;
using System.Xml.Linq;
using MemTrace.Tool.Install;
using MemTrace.Tool.Projects;
using MemTrace.Tour.Sdk;

namespace MemTrace.Tool.Tests.Install;

public sealed class XmlFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string FilePath => Path.Combine(_folder.Path, "File.xml");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("<P />", "<P>\n  <s>\n    <n />\n  </s>\n</P>")]
    [InlineData("<P a='>'><s/></P>", "<P a='>'><s>\n    <n />\n  </s></P>")]
    [InlineData("<P><s><s></s></s></P><!-- </s> -->", "<P><s><s></s>\n    <n />\n  </s></P><!-- </s> -->")]
    [InlineData(
        "<P>\r\n\t<a></a>\r\n\t<s  >\r\n\t\t<clear/>\r\n\t</s >\r\n</P>\r\n",
        "<P>\r\n\t<a></a>\r\n\t<s  >\r\n\t\t<clear/>\r\n\t\t<n />\r\n\t</s >\r\n</P>\r\n"
    )]
    public void Append_KeepsTheOtherText(string before, string after)
    {
        var file = XmlFile.Open(FilePath, before);

        file.Append("s", new("n"));

        Assert.Equal(after, Encoding.UTF8.GetString(file.Change.Content));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void Append_KeepsTheEncoding(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        File.WriteAllText(FilePath, "<P><!-- Größe -->\n</P>", encoding);
        var file = XmlFile.Open(FilePath);

        file.Append(new("n"));

        Assert.Equal(
            [.. encoding.GetPreamble(), .. encoding.GetBytes("<P><!-- Größe -->\n  <n />\n</P>")],
            file.Change.Content
        );
    }

    [Fact]
    public void Append_ToAnyFile_AddsOnlyItsLine()
    {
        string[] nodes =
        [
            "<a/>",
            "<a b='&quot;/>'\n     c=\"1 > 0\" />",
            "<a><s></s></a >",
            "<!-- </s> /> \u2028 😀 -->",
            "<![CDATA[</s>]]>",
            "<?note </s>?>",
            "&#32;&apos;",
            "\n",
            "\n  ",
        ];
        for (var seed = 0; seed < 300; seed++)
        {
            var random = new Random(seed);
            var newLine = seed % 2 == 0 ? "\n" : "\r\n";
            var start = $"<P>\n  <a />{Nodes()}<s>{Nodes()}\n".Replace("\n", newLine);
            var end = $"  </s>{Nodes()}</P>{(seed % 3 == 0 ? "<!-- </P> -->" : "")}".Replace("\n", newLine);
            var file = XmlFile.Open(FilePath, start + end);

            file.Append("s", new("n"));

            Assert.Equal($"{start}    <n />{newLine}{end}", Encoding.UTF8.GetString(file.Change.Content));

            string Nodes() => string.Concat(random.GetItems(nodes, random.Next(4)));
        }
    }

    [Fact]
    public void Append_IndentsEachLevelAsTheFileDoes()
    {
        var file = XmlFile.Open(FilePath, "<P>\n\t<a />\n</P>");

        file.Append("s", new("n", new XElement("m")));

        Assert.Equal(
            "<P>\n\t<a />\n\t<s>\n\t\t<n>\n\t\t\t<m />\n\t\t</n>\n\t</s>\n</P>",
            Encoding.UTF8.GetString(file.Change.Content)
        );
    }

    [Fact]
    public void FileInACodePage_IsRefused()
    {
        File.WriteAllText(FilePath, "<P><!-- Größe --></P>", Encoding.Latin1);

        Assert.Contains("Save it as UTF-8", Assert.Throws<BadInputException>(() => XmlFile.Open(FilePath)).Message);
    }

    [Fact]
    public void BrokenFile_IsNamed() =>
        Assert.Contains(
            FilePath,
            Assert.Throws<BadInputException>(() => XmlFile.Open(FilePath, "<P>").Append(new("n"))).Message
        );
}
