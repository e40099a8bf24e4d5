using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>Splits the member of an annotation line into names and types. The C# parser reads the types.</summary>
internal static class MemberPatternParser
{
    public const string Constructor = "#ctor";
    public const string Indexer = "this";

    private const string Example = "Write it like 'Namespace.Type.Method(int, string)'";

    // The C# parser recurses once for each level of brackets.
    private const int MaxDepth = 64;

    private static readonly Regex Prefix = new(@"^[MPFTmpft] ?:(?!:) ?");
    private static readonly Regex TrailingTarget = new(@"(?<=[)\] ])#\w+$|#([0-9]+|return)$");
    private static readonly Regex Operator = new(
        @"\.(?:(?<conversion>implicit|explicit) )?operator\b ?(?<checked>checked\b)?(?<symbol>[^.(][^(]*)"
    );
    private static readonly Regex LooseSpace = new(@" (?=[.+<{(\[?*])|(?<=[.+]) ");
    private static readonly Regex Name = new(
        @"^@?(?<name>[\w#][^][()<>{}`"",:=\\]*)(?:``?(?<arity>[0-9]{1,4})|[<{](?<parameters>.*)[>}])?$"
    );
    private static readonly Regex Modifiers = new(
        @"^(?:(?:\[[^]]*\]|(?<word>this|params|scoped|readonly|ref|out|in) ) ?)*"
    );

    /// <summary>Reads a member whose white space is single spaces. Returns null if it sets the error.</summary>
    public static MemberPattern? Parse(string member, out string? error)
    {
        var text = Prefix.Replace(member, "").Replace("global::", "").Replace("..ctor", "." + Constructor);
        string? operatorName = null;
        string? returnType = null;
        if (Operator.Match(text) is { Success: true } match)
        {
            // The symbol of an operator may be a bracket or a '~', so it is taken out first.
            var symbol = match.Groups["symbol"].Value.Trim();
            var isConversion = match.Groups["conversion"].Success;
            returnType = isConversion ? symbol : null;
            operatorName =
                $"{match.Groups["conversion"]}operator{match.Groups["checked"]}{(isConversion ? "" : symbol)}";
            text = $"{text.Substring(0, match.Index)}.operator{text.Substring(match.Index + match.Length)}";
        }

        error = CheckBrackets(text);
        if (error is null && TrailingTarget.Match(text) is { Success: true } target)
            error = $"Put a ';' between the member and '{target}'";
        if (error is not null)
            return null;

        if (Split(text, "~") is [var signature, var suffix])
            (text, returnType) = (signature, suffix);

        List<ParameterPattern>? parameters = null;
        var isIndexer = text is [.., ']'];
        if (text is [.., ')' or ']'])
        {
            var open = StartOfLastGroup(text);
            var list = text.Substring(open + 1, text.Length - open - 2).Trim();
            parameters = list.Length == 0 ? [] : Split(list, ",").ConvertAll(ParseParameter);
            text = text.Substring(0, open).TrimEnd();
        }

        // What comes before the name is the start of a declaration: modifiers, and then the return type.
        var words = Split(LooseSpace.Replace(text, ""), " ");
        var leading = words.Take(words.Count - 1).SkipWhile(IsModifier).ToList();
        var path = Split(words[words.Count - 1], ".+")
            .Where(part => !IsExtensionBlock(part))
            .Select(ParseName)
            .ToList();
        if (leading.Count > 1 || path.Count == 0 || path.Contains(null))
        {
            error = $"{Quote.Text(member)} is not the name of a member. {Example}";
            return null;
        }

        if (operatorName is not null)
            path[path.Count - 1] = new NamePattern(operatorName);
        else if (isIndexer && path[path.Count - 1]!.Name is not (Indexer or "Item"))
            path.Add(new NamePattern(Indexer));
        returnType ??= leading.FirstOrDefault();
        return new MemberPattern(member, [.. path!], parameters, returnType is null ? null : ParseType(returnType));
    }

    /// <summary>Shortens the name of an explicit implementation to <c>Interface.Member</c>.</summary>
    public static string ExplicitName(string name)
    {
        var parts = Split(name, ".#:");
        return parts is [.., var type, var member] ? $"{type.Split('<', '{')[0]}.{member}" : name;
    }

