using MemTrace.Analyzers.Tests.Support;
using MemTrace.Analyzers.Tests.Differential.Programs;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Differential.Judging;

/// <summary>Makes a program smaller while the analyzers and the runs still disagree on the same kind of fault.</summary>
internal static class Shrinker
{
    /// <summary>A program of which no part can be left out.</summary>
    public static async Task<Judgement> ShrinkAsync(Judgement judgement, DisagreementKind kind)
    {
        // A cut that did not help seldom does after the next one, so it is tried again only when no other is left.
        var failed = new HashSet<string>();
        while (await CutOnceAsync(judgement, kind, failed).ConfigureAwait(false) is { } smaller)
            judgement = smaller;
        return await CutOnceAsync(judgement, kind, []).ConfigureAwait(false) is { } again ? await ShrinkAsync(again, kind).ConfigureAwait(false) : judgement;
    }

    /// <summary>The program after the largest cut that keeps the disagreement; null where none does.</summary>
    private static async Task<Judgement?> CutOnceAsync(Judgement judgement, DisagreementKind kind, HashSet<string> failed)
    {
        var root = CSharpSyntaxTree.ParseText(judgement.Program.Source, TestCompilation.ParseOptions).GetRoot().NormalizeWhitespace();
        var cuts = CutsOf(root).Where(cut => cut.Saved > 0 && !failed.Contains(cut.Key)).OrderByDescending(cut => cut.Saved);
        foreach (var some in cuts.Chunk(8))
        {
            var judged = await ProgramJudge.JudgeAsync([.. some.Select(cut => judgement.Program with { Source = cut.ApplyTo(root) })]).ConfigureAwait(false);
            var kept = judged.Select(other => other.Disagreements.Any(disagreement => disagreement.Kind == kind)).ToArray();
            failed.UnionWith(some.Where((_, place) => !kept[place]).Select(cut => cut.Key));
            if (Array.IndexOf(kept, true) is >= 0 and var first)
                return judged[first];
        }

        return null;
    }

    private static IEnumerable<Cut> CutsOf(SyntaxNode root)
    {
        foreach (var node in root.DescendantNodes())
        {
            switch (node)
            {
                case MethodDeclarationSyntax { Identifier.ValueText: not "M" } method:
                    yield return new(method);
                    break;
                case StatementSyntax { Parent: BlockSyntax or SwitchSectionSyntax } statement:
                    yield return new(statement);
                    foreach (var inner in InnerBlocks(statement).Where(inner => inner is not null))
                        yield return new(statement, Unwrapped(inner!));
                    break;
                case ElseClauseSyntax clause:
                    yield return new(clause);
                    break;
                case CatchClauseSyntax { Parent: TryStatementSyntax tried } clause when tried.Finally is not null || tried.Catches.Count > 1:
                    yield return new(clause);
                    break;
                case CatchFilterClauseSyntax filter:
                    yield return new(filter);
                    break;
                case FinallyClauseSyntax { Parent: TryStatementSyntax { Catches.Count: > 0 } } clause:
                    yield return new(clause);
                    break;
                case SwitchSectionSyntax section:
                    yield return new(section);
                    break;
                case ConditionalExpressionSyntax conditional:
                    yield return new(conditional, conditional.WhenTrue);
                    yield return new(conditional, conditional.WhenFalse);
                    break;
                case BinaryExpressionSyntax binary:
                    yield return new(binary, binary.Left);
                    yield return new(binary, binary.Right);
                    break;
                case PrefixUnaryExpressionSyntax prefix:
                    yield return new(prefix, prefix.Operand);
                    break;
                case ParenthesizedExpressionSyntax parenthesized:
                    yield return new(parenthesized, parenthesized.Expression);
                    break;
                case ParameterSyntax { Parent: ParameterListSyntax { Parent: MethodDeclarationSyntax { Identifier.ValueText: "M" } } } parameter:
                    yield return new(parameter);
                    break;
                case ConditionalAccessExpressionSyntax { WhenNotNull: InvocationExpressionSyntax { Expression: MemberBindingExpressionSyntax binding } call } access:
                    yield return new(access, call.WithExpression(SyntaxFactory.MemberAccessExpression(SyntaxKind.SimpleMemberAccessExpression, access.Expression, binding.Name)));
                    break;
            }
        }

        foreach (var (from, to) in new[] { ("TakeOrNull", "Take"), ("RentOrNull", "Rent"), ("Sink.Flag()", "true"), ("Sink.Flag()", "a") })
        {
            if (root.ToFullString() is var text && text.Contains(from, StringComparison.Ordinal))
                yield return new(root, CSharpSyntaxTree.ParseText(text.Replace(from, to, StringComparison.Ordinal), TestCompilation.ParseOptions).GetRoot());
        }
    }

    private static SyntaxNode[] Unwrapped(StatementSyntax inner) => inner is BlockSyntax block ? [.. block.Statements] : [inner];

    private static IEnumerable<StatementSyntax?> InnerBlocks(StatementSyntax statement) => statement switch
    {
        IfStatementSyntax branch => [branch.Statement, branch.Else?.Statement],
        TryStatementSyntax tried => [tried.Block, tried.Finally?.Block, .. tried.Catches.Select(clause => clause.Block)],
        ForStatementSyntax loop => [loop.Statement],
        CommonForEachStatementSyntax loop => [loop.Statement],
        WhileStatementSyntax loop => [loop.Statement],
        DoStatementSyntax loop => [loop.Statement],
        UsingStatementSyntax { Declaration: { } declaration } used => [SyntaxFactory.Block(used.Statement is BlockSyntax block ? block.Statements.Insert(0, SyntaxFactory.LocalDeclarationStatement(declaration)) : [])],
        UsingStatementSyntax used => [used.Statement],
        LockStatementSyntax locked => [locked.Statement],
        BlockSyntax block => [block],
        SwitchStatementSyntax choice => choice.Sections.Select(section => (StatementSyntax?)SyntaxFactory.Block(section.Statements.Where(inner => inner is not BreakStatementSyntax))),
        LabeledStatementSyntax labeled => [labeled.Statement],
        LocalFunctionStatementSyntax { Body: { } body } => [body],
        _ => [],
    };

    /// <summary>A part of the program, and what takes its place, if anything does.</summary>
    private sealed record Cut(SyntaxNode Part, params SyntaxNode[] Instead)
    {
        /// <summary>Characters.</summary>
        public int Saved => Tokens(Part).Length - Tokens(Instead).Length;

        public string Key => $"{Tokens(Part)} => {Tokens(Instead)}";

        public string ApplyTo(SyntaxNode root) => (Instead switch
        {
            [] => root.RemoveNode(Part, SyntaxRemoveOptions.KeepNoTrivia)!,
            [var one] => root.ReplaceNode(Part, one),
            _ => root.ReplaceNode(Part, Instead),
        }).NormalizeWhitespace().ToFullString();

        private static string Tokens(params SyntaxNode[] nodes) => string.Concat(nodes.SelectMany(node => node.DescendantTokens()).Select(token => token.Text));
    }
}
