using System.Net;
using System.Runtime.CompilerServices;
using System.Text;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Map;

/// <summary>Markup from an interpolated string. Each string in a hole is escaped, so no caller can forget that.</summary>
[InterpolatedStringHandler]
internal sealed class Html(int literalLength, int formattedCount)
{
    private readonly StringBuilder _markup = new(literalLength + formattedCount);

    public static Html Of(Html markup) => markup;

    /// <summary>Only for the tool's own text, because it is not escaped.</summary>
    public static Html Raw(string markup)
    {
        var html = new Html(markup.Length, 0);
        html.AppendLiteral(markup);
        return html;
    }

    public void AppendLiteral(string markup) => _markup.Append(markup);

    public void AppendFormatted(string? text) => _markup.Append(WebUtility.HtmlEncode(Words.Printable(text ?? "")));

    public void AppendFormatted(int number) => _markup.Append(number);

    public void AppendFormatted(Html? inner) => _markup.Append(inner?._markup);

    public void AppendFormatted(IEnumerable<Html> parts) => _markup.AppendJoin("", parts);

    public override string ToString() => _markup.ToString();
}