    private static NamePattern? ParseName(string text)
    {
        // The compiler makes up names such as '<Last>k__BackingField'. The ID of a method has braces there.
        if (text is ['<' or '{', ..])
            return new NamePattern(text.Split('`')[0].Replace('{', '<').Replace('}', '>'));

        var last = Split(text, "#").Last();
        if (Name.Match(text.StartsWith("#", StringComparison.Ordinal) ? text : last) is not { Success: true } match)
            return null;

        var name = text.IndexOf('#') > 0 ? ExplicitName(text).Split('`')[0] : match.Groups["name"].Value;
        if (match.Groups["arity"] is { Success: true } arity)
            return new NamePattern(name, int.Parse(arity.Value, CultureInfo.InvariantCulture), []);
        ImmutableArray<string> parameters = match.Groups["parameters"] is { Success: true } list
            ? [.. Split(list.Value, ",")]
            : [];
        return new NamePattern(name, parameters.Length, parameters);
    }

    private static ParameterPattern ParseParameter(string text)
    {
        var modifiers = Modifiers.Match(text);
        var isByReference =
            text is [.., '@']
            || modifiers.Groups["word"].Captures.Cast<Capture>().Any(word => word.Value is "ref" or "out" or "in");
        text = ToCSharp(Split(text.Substring(modifiers.Length).TrimEnd('@'), "=")[0]);
        var type = SyntaxFactory.ParseTypeName(text, consumeFullText: false);
        var name = text.Substring(type.FullSpan.Length).TrimStart('@');
        var isValid = !type.ContainsDiagnostics && (name.Length == 0 || SyntaxFacts.IsValidIdentifier(name));
        return new ParameterPattern(isValid ? type : null, isByReference);
    }

    private static TypeSyntax ParseType(string text) => SyntaxFactory.ParseTypeName(ToCSharp(text));

    /// <summary>Rewrites the notation of documentation IDs. <c>`0</c> becomes an identifier: see <see cref="SignatureMatcher"/>.</summary>
    private static string ToCSharp(string type) =>
        Regex
            .Replace(type, @"(?<=\w)`[0-9]+|(?<=[\[,])(0:|\*)", "")
            .Replace('`', SignatureMatcher.Backtick)
            .Replace('{', '<')
            .Replace('}', '>')
            .Replace('+', '.');

    private static bool IsModifier(string word) =>
        word is "async" or "partial" or "required"
        || (
            SyntaxFacts.GetKeywordKind(word) is not SyntaxKind.None and var kind && !SyntaxFacts.IsPredefinedType(kind)
        );

    /// <summary>The documentation ID of a member of an extension block has a part that the compiler made up.</summary>
    private static bool IsExtensionBlock(string part) =>
        part.StartsWith("<G>$", StringComparison.Ordinal) || part.StartsWith("<>E__", StringComparison.Ordinal);

    private static string? CheckBrackets(string text)
    {
        var expected = new Stack<char>();
        foreach (var character in text)
        {
            if ("([<{".IndexOf(character) is >= 0 and var kind)
                expected.Push(")]>}"[kind]);
            else if (DepthChange(character) < 0 && (expected.Count == 0 || expected.Peek() != character))
                return expected.Count == 0 ? $"The member has an extra '{character}'. Remove it" : Missing();
            else if (DepthChange(character) < 0)
                expected.Pop();
            if (expected.Count > MaxDepth)
                return $"The member has more than {MaxDepth} levels of brackets. {Example}";
        }

        return expected.Count == 0 ? null : Missing();

        string Missing() => $"The member lacks a closing '{expected.Peek()}'. Add it";
    }

    private static int StartOfLastGroup(string text)
    {
        var index = text.Length - 1;
        for (var depth = -1; depth != 0; )
            depth += DepthChange(text[--index]);
        return index;
    }

    /// <summary>Splits at the separators that are outside all brackets, and trims the parts.</summary>
    private static List<string> Split(string text, string separators)
    {
        var parts = new List<string>();
        var (start, depth) = (0, 0);
        for (var index = 0; index < text.Length; index++)
        {
            depth += DepthChange(text[index]);
            if (depth == 0 && separators.IndexOf(text[index]) >= 0)
            {
                parts.Add(text.Substring(start, index - start).Trim());
                start = index + 1;
            }
        }

        parts.Add(text.Substring(start).Trim());
        return parts;
    }

    private static int DepthChange(char character) =>
        character switch
        {
            '(' or '[' or '<' or '{' => 1,
            ')' or ']' or '>' or '}' => -1,
            _ => 0,
        };
}
