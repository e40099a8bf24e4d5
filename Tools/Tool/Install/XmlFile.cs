using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using MemTrace.Tool.Projects;
using LoadOptions = System.Xml.Linq.LoadOptions;

namespace MemTrace.Tool.Install;

/// <summary>Adds elements to an XML file, and keeps the rest of its text.</summary>
/// <remarks>
/// The parser only finds the positions. Even with white space preserved, an XML writer would change the user's lines: it joins
/// attributes, replaces quotes and entities, and adds a space to <c>/&gt;</c>.
/// </remarks>
internal sealed partial class XmlFile(UserFile file)
{
    private string _text = file.Text;

    public FileChange Change => file.ChangeTo(_text);

    /// <exception cref="BadInputException">The file is not XML.</exception>
    private XElement Root
    {
        get
        {
            try
            {
                return XDocument.Parse(_text, LoadOptions.SetLineInfo | LoadOptions.PreserveWhitespace).Root!;
            }
            catch (XmlException failure)
            {
                throw new BadInputException($"Cannot read '{file.Path}'. {failure.Message}");
            }
        }
    }

    private string Indentation => FirstIndentation().Match(_text) is { Success: true } first ? first.Value : "  ";

    /// <inheritdoc cref="UserFile.Read"/>
    public static XmlFile Open(string path, string initialText = "") => new(UserFile.Read(path, initialText));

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

    /// <summary>Replaces the text of an element that has an end tag.</summary>
    public void SetValue(XElement element, string value)
    {
        var end = EndOf(element);
        _text = _text[..(_text.LastIndexOf('>', end) + 1)] + new XText(value) + _text[end..];
    }

    public void Replace(Regex pattern, string replacement) => _text = pattern.Replace(_text, replacement);

    private void AppendTo(XElement parent, XElement child)
    {
        var (outer, newLine) = (string.Concat(parent.Ancestors().Select(_ => Indentation)), file.NewLine);
        var indented = Level().Replace(child.ToString().ReplaceLineEndings("\n"), Indentation).Split('\n');
        var lines = string.Concat(indented.Select(line => outer + Indentation + line + newLine));

        var end = EndOf(parent);
        var before = _text[..end].TrimEnd(' ', '\t');
        _text =
            parent.IsEmpty ? $"{before}>{newLine}{lines}{outer}</{parent.Name.LocalName}{_text[(end + 1)..]}"
            : before.EndsWith('\n') ? _text.Insert(before.Length, lines)
            : _text.Insert(end, newLine + lines + outer);
    }

    /// <summary>Where its end tag or its <c>/&gt;</c> starts. A node knows only its own start, so this searches back from the next one.</summary>
    private int EndOf(XElement element)
    {
        var next =
            element.NextNode is IXmlLineInfo node
                ? LineStart().Matches(_text)[node.LineNumber - 1].Index + node.LinePosition - 1
            : element.Parent is { } parent ? EndOf(parent)
            : _text.Length;
        return _text.AsSpan(0, next).LastIndexOf(element.IsEmpty ? "/>" : "</");
    }

    [GeneratedRegex(@"\A|(?<=\n|\r(?!\n))")]
    private static partial Regex LineStart();

    [GeneratedRegex(@"(?<=\n)[ \t]+(?=<)")]
    private static partial Regex FirstIndentation();

    /// <summary>One level of the indentation that <see cref="XElement"/> writes.</summary>
    [GeneratedRegex(@"(?<=\n *)  ")]
    private static partial Regex Level();
}
