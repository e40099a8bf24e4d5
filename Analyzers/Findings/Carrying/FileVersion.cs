using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Carrying;

/// <summary>A file in one snapshot, while it is compared with that in another.</summary>
internal sealed class FileVersion(SharedAnalysis snapshot, SyntaxTree tree, CancellationToken cancellation)
{
    /// <summary>Each costs the binding of a statement, and a name such as <c>Add</c> mostly means something else.</summary>
    private const int MaxMentions = 30;

    public SyntaxTree Tree => tree;

    public SyntaxNode Root => tree.GetRoot(cancellation);

    public CancellationToken Cancellation => cancellation;

    public int SyntaxErrors => tree.GetDiagnostics(cancellation).Count(CompilerErrors.Is);

    /// <summary>It binds the whole file.</summary>
    public int Errors => Model.GetDiagnostics(cancellationToken: cancellation).Count(CompilerErrors.Is);

    private SemanticModel Model => field ??= snapshot.Compilation.GetSemanticModel(tree);

    public bool HasErrorsIn(SyntaxNode code) => CompilerErrors.AreIn(code, Model, cancellation);

    /// <summary>A use of what a name declares. Null if none is found soon.</summary>
    public SyntaxNode? UseInAnotherFile(SyntaxToken name)
    {
        if (Model.GetDeclaredSymbol(name.Parent!, cancellation) is not { } declared)
            return null;
        var mentions =
            from file in snapshot.Compilation.SyntaxTrees
            where file != tree
            orderby Mentions.TokensOf(file, declared.ContainingType?.Name ?? declared.Name) is []
            from mention in Mentions.TokensOf(file, name.ValueText)
            select mention.Parent!;
        return mentions
            .Take(MaxMentions)
            .FirstOrDefault(use => SymbolFacts.Same(SymbolAt(use)?.OriginalDefinition, declared));
    }

    /// <summary>Whether a name in a file that has not changed means nothing here.</summary>
    public bool IsUnresolved(SyntaxNode use) =>
        snapshot.Compilation.ContainsSyntaxTree(use.SyntaxTree) && SymbolAt(use) is null;

    public bool IsMessageText(SyntaxToken token) => MessageTexts.Include(token, Model, cancellation);

    public bool MayQuote(SyntaxToken token) => snapshot.Findings.MayQuote(token.GetLocation(), cancellation);

    /// <summary>There are none if any call may throw.</summary>
    public List<SyntaxNode> InertStatementsIn(SyntaxNode body) =>
        snapshot.OptionsOf(tree).AllExceptions
            ? []
            : [.. new InertStatements(Model, snapshot.Contracts(cancellation), cancellation).In(body)];

    private ISymbol? SymbolAt(SyntaxNode use) =>
        snapshot.Compilation.GetSemanticModel(use.SyntaxTree).GetSymbolInfo(use, cancellation).Symbol;
}
