using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Findings;

/// <summary>Statements are typed into the stored programs, and deleted from them. Wherever the code compiles, the editor shows what a fresh run finds.</summary>
[LongTest]
public sealed class RandomTypingTests
{
    private const int ProgramsPerSeed = 6;
    private const int EditsPerProgram = 5;

    private static readonly StoredProgram[] s_programs =
    [
        .. StoredProgram
            .All.Concat(HolderProgramTests.Programs.Values)
            .Where(program => program.Annotations is [] && program.Options.Count == 0),
    ];

    private static readonly int s_parts = LongTests.AreWhole ? 8 : 120;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.AreWhole ? 12 : 2)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void TypedAndDeletedStatements_GiveTheFindingsOfAFreshRun(int seed)
    {
        var random = new Random(seed);
        List<(bool Compiles, bool IsCarried)> snapshots = [];
        foreach (var program in random.GetItems(s_programs, ProgramsPerSeed))
        {
            var editor = new TypingSession(program.Source);
            foreach (
                var change in Enumerable.Range(0, EditsPerProgram).SelectMany(edit => Keystrokes(editor, edit, random))
            )
            {
                editor.Edit(change);
                snapshots.Add((editor.Compiles, editor.IsCarried));
                if (snapshots[^1].Compiles)
                    editor.AssertEqualsFreshRun();
            }
        }

        Assert.Contains((true, true), snapshots);
        Assert.Contains((true, false), snapshots);
        var broken = snapshots.FindAll(snapshot => !snapshot.Compiles);
        Assert.InRange(broken.Count(snapshot => snapshot.IsCarried), broken.Count * 9 / 10, broken.Count);
    }

    /// <summary>This is what lets such an edit run no engine.</summary>
    [Fact]
    public void InertStatementsEverywhere_GiveTheFindingsOfAFreshRun()
    {
        var programs = s_programs.Where((_, index) => index % s_parts == 0).ToList();
        var carried = 0;
        foreach (var program in programs)
        {
            var (editor, random) = (new TypingSession(program.Source), new Random(program.Source.Length));
            editor.Edit(
                from statement in StatementsIn(editor).Index()
                where !statement.Item.Ancestors().Any(node => node is ExpressionSyntax or LocalFunctionStatementSyntax)
                where
                    !statement
                        .Item.Ancestors()
                        .OfType<BlockSyntax>()
                        .Last()
                        .DescendantNodes()
                        .OfType<TryStatementSyntax>()
                        .Any()
                select new TextChange(
                    new(statement.Item.SpanStart, 0),
                    Inert(editor, statement.Item, statement.Index, random)
                )
            );
            editor.AssertEqualsFreshRun();
            carried += editor.IsCarried ? 1 : 0;
        }

        Assert.InRange(carried, programs.Count * 3 / 4, programs.Count);
    }

    [Fact]
    public void EditOfAnyString_GivesTheFindingsOfAFreshRun()
    {
        var programs = s_programs.Where(program => program.Source.Contains("Exception(\"", StringComparison.Ordinal));
        List<bool> carried = [];
        foreach (var program in programs.Where((_, index) => LongTests.AreWhole || index % 8 == 0))
        {
            var editor = new TypingSession(program.Source);
            var strings = editor
                .File.GetRoot(HolderRun.Token)
                .DescendantTokens()
                .Where(token => token.Text is ['"', _, ..]);
            foreach (var start in strings.Select(token => token.SpanStart).Reverse().Take(EditsPerProgram).ToList())
            {
                editor.Edit(new TextChange(new(start + 1, 0), "x"));
                editor.AssertEqualsFreshRun();
                carried.Add(editor.IsCarried);
            }
        }

        Assert.Contains(true, carried);
    }

    private static List<StatementSyntax> StatementsIn(TypingSession editor) =>
        [
            .. editor
                .File.GetRoot()
                .DescendantNodes()
                .OfType<StatementSyntax>()
                .Where(statement => statement.Parent is BlockSyntax),
        ];

    private static string Inert(TypingSession editor, StatementSyntax next, int number, Random random)
    {
        var model = editor.Project.GetSemanticModel(editor.File);
        string[] numbers =
        [
            "1",
            .. from symbol in model.AnalyzeDataFlow(next)!.DefinitelyAssignedOnEntry
            where
                ((symbol as ILocalSymbol)?.Type ?? (symbol as IParameterSymbol)?.Type)?.SpecialType
                    is SpecialType.System_Int32
                        or SpecialType.System_Int64
            where symbol.ContainingSymbol is not IMethodSymbol { MethodKind: MethodKind.Constructor }
            where model.LookupSymbols(next.SpanStart, name: symbol.Name).Contains(symbol)
            select symbol.Name,
        ];
        var value = random.GetItems(numbers, 1)[0];
        return random.Next(4) switch
        {
            0 => "/* Why? */\n\n",
            1 => ";",
            2 => $"var unused{number} = {value} + Environment.TickCount;\n",
            _ => $"Console.WriteLine($\"At {{{value}}}\");\n",
        };
    }

    /// <summary>A few letters come with each change. An edit that leaves the code broken is undone.</summary>
    private static IEnumerable<TextChange> Keystrokes(TypingSession editor, int number, Random random)
    {
        if (StatementsIn(editor) is not [_, ..] statements)
            yield break;
        var (before, place) = (editor.Text, random.GetItems([.. statements], 1)[0]);
        var step = random.Next(1, 8);
        if (random.Next(4) == 0)
        {
            for (var end = place.Span.End; end > place.SpanStart; end -= step)
                yield return new(TextSpan.FromBounds(Math.Max(place.SpanStart, end - step), end), "");
        }
        else
        {
            var typed =
                random.Next(2) == 0
                    ? Inert(editor, place, number, random)
                    : $"{random.GetItems([.. statements], 1)[0]}\n";
            foreach (var (index, letters) in typed.Chunk(step).Index())
                yield return new(new(place.SpanStart + index * step, 0), new(letters));
        }

        if (!editor.Compiles)
            yield return new(new(0, editor.Text.Length), before);
    }
}
