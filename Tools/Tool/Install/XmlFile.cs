using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using System.Xml;
using System.Xml.Linq;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Install;

/// <summary>Adds elements to an XML file, and keeps its other bytes: comments, layout, line endings and encoding.</summary>
/// <remarks>An XML writer would normalize the user's text, so the parser only finds the positions.</remarks>
internal sealed partial class XmlFile
{
    private readonly string _path;
    private readonly Encoding _encoding;
    private readonly byte[] _byteOrderMark;
    private string _text;

    private XmlFile(string path, byte[] content)
    {
        _path = path;
        _encoding = EncodingOf(content);
        _byteOrderMark = content.AsSpan().StartsWith(_encoding.Preamble) ? _encoding.GetPreamble() : [];
        _text = _encoding.GetString(content.AsSpan(_byteOrderMark.Length));
    }

    /// <exception cref="BadInputException">The file is not XML.</exception>
    public XElement Root
    {
        get
        {
            try
            {
                return XElement.Parse(_text, System.Xml.Linq.LoadOptions.SetLineInfo);
            }
            catch (XmlException failure)
            {
                throw new BadInputException($"Cannot read '{_path}'. {failure.Message}");
            }
        }
    }

    public FileChange Change => new(_path, [.. _byteOrderMark, .. _encoding.GetBytes(_text)], _encoding);

    private string NewLine => _text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";

    private string Indentation => FirstIndentation().Match(_text) is { Success: true } first ? first.Value : "  ";

    /// <param name="path">The file.</param>
    /// <param name="initialText">Its text if it does not exist.</param>
    public static XmlFile Open(string path, string initialText = "") =>
        new(path, File.Exists(path) ? InputFile.ReadBytes(path) : Encoding.UTF8.GetBytes(initialText));

    /// <summary>The elements with that name at any depth. Old project files have a namespace.</summary>
    public IEnumerable<XElement> Elements(string name) =>
        Root.Descendants().Where(element => element.Name.LocalName == name);

    /// <summary>Adds the last child of the root.</summary>
    public void Append(XElement child) => AppendTo(Root, child);

    /// <summary>Adds the last child of a child of the root, which is created if it is missing.</summary>
    public void Append(string section, XElement child)
    {
        if (Root.Elements(section).FirstOrDefault() is { } existing)
            AppendTo(existing, child);
        else
            Append(new(section, child));
    }

    /// <summary>Replaces the content of an element that has an end tag.</summary>
    public void SetValue(XElement element, string value) =>
        _text = _text[..EndOfStartTag(element)] + new XText(value) + _text[StartOfEndTag(element)..];

    /// <summary>Latin-1 has one character for each byte, so it keeps the bytes of any code page.</summary>
    private static Encoding EncodingOf(byte[] content) =>
        content.AsSpan().StartsWith(Encoding.Unicode.Preamble) ? Encoding.Unicode
        : content.AsSpan().StartsWith(Encoding.BigEndianUnicode.Preamble) ? Encoding.BigEndianUnicode
        : Utf8.IsValid(content) ? Encoding.UTF8
        : Encoding.Latin1;

    private void AppendTo(XElement parent, XElement child)
    {
        var outer = string.Concat(parent.Ancestors().Select(_ => Indentation));
        var lines = string.Concat(LinesOf(child).Select(line => outer + Indentation + line + NewLine));
        if (parent.IsEmpty)
        {
            var end = EndOfStartTag(parent);
            var opening = _text[..(end - "/>".Length)].TrimEnd();
            _text = $"{opening}>{NewLine}{lines}{outer}</{parent.Name.LocalName}>{_text[end..]}";
            return;
        }

        var endTag = StartOfEndTag(parent);
        var before = _text[..endTag].TrimEnd(' ', '\t');
        var isOnOwnLine = before.EndsWith('\n');
        _text = isOnOwnLine ? _text.Insert(before.Length, lines) : _text.Insert(endTag, NewLine + lines + outer);
    }

    private string[] LinesOf(XElement element)
    {
        var text = new StringBuilder();
        var settings = new XmlWriterSettings
        {
            OmitXmlDeclaration = true,
            Indent = true,
            IndentChars = Indentation,
            NewLineChars = "\n",
        };
        using (var writer = XmlWriter.Create(text, settings))
            element.WriteTo(writer);
        return text.ToString().Split('\n');
    }

    private int EndOfStartTag(XElement element)
    {
        var rest = RestOfTag().Match(_text, OffsetOf(element));
        return rest.Index + rest.Length;
    }

    /// <summary>An <see cref="XElement"/> knows only where it starts.</summary>
    private int StartOfEndTag(XElement element)
    {
        using var reader = XmlReader.Create(new StringReader(_text), new() { DtdProcessing = DtdProcessing.Ignore });
        var (position, start, depth) = ((IXmlLineInfo)reader, OffsetOf(element), element.Ancestors().Count());
        do reader.Read();
        while (reader.NodeType != XmlNodeType.EndElement || reader.Depth != depth || OffsetOf(position) < start);
        return OffsetOf(position) - "</".Length;
    }

    /// <summary>The position of a tag is that of its name.</summary>
    private int OffsetOf(IXmlLineInfo position) =>
        LineStart().Matches(_text)[position.LineNumber - 1].Index + position.LinePosition - 1;

    [GeneratedRegex(@"\A|(?<=\n|\r(?!\n))")]
    private static partial Regex LineStart();

    [GeneratedRegex(@"(?<=\n)[ \t]+(?=<)")]
    private static partial Regex FirstIndentation();

    /// <summary>The value of an attribute may have a <c>&gt;</c>.</summary>
    [GeneratedRegex("""\G([^"'>]|"[^"]*"|'[^']*')*>""")]
    private static partial Regex RestOfTag();
}
