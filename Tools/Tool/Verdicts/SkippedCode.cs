using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Verdicts;

/// <summary>The code for which a build shows no findings: members with compiler errors, and generated files.</summary>
internal sealed class SkippedCode(Compilation compilation, IEnumerable<Diagnostic> errors)
{
    private readonly HashSet<SyntaxNode> _brokenMembers =
    [
        .. errors.Where(error => error.Location.IsInSource).Select(error => MemberAt(error.Location)),
    ];

    /// <summary>Why the code at a location is skipped. Null if it is not.</summary>
    public string? ReasonAt(Location location) =>
        _brokenMembers.Contains(MemberAt(location)) ? "it is used in a member that does not compile"
        : GeneratedCode.Is(location.SourceTree!, compilation) ? "it is used in generated code"
        : null;

    public bool HasErrorsIn(SyntaxNode type) => _brokenMembers.Any(type.Contains);

    /// <summary>The top-level statements of a file are one member.</summary>
    private static SyntaxNode MemberAt(Location location)
    {
        var root = location.SourceTree!.GetRoot();
        return root.FindNode(location.SourceSpan)
            .AncestorsAndSelf()
            .FirstOrDefault(node => node is MemberDeclarationSyntax and not GlobalStatementSyntax)
            ?? root;
    }
}
