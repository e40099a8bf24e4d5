using MemTrace.Analyzers.Holders.Reuse;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders.Reuse;

/// <summary>The stored programs reach each part of the analysis. After edits to their bodies, a partial run gives the result of a fresh one.</summary>
[LongTest]
public sealed class TypedEditTests
{
    private const int EditsPerProgram = 8;
    private const int ProgramsPerSeed = 8;

    private readonly EditSession _session = new();
    private int _looks;
    private (int Look, CancellationTokenSource Request)? _due;

    public static TheoryData<string> Programs => HolderProgramTests.Names;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.AreWhole ? 10 : 2)];

    [Theory]
    [MemberData(nameof(Programs))]
    public void EditOfEachBodyAtOnce_GivesTheResultOfAFreshRun(string name)
    {
        var (project, file) = TestCompilation.Create(HolderProgramTests.Programs[name].Source);
        var model = project.GetSemanticModel(file);
        var copy = TestCompilation.Create(file.ToString()).Tree;
        var changes =
            from body in BodiesIn(file).Zip(BodiesIn(copy))
            where !IsAnnotated(body.First) && ReplacedBody.Of(body.First, body.Second, model) is not null
            select body.First is ArrowExpressionClauseSyntax arrow
                ? Parenthesize(arrow.Expression)
                : new(new(body.First.SpanStart + 1, 0), ";\n");
        _session.KeepGraphOf(project);

        var work = _session.Analyze(
            project.ReplaceSyntaxTree(file, file.WithChangedText(file.GetText(Token).WithChanges(changes)))
        );

        // Only a holder that names a local function cannot be moved to the next snapshot.
        Assert.True(work != Work.FullRun || _session.Request(project).Holders(Token).Holders.Any(NamesLocalFunction));
        _session.Analyze(project);

        static bool NamesLocalFunction(Holder holder) =>
            holder.Stores.Any(store => store.Verdict.Counter is IMethodSymbol { MethodKind: MethodKind.LocalFunction });
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void SeededEditsAndCancellations_GiveTheResultsOfFreshRuns(int seed)
    {
        var random = new Random(seed);
        var programs = random.GetItems([.. HolderProgramTests.Programs.Values], ProgramsPerSeed);

        var edits = programs.SelectMany(program => Edit(program.Source, random)).ToList();

        Assert.InRange(edits.Count(edit => edit.Work == Work.PartialRun), edits.Count / 4, edits.Count);
        Assert.Contains((Work.PartialRun, WasCancelled: true), edits);
    }

    private static IEnumerable<SyntaxNode> BodiesIn(SyntaxTree file) =>
        file.GetRoot(Token)
            .DescendantNodes()
            .Where(node =>
                node is BlockSyntax or ArrowExpressionClauseSyntax
                && node.Parent is MemberDeclarationSyntax or AccessorDeclarationSyntax
            );

    private static bool IsAnnotated(SyntaxNode body) =>
        body.FirstAncestorOrSelf<MemberDeclarationSyntax>()!.DescendantNodes().OfType<AttributeSyntax>().Any();

    /// <summary>An expression that stands as a statement allows no parentheses, so an argument gets them if there is one.</summary>
    private static TextChange Parenthesize(ExpressionSyntax body) =>
        body.DescendantNodes().OfType<ArgumentSyntax>().FirstOrDefault(argument => argument.RefKindKeyword.RawKind == 0)
            is { Expression: var part }
            ? new(part.Span, $"({part})")
            : new(body.Span, $"({body})");

    /// <summary>Stores and calls come and go with the statements that have them.</summary>
    private static string WithRandomEdit(SyntaxTree file, Random random)
    {
        var body = random.GetItems([.. BodiesIn(file)], 1)[0];
        var (place, other) = (
            PartOf(body),
            PartOf(random.Next(2) == 0 ? body : random.GetItems([.. BodiesIn(file)], 1)[0])
        );
        var (own, added) = (StatementOf(place), StatementOf(other));
        var code = random.Next(7) switch
        {
            0 => "",
            1 => $"{added}\n{own}",
            2 => $"{own}\n{added}",
            3 => $"Task.Run(() => {{ {own} }});",
            4 => $"void Later() {{ {own} }}\nLater();",
            5 => $"if (Environment.TickCount > 0) {{ {own} }}",
            _ => $"{added[..random.Next(added.Length)]}\n{own}",
        };
        var text = file.GetText(Token);
        return (
            place is StatementSyntax
                ? text.Replace(place.Span, place == body ? $"{{ {code} }}" : code)
                : text.Replace(place.Span, Changed(place))
        ).ToString();

        SyntaxNode PartOf(SyntaxNode whole) =>
            whole is ArrowExpressionClauseSyntax arrow
                ? arrow.Expression
                : random.GetItems([.. whole.DescendantNodesAndSelf().OfType<StatementSyntax>()], 1)[0];

        string Changed(SyntaxNode value) =>
            random.Next(3) switch
            {
                0 => "throw null",
                1 => other is ExpressionSyntax ? $"{other}" : $"{value}.",
                _ => $"Task.Run(() => {value}).Result",
            };

        static string StatementOf(SyntaxNode part) => part is StatementSyntax ? $"{part}" : $"{part};";
    }

    /// <summary>A quarter of the edits undo the one before. Half of the snapshots first get a request that is cancelled.</summary>
    private IEnumerable<(Work Work, bool WasCancelled)> Edit(string source, Random random)
    {
        var versions = new Stack<SyntaxTree>([new ObservedFile(source, OnLook)]);
        _session.KeepGraphOf(TestCompilation.Empty.AddSyntaxTrees(versions.Peek()));
        for (var edit = 0; edit < EditsPerProgram; edit++)
        {
            if (versions.Count > 1 && random.Next(4) == 0)
                versions.Pop();
            else
                versions.Push(new ObservedFile(WithRandomEdit(versions.Peek(), random), OnLook));
            var snapshot = TestCompilation.Empty.AddSyntaxTrees(versions.Peek());
            var wasCancelled =
                random.Next(2) == 0 && IsCancelled(snapshot, afterLooks: 1 + random.Next(1 << random.Next(4, 10)));
            yield return (_session.Analyze(snapshot), wasCancelled);
        }
    }

    private bool IsCancelled(Compilation snapshot, int afterLooks)
    {
        var analysis = _session.Request(snapshot);
        analysis.Contracts(Token);
        using var request = new CancellationTokenSource();
        _due = (_looks + afterLooks, request);
        var failure = Record.Exception(() => analysis.Holders(request.Token));
        _due = null;
        Assert.True(failure is null or OperationCanceledException, failure?.ToString());
        return failure is not null;
    }

    private void OnLook()
    {
        if (++_looks == _due?.Look)
            _due.Value.Request.Cancel();
    }
}
