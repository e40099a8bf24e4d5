using System.Diagnostics.CodeAnalysis;
using System.Text;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Holders.Reuse;

/// <summary>A file that reports each look at it. A test can so cancel at a chosen point of a run, also while the compiler binds.</summary>
internal sealed class ObservedFile : CSharpSyntaxTree
{
    private readonly SyntaxTree _parsed;
    private readonly CSharpSyntaxNode _root;
    private readonly Action _onLook;

    public ObservedFile(string source, Action onLook)
    {
        (_parsed, _onLook) = (TestCompilation.Create(source).Tree, onLook);
        _root = CloneNodeAsRoot((CSharpSyntaxNode)_parsed.GetRoot());
    }

    public override CSharpParseOptions Options => Look(TestCompilation.ParseOptions);

    public override string FilePath => Look(_parsed.FilePath);

    public override bool HasCompilationUnitRoot => true;

    public override int Length => _parsed.Length;

    public override Encoding? Encoding => _parsed.Encoding;

    public override CSharpSyntaxNode GetRoot(CancellationToken cancellationToken = default) => Look(_root);

    public override bool TryGetRoot([NotNullWhen(true)] out CSharpSyntaxNode? root) => (root = _root) is not null;

    public override SourceText GetText(CancellationToken cancellationToken = default) =>
        _parsed.GetText(cancellationToken);

    public override bool TryGetText([NotNullWhen(true)] out SourceText? text) => _parsed.TryGetText(out text);

    public override SyntaxReference GetReference(SyntaxNode node) => new Reference(this, node);

    public override SyntaxTree WithFilePath(string path) => _parsed.WithFilePath(path);

    public override SyntaxTree WithRootAndOptions(SyntaxNode root, ParseOptions options) =>
        _parsed.WithRootAndOptions(root, options);

    private T Look<T>(T value)
    {
        _onLook();
        return value;
    }

    private sealed class Reference(ObservedFile file, SyntaxNode node) : SyntaxReference
    {
        public override SyntaxTree SyntaxTree => file;

        public override TextSpan Span => node.Span;

        public override SyntaxNode GetSyntax(CancellationToken cancellationToken = default) => file.Look(node);
    }
}
