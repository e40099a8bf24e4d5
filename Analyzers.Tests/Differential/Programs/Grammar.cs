using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Differential.Programs;

/// <summary>Makes programs by the rules of a file in <c>Grammars</c>, and spoils every second one in one place. The same seed makes the same program. Thread-safe.</summary>
/// <remarks>
/// A rule is a line <c>name:</c> or <c>name(x; y):</c> and its alternatives, indented, one a line. In these <c>@name(a; b)</c> stands for an alternative of that rule, <c>$x</c> for an argument, and
/// any other <c>$name</c> for a name that is new each time. What follows <c> ;; </c> becomes members of the class, where <c>@members</c> stands. It begins at <c>program</c>; deep down a rule takes its
/// first alternative, which must end. The comment <c>/* judged as one */</c> says that of the program that it is in (<see cref="ProofProgram.IsJudgedAsOne"/>).
/// </remarks>
internal sealed partial class Grammar
{
    private const int MaxDepth = 12;
    private const string Members = "@members";
    private const string AsOne = "/* judged as one */";

    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "Differential", "Grammars");

    private readonly string _name;
    private readonly Dictionary<string, (string[] Parameters, List<string> Alternatives)> _rules = [];

    /// <exception cref="FormatException">A line is no rule and no alternative of one.</exception>
    public Grammar(string name, IEnumerable<string> lines)
    {
        _name = name;
        List<string>? alternatives = null;
        foreach (var line in lines.Where(line => line.Length > 0 && !line.StartsWith("//", StringComparison.Ordinal)))
        {
            if (Head().Match(line) is { Success: true } head)
                _rules.Add(head.Groups[1].Value, (head.Groups[2].Value.Split("; ", StringSplitOptions.RemoveEmptyEntries), alternatives = []));
            else if (line[0] == ' ' && alternatives is not null)
                alternatives.Add(line.Trim());
            else
                throw new FormatException($"{name}: expected 'name:', 'name(x; y):' or an indented alternative, but found '{line}'.");
        }
    }

    /// <summary>The names of all files.</summary>
    public static IEnumerable<string> Names => Directory.EnumerateFiles(Folder, "*.grammar").Select(path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal);

    public static Grammar Named(string name) => new(name, File.ReadLines(Path.Combine(Folder, name + ".grammar")));

    /// <exception cref="FormatException">A rule is used that there is not, or with another number of arguments.</exception>
    public ProofProgram Generate(int seed)
    {
        var random = new Random(seed);
        var text = Expand(random);
        var root = CSharpSyntaxTree.ParseText(text, TestCompilation.ParseOptions).GetRoot();
        var spoilt = random.Next(4) switch
        {
            0 => Spoiler.Spoil(root, random),
            1 when root.DescendantNodes().Where(node => !IsSum(node)).SelectMany(node => Slips.Of(node).Select(other => (node, other))).ToArray() is { Length: > 0 } slips && slips[random.Next(slips.Length)] is var (node, other) => root.ReplaceNode(node, other),
            _ => root,
        };
        if (!FixedParts(spoilt).SequenceEqual(FixedParts(root)))
            spoilt = root;
        return new ProofProgram($"{_name} seed {seed}", spoilt.NormalizeWhitespace(eol: "\n").ToFullString(), text.Contains(AsOne, StringComparison.Ordinal), IsSpoilt: spoilt != root);
    }

    /// <summary>A text as the rules make it.</summary>
    public string Expand(Random random)
    {
        var members = new List<string>();
        var names = 0;
        return Expanded("@program", 0).Replace(Members, string.Join(' ', members), StringComparison.Ordinal);

        string Expanded(string text, int depth) => Use().Replace(text, use => use.Value == Members ? Members
            : Alternative(use.Groups[1].Value, [.. use.Groups[2].Captures.Select(argument => Expanded(argument.Value.Trim(), depth))], depth));

        string Alternative(string name, string[] arguments, int depth)
        {
            if (!_rules.TryGetValue(name, out var rule) || rule.Parameters.Length != arguments.Length)
                throw new FormatException($"{_name}: expected a rule '{name}' with {arguments.Length} parameters.");
            var meanings = rule.Parameters.Zip(arguments).ToDictionary();
            var chosen = rule.Alternatives[depth < MaxDepth ? random.Next(rule.Alternatives.Count) : 0];
            var parts = Array.ConvertAll(chosen.Split(" ;; ", 2), part => Expanded(Placeholder().Replace(part, one => Meaning(one.Groups[1].Value)), depth + 1));
            members.AddRange(parts.Skip(1));
            return parts[0];

            string Meaning(string placeholder) => meanings.TryGetValue(placeholder, out var meaning) ? meaning : meanings[placeholder] = placeholder + names++;
        }
    }

    /// <summary>A run tells whose bytes are in a sum, but not in a difference.</summary>
    private static bool IsSum(SyntaxNode node) => node is BinaryExpressionSyntax { OperatorToken.Text: "+" or "-", Right: not LiteralExpressionSyntax };

    /// <summary>What is not spoilt: contracts, and <c>if (bytes > 0L)</c>, since no run has a copy whose number of bytes is zero.</summary>
    private static IEnumerable<string> FixedParts(SyntaxNode root) => root.DescendantNodes()
        .Where(node => node is AttributeSyntax || (node is ExpressionSyntax { Parent: IfStatementSyntax } && node.ToString().Contains("0L", StringComparison.Ordinal)))
        .Select(node => node.ToString());

    [GeneratedRegex(@"^(\w+)(?:\((.*)\))?:$")]
    private static partial Regex Head();

    [GeneratedRegex(@"\$([a-zA-Z]+)")]
    private static partial Regex Placeholder();

    // Arguments end at a semicolon that stands in no brackets of their own.
    [GeneratedRegex(@"@(\w+)(?:\((?:((?>[^(){};]|(?<open>[({])|(?<-open>[)}])|(?(open);|(?!)))+)(?(open)(?!));?)+\))?")]
    private static partial Regex Use();
}
