using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>Records all that a run reads of member bodies, and tells whether an edit changes any of it.</summary>
/// <remarks>
/// The analysis must record each look into a body here. The tables also keep the run from repeating work, so they cost a build
/// little. It refers to no part of the graph. After the run it does not change, and any thread may ask it.
/// </remarks>
/// <param name="edits">Those that a partial run applies. All nodes and files are recorded as they are after them.</param>
internal sealed class HolderFootprint(FileEdits edits)
{
    private readonly HashSet<SyntaxNode> _built = [];

    /// <summary>The members whose users were searched, and whether that was only for writes.</summary>
    private readonly Dictionary<ISymbol, bool> _searches = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, NameIndex> _indexes = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<(SyntaxTree File, string Name), bool> _isInFile = [];
    private readonly HashSet<string> _words = [];

    public void AddBuilt(SyntaxNode declaration) => _built.Add(edits.Latest(declaration));

    public bool IsBuilt(SyntaxNode declaration) => _built.Contains(edits.Latest(declaration));

    /// <summary>Records that the run reads the code around each mention of a word.</summary>
    public void AddWord(string word) => _words.Add(word);

    /// <summary>Returns false if an earlier search has found those users.</summary>
    public bool AddSearch(ISymbol member, bool onlyWrites)
    {
        var isNew = !_searches.TryGetValue(member, out var wasOnlyWrites) || (wasOnlyWrites && !onlyWrites);
        if (isNew)
            _searches[member] = onlyWrites;
        return isNew;
    }

    /// <summary>Whether a member mentions a field of its type, itself or through other members.</summary>
    public bool Reaches(SyntaxNode declaration, ISymbol field) =>
        NamesIn(field.ContainingType).Reaches(edits.Latest(declaration), field.Name);

    public bool IsUsedIn(INamedTypeSymbol type, string name) => NamesIn(type).UsesOf(name).Any();

    public bool IsInFile(SyntaxTree file, string name) =>
        _isInFile.GetOrCompute((File: edits.Latest(file), Name: name), static key =>
            Mentions.TokensOf(key.File, key.Name).Length > 0
        );

    /// <param name="recent">The edits since the run.</param>
    /// <param name="later">An empty graph of the edited projects.</param>
    /// <param name="symbols">Leads to the symbols of those.</param>
    public bool IsTouchedBy(FileEdits recent, FlowGraph later, SymbolMap symbols) =>
        recent
            .In(later.Projects)
            .Any(edit =>
            {
                later.Cancellation.ThrowIfCancellationRequested();
                var changesWhatWasRead = edit.Bodies.Exists(body =>
                    IsBuilt(body.Before)
                    || IsBuilt(body.Before.Parent!)
                    || ChangesNamesOfType(body.Before, body.After)
                    || _words.Any(word => TokensIn(body.Before, word).Concat(TokensIn(body.After, word)).Any())
                );

                // Any other body matters only if a new run would come to read it.
                return changesWhatWasRead || ChangesNamesOfFile(edit, later) || IsFoundBySearch(edit, later, symbols);
            });

    private static IEnumerable<SyntaxToken> TokensIn(SyntaxNode body, string name) =>
        Mentions.TokensIn(body.SyntaxTree, name, body.Span);

    private static IEnumerable<int> KindsOfMentions(SyntaxNode body, string name) =>
        TokensIn(body, name).Select(token => token.Parent!.RawKind);

    private NameIndex NamesIn(INamedTypeSymbol type) =>
        _indexes.GetOrCompute(type.OriginalDefinition, key =>
            new([.. key.DeclaringSyntaxReferences.Select(part => edits.Latest(part.GetSyntax()).GetReference())])
        );

    /// <summary>An index sees only whether a member has a name, and in which kind of node.</summary>
    private bool ChangesNamesOfType(SyntaxNode before, SyntaxNode after) =>
        _indexes
            .Values.Where(index => index.Covers(before))
            .SelectMany(index => index.Searched)
            .Any(name => !KindsOfMentions(before, name).SequenceEqual(KindsOfMentions(after, name)));

    private bool ChangesNamesOfFile(BodyEdits edit, FlowGraph later) =>
        _isInFile.Any(known =>
            known.Key.File == edit.Before && known.Value != later.Footprint.IsInFile(edit.After, known.Key.Name)
        );

    /// <summary>Repeats each search in the new bodies. An old body that a search has found was built.</summary>
    private bool IsFoundBySearch(BodyEdits edit, FlowGraph later, SymbolMap symbols)
    {
        var project = later.Projects.Projects.Last(one => one.Compilation.ContainsSyntaxTree(edit.After));
        var uses =
            from search in _searches
            from word in later.Users.WordsFor(search.Key)
            from body in edit.Bodies
            from token in TokensIn(body.After, word)
            where
                symbols.Find(search.Key) is not { } member
                || later.Users.Finds(token, member, onlyWrites: search.Value, project)
            select token;
        return uses.Any();
    }
}
