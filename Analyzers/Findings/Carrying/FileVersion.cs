using MemTrace.Analyzers.Common.Syntax;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Carrying;

/// <summary>A file in one snapshot, while it is compared with that in another.</summary>
internal sealed class FileVersion(SharedAnalysis snapshot, SyntaxTree tree, CancellationToken cancellation)
{
    public SyntaxTree Tree => tree;

    public SyntaxNode Root => tree.GetRoot(cancellation);

    public CancellationToken Cancellation => cancellation;

    public int SyntaxErrors => tree.GetDiagnostics(cancellation).Count(CompilerErrors.Is);

    /// <summary>It binds the whole file.</summary>
    public int Errors => Model.GetDiagnostics(cancellationToken: cancellation).Count(CompilerErrors.Is);

    private SemanticModel Model => field ??= snapshot.Compilation.GetSemanticModel(tree);

    public bool HasErrorsIn(SyntaxNode code) => CompilerErrors.AreIn(code, Model, cancellation);

    public bool IsMessageText(SyntaxToken token) => MessageTexts.Include(token, Model, cancellation);

    public bool MayQuote(SyntaxToken token) => snapshot.Findings.MayQuote(token.GetLocation(), cancellation);

    /// <summary>There are none if any call may throw.</summary>
    public List<SyntaxNode> InertStatementsIn(SyntaxNode body) =>
        snapshot.OptionsOf(tree).AllExceptions
            ? []
            : [.. new InertStatements(Model, snapshot.Contracts(cancellation), cancellation).In(body)];
}
