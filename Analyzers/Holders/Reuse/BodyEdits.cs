using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>Two versions of a file that differ only in the bodies of members, and in trivia such as comments and pragmas.</summary>
internal sealed class BodyEdits
{
    private BodyEdits(SyntaxTree before, SyntaxTree after) => (Before, After) = (before, after);

    public SyntaxTree Before { get; }

    public SyntaxTree After { get; }

    /// <summary>The bodies whose code has changed.</summary>
    public List<(SyntaxNode Before, SyntaxNode After)> Bodies { get; } = [];

    /// <summary>An attribute on a local function is a declaration, although it stands in a body.</summary>
    private bool MayDeclareLender =>
        Bodies.Exists(body => body.After.DescendantNodes().OfType<AttributeSyntax>().Any());

    /// <summary>Null if anything else has changed.</summary>
    public static BodyEdits? Of(SyntaxTree before, SyntaxTree after, CancellationToken cancellation)
    {
        var (edit, oldRoot, newRoot) = (
            new BodyEdits(before, after),
            before.GetRoot(cancellation),
            after.GetRoot(cancellation)
        );
        var isCompiledAlike =
            before.FilePath == after.FilePath
            && before.Options.Equals(after.Options)
            && DefinesOf(oldRoot).SequenceEqual(DefinesOf(newRoot));
        return isCompiledAlike && edit.Compare(oldRoot, newRoot) && !edit.MayDeclareLender ? edit : null;
    }

    /// <summary>The same node or token after the edit. Null inside a changed body.</summary>
    public SyntaxNodeOrToken? Find(SyntaxNodeOrToken old)
    {
        var path = new Stack<int>();
        for (; old.Parent is { } parent; old = parent)
        {
            if (Bodies.Exists(body => body.Before == parent))
                return null;
            path.Push(parent.ChildNodesAndTokens().TakeWhile(sibling => sibling != old).Count());
        }

        return path.Aggregate((SyntaxNodeOrToken)After.GetRoot(), (outer, index) => outer.ChildNodesAndTokens()[index]);
    }

    /// <summary>They decide which calls of <c>[Conditional]</c> methods are compiled, and change no token.</summary>
    private static IEnumerable<string> DefinesOf(SyntaxNode root) =>
        from trivia in root.GetLeadingTrivia()
        where trivia.Kind() is SyntaxKind.DefineDirectiveTrivia or SyntaxKind.UndefDirectiveTrivia
        select trivia.ToString();

    private static bool IsBody(SyntaxNode node) =>
        node is BlockSyntax or ArrowExpressionClauseSyntax
        && node.Parent is BaseMethodDeclarationSyntax or AccessorDeclarationSyntax or BasePropertyDeclarationSyntax;

    private static bool AreAlike(SyntaxToken before, SyntaxToken after) =>
        before.Text == after.Text && before.ContainsDiagnostics == after.ContainsDiagnostics;

    /// <summary>Whether two nodes have the same code outside of the bodies in them. Adds the bodies that differ.</summary>
    private bool Compare(SyntaxNode before, SyntaxNode after)
    {
        var pending = new Stack<(SyntaxNode, SyntaxNode)>([(before, after)]);
        while (pending.Count > 0)
        {
            var (oldParent, newParent) = pending.Pop();
            var (oldChildren, newChildren) = (oldParent.ChildNodesAndTokens(), newParent.ChildNodesAndTokens());
            if (oldChildren.Count != newChildren.Count)
                return false;
            foreach (var (old, now) in oldChildren.Zip(newChildren, ValueTuple.Create))
            {
                if (old.RawKind != now.RawKind || (old.IsToken && !AreAlike(old.AsToken(), now.AsToken())))
                    return false;
                if (old.IsToken || old.IsIncrementallyIdenticalTo(now))
                    continue;
                var (oldNode, newNode) = (old.AsNode()!, now.AsNode()!);
                if (!IsBody(oldNode))
                    pending.Push((oldNode, newNode));
                else if (!Compare(oldNode, newNode))
                    Bodies.Add((oldNode, newNode));
            }
        }

        return true;
    }
}
