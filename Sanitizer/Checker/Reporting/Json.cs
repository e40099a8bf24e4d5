using System.Globalization;
using System.Text;

namespace MemTrace.Sanitizer.Reporting;

/// <summary>An encoded JSON value. A string can only become one by being escaped.</summary>
internal readonly struct Json
{
    private readonly string _encoded;

    private Json(string encoded) => _encoded = encoded;

    public static Json Null => new("null");

    public static implicit operator Json(long number) => new(number.ToString(CultureInfo.InvariantCulture));

    public static implicit operator Json(bool value) => new(value ? "true" : "false");

    public static implicit operator Json(string? text) => text is null ? Null : new(Quote(text));

    public static Json Object(params (string Name, Json Value)[] members) =>
        Block('{', members.Select(member => $"{Quote(member.Name)}: {member.Value}"), '}');

    public static Json Array<T>(IEnumerable<T> items, Func<T, Json> encode) =>
        Block('[', items.Select(item => encode(item)._encoded), ']');

    public override string ToString() => _encoded;

    private static Json Block(char open, IEnumerable<string> parts, char close)
    {
        string body = string.Join(",\n", parts).Replace("\n", "\n  ");
        return new(body.Length == 0 ? $"{open}{close}" : $"{open}\n  {body}\n{close}");
    }

    private static string Quote(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (char character in text)
        {
            if (character is '"' or '\\')
                quoted.Append('\\').Append(character);
            else if (character < ' ' || char.IsSurrogate(character))
                quoted.Append("\\u").Append(((int)character).ToString("x4", CultureInfo.InvariantCulture));
            else
                quoted.Append(character);
        }

        return quoted.Append('"').ToString();
    }
}
