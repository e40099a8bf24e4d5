using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using MemTrace.Analyzers.Contracts.Lookup;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// Reads one line of an annotation file: <c>attribute(portion, When = true) ; member [; #parameter or #return]</c>.
/// The member stays text here; <see cref="AnnotationResolver"/> gives it a meaning.
/// </summary>
internal static class AnnotationParser
{
    private const string LineForm = "Write it as 'attribute ; member' or 'attribute ; member ; #parameter'";
    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    // Neither '; # 0' nor a '#0' on its own line is a comment: that would silently move the attribute to the receiver.
    private static readonly Regex Comment = new(@"//|^#(?!([0-9]+|return)$)|(?!(?<=; ?)#( \w+)?( ?//| #|$))#( |$)");
    private static readonly Regex GrowingOnly = new("^ ?GrowingOnly ?[=:] ?(true|false) ?$", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    /// <summary>Reads a line. Both results are null for an empty line; else exactly one is set.</summary>
    /// <param name="line">The line's text.</param>
    /// <param name="error">What is wrong, and what to do.</param>
    public static MemoryAnnotation? Parse(string line, out string? error) => Parse(line, out error, out _);

    /// <summary>The same. The content is the line without its comment, and with single spaces for all white space.</summary>
    public static MemoryAnnotation? Parse(string line, out string? error, out string content)
    {
        error = null;
        content = Normalize(line);
        if (Comment.Match(content) is { Success: true } comment)
            content = content.Substring(0, comment.Index);
        if (content.Length == 0)
            return null;

        var parts = content.TrimEnd(' ', ';').Split(';');
        if (parts.Length is < 2 or > 3 || parts[1].Trim().Length == 0)
        {
            error = $"{(parts.Length > 3 ? "The line has more than three parts" : "The line needs an attribute, a ';' and a member")}. {LineForm}";
            return null;
        }

        var attribute = parts[0].Trim();
        if (attribute is ['[', .., ']'])
            attribute = attribute.Substring(1, attribute.Length - 2).Trim();
        var onReturn = attribute.StartsWith("return:", AnyCase);
        var mark = ParseMark(Without("return:", attribute).Trim(), out error);
        if (mark is null)
            return null;

        // The target of a SuppressMessage is a documentation ID with a '~' in front.
        var annotation = new MemoryAnnotation(mark.Value, parts[1].Trim().TrimStart('~'), OnReturn: onReturn);
        if (parts.Length == 3)
            annotation = ParseTarget(annotation, parts[2].Trim(), out error);
        error ??= CheckApplies(annotation);
        return error is null ? annotation : null;
    }

    /// <summary>Trims the line, turns all white space into single spaces, and drops invisible characters such as a byte order mark.</summary>
    private static string Normalize(string line)
    {
        var text = new StringBuilder(line.Length);
        foreach (var character in line)
        {
            if (char.IsWhiteSpace(character))
                text.Append(' ', text.Length > 0 && text[text.Length - 1] != ' ' ? 1 : 0);
            else if (char.GetUnicodeCategory(character) is not (UnicodeCategory.Format or UnicodeCategory.Control))
                text.Append(character);
        }

        return text.ToString().TrimEnd();
    }

    private static MemoryMark? ParseMark(string text, out string? error)
    {
        error = null;
        var arguments = "";
        var open = text.IndexOf('(');
        if (open >= 0)
        {
            if (!text.EndsWith(")", StringComparison.Ordinal))
            {
                error = $"The attribute {Quote.Text(text)} must end with ')'";
                return null;
            }

            arguments = text.Substring(open + 1, text.Length - open - 2);
            text = text.Substring(0, open).Trim();
        }

        var name = WithoutNamespace(text);
        var known = MemoryAttributeNames.Short.FirstOrDefault(one => name.Equals(one, AnyCase) || name.Equals(one + MemoryAttributeNames.Suffix, AnyCase));
        if (known is null || !MemoryAttributeNames.TryGetKind(known, out var kind))
        {
            var nearest = MemoryAttributeNames.Short.Prefer(one => Typos.IsNear(name, one));
            error = $"{Quote.Text(text)} is not a MemTrace attribute. Write {Quote.Alternatives(nearest.Select(Quote.Text))}";
            return null;
        }

        var mark = new MemoryMark(kind);
        if (string.IsNullOrWhiteSpace(arguments))
            return mark;

        if (kind == MemoryAttributeKind.Lends && GrowingOnly.Match(arguments) is { Success: true } growing)
            return mark with { GrowingOnly = bool.Parse(growing.Groups[1].Value) };

        var hasPortion = false;
        foreach (var argument in arguments.Split(','))
        {
            mark = ParseArgument(mark, argument.Trim(), ref hasPortion, out error);
            if (error is not null)
                return null;
        }

        return mark;
    }

    private static MemoryMark ParseArgument(MemoryMark mark, string argument, ref bool hasPortion, out string? error)
    {
        error = null;
        var attribute = MemoryAttributeNames.ShortName(mark.Kind);
        var separator = argument.Replace("::", "..").IndexOfAny(['=', ':']);
        var name = separator < 0 ? "portion" : argument.Substring(0, separator).Trim();
        var value = argument.Substring(separator + 1).Trim();
        if (name.Equals("When", AnyCase) && mark.When is null && bool.TryParse(value, out var when))
        {
            if (mark.Kind is MemoryAttributeKind.Tracks or MemoryAttributeKind.Reports or MemoryAttributeKind.Owns)
                return mark with { When = when };
            error = $"'{attribute}' has no 'When' argument. Remove it";
        }
        else if (mark.Kind == MemoryAttributeKind.Lends && ParsePortion(value) is null)
            error = $"'{attribute}' has at most one argument. Write 'GrowingOnly = true' or 'GrowingOnly = false'";
        else if (hasPortion || !name.Equals("portion", AnyCase))
            error = $"The argument {Quote.Text(argument)} is not valid here. Write at most one portion and one 'When = true' or 'When = false'";
        else if (mark.Kind is MemoryAttributeKind.Releases or MemoryAttributeKind.Shares or MemoryAttributeKind.Changes or MemoryAttributeKind.Lends or MemoryAttributeKind.Counts)
            error = $"'{attribute}' has no portion. Remove {Quote.Text(argument)}";
        else if (ParsePortion(value) is { } portion)
            mark = mark with { Portion = portion };
        else
            error = $"{Quote.Text(value)} is not a portion. Write 'None', 'Dangling', 'NonDangling' or 'All'";
        hasPortion = true;
        return mark;
    }

    private static MemoryPortion? ParsePortion(string text)
    {
        var portion = MemoryPortion.None;
        foreach (var part in text.Split('|'))
        {
            var name = Without("MemoryPortion.", WithoutNamespace(part.Trim()));
            if (!name.All(char.IsLetter) || !Enum.TryParse(name, ignoreCase: true, out MemoryPortion one))
                return null;
            portion |= one;
        }

        return portion;
    }

    private static MemoryAnnotation ParseTarget(MemoryAnnotation annotation, string target, out string? error)
    {
        error = null;
        var name = Without("#", target).Trim();
        if (name.Equals("return", AnyCase))
            return annotation with { OnReturn = true };
        if (annotation.OnReturn)
            error = $"The line has both 'return:' and {Quote.Text(target)}. Remove one";
        else if (int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var index))
            return annotation with { Parameter = index };
        else if (SyntaxFacts.IsValidIdentifier(Without("@", name)))
            return annotation with { ParameterName = Without("@", name) };
        else
            error = $"{Quote.Text(target)} is not a parameter. Write '#name', '#0' for the first parameter, or '#return'";
        return annotation;
    }

    /// <summary>Finds what is wrong whatever the member is.</summary>
    private static string? CheckApplies(MemoryAnnotation annotation)
    {
        var kind = annotation.Mark.Kind;
        var name = MemoryAttributeNames.ShortName(kind);
        if (annotation.OnReturn && kind != MemoryAttributeKind.Tracks)
            return $"'{name}' does not apply to a return value. Remove '#return', or name a parameter";
        if (annotation.Parameter >= 0 || annotation.ParameterName is not null)
            return kind is MemoryAttributeKind.Bytes or MemoryAttributeKind.Changes or MemoryAttributeKind.Counts ? $"'{name}' does not apply to a parameter. Remove the last part of the line" : null;

        // The result itself cannot tell whether it is one: only parameters and receivers depend on the return value.
        return annotation.Mark is { When: not null, Kind: not MemoryAttributeKind.Reports }
            ? $"'{name}' has 'When' only on a parameter. End the line with '; #parameter', or remove 'When'"
            : null;
    }

    private static string WithoutNamespace(string name) => Without(MemoryAttributeNames.Namespace + ".", Without("global::", name));

    private static string Without(string prefix, string text) => text.StartsWith(prefix, AnyCase) ? text.Substring(prefix.Length) : text;
}
