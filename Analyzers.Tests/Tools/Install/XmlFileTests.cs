using System.Text;
using MemTrace.Tool.Install;
using MemTrace.Tool.Projects;
using MemTrace.Tour.Sdk;

namespace MemTrace.Analyzers.Tests.Tools.Install;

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
    [InlineData("latin1")]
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
    public void BrokenFile_IsNamed() =>
        Assert.Contains(
            FilePath,
            Assert.Throws<BadInputException>(() => XmlFile.Open(FilePath, "<P>").Append(new("n"))).Message
        );
}
