using System.Buffers;
using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Common;

/// <summary>Finds the tokens of a file by their text. Every search by name starts here. Thread-safe.</summary>
/// <remarks>
/// One pass over the characters is much cheaper than one over the nodes, so only the hits are looked up in the tree. The index has no
/// symbols, and compilations share it for the files that an edit has not changed.
/// </remarks>
internal sealed class FileWords
{
    /// <summary>The only punctuation that counts as a word, because it calls an indexer.</summary>
    public const string Bracket = "[";

    private static readonly ConditionalWeakTable<SyntaxTree, FileWords> s_files = new();

    private readonly SyntaxTree _tree;

    /// <summary>The places of all words. Those with one hash form a chain, which ends at index zero.</summary>
    private readonly List<(int Position, int Previous)> _places = [default];
    private readonly Dictionary<int, int> _lastPlaceOfHash = [];
    private readonly ConcurrentDictionary<string, SyntaxToken[]> _found = new(concurrencyLevel: 1, capacity: 1);

    private FileWords(SyntaxTree tree)
    {
        _tree = tree;
        var text = tree.GetText();
        var buffer = ArrayPool<char>.Shared.Rent(text.Length);
        text.CopyTo(0, buffer, 0, text.Length);
        Read(buffer.AsSpan(0, text.Length));
        ArrayPool<char>.Shared.Return(buffer);
        _places.TrimExcess();
    }

    public static FileWords Of(SyntaxTree tree) => s_files.GetValue(tree, static file => new(file));

    /// <summary>The identifiers or keywords with this text, in order. Comments, strings and disabled code have none.</summary>
    public SyntaxToken[] this[string word] =>
        !_lastPlaceOfHash.TryGetValue(HashOf(word.AsSpan()), out var last) ? []
        : _found.TryGetValue(word, out var known) ? known
        : _found[word] = [.. TokensOf(word, last).Distinct().Reverse()];

    private static int HashOf(ReadOnlySpan<char> word)
    {
        var hash = 0;
        foreach (var letter in word)
            hash = hash * 31 + letter;
        return hash;
    }

    private IEnumerable<SyntaxToken> TokensOf(string word, int last)
    {
        for (var place = last; place != 0; place = _places[place].Previous)
        {
            var token = _tree.GetRoot().FindToken(_places[place].Position);
            var isWord = token.IsKind(SyntaxKind.IdentifierToken) || SyntaxFacts.GetText(token.Kind()) == word;
            if (isWord && token.ValueText == word)
                yield return token;
        }
    }

    private void Read(ReadOnlySpan<char> text)
    {
        for (var position = 0; position < text.Length; position++)
        {
            var start = position;
            while (position < text.Length && SyntaxFacts.IsIdentifierPartCharacter(text[position]))
                position++;
            if (position > start && !char.IsDigit(text[start]))
                Add(text[start..position], start);

            if (text[position..] is ['[', ..])
                Add(Bracket.AsSpan(), position);
            else if (text[position..] is ['\\', 'u' or 'U', ..])
                AddEscaped(_tree.GetRoot().FindToken(position));
        }
    }

    /// <summary>An identifier may be spelled with Unicode escapes, which the parser has decoded.</summary>
    private void AddEscaped(SyntaxToken token)
    {
        if (token.IsKind(SyntaxKind.IdentifierToken))
            Add(token.ValueText.AsSpan(), token.SpanStart);
    }

    private void Add(ReadOnlySpan<char> word, int position)
    {
        var hash = HashOf(word);
        _lastPlaceOfHash.TryGetValue(hash, out var previous);
        _lastPlaceOfHash[hash] = _places.Count;
        _places.Add((position, previous));
    }
}
