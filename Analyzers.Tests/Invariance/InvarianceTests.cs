using System.Collections.Concurrent;
using System.Globalization;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Invariance;

/// <summary>How a program is written down changes no verdict. The seed picks the stored programs and their rewrites.</summary>
[LongTest]
public class InvarianceTests
{
    /// <summary>A known limit: an owned field is overwritten without being read, and another type may know that it is empty.</summary>
    private const string MayBeRecycled = "MT5001 for an overwritten field";

    private const string Position = "position";
    private static readonly int ProgramsPerRewrite = LongTests.Scale(80);

    /// <summary>Set <c>MEMTRACE_SEED</c> to try other programs and rewrites.</summary>
    private static readonly int Seed = int.TryParse(Environment.GetEnvironmentVariable("MEMTRACE_SEED"), out var seed)
        ? seed
        : 1;

    // All rewrites take the programs in the same order, so they share most of their originals.
    private static readonly ConcurrentDictionary<string, SyntaxNode> OriginalRoots = new();
    private static readonly ConcurrentDictionary<StoredProgram, Lazy<Task<string>>> OriginalVerdicts = new();

    [Fact]
    public Task Comments_and_layout_change_no_verdict() => AssertSameVerdictsAsync(ProgramVariants.Commented);

    [Fact]
    public Task Names_change_no_verdict() => AssertSameVerdictsAsync(ProgramVariants.Renamed);

    [Fact]
    public Task The_order_of_files_and_members_changes_no_verdict() =>
        AssertSameVerdictsAsync(ProgramVariants.Shuffled);

    [Fact]
    public Task A_helper_may_be_private_or_internal() =>
        AssertSameVerdictsAsync((root, _) => ProgramVariants.WithInternalHelpers(root));

    [Fact]
    public Task The_order_of_branches_changes_no_holder() =>
        AssertSameVerdictsAsync(
            (root, _) => ProgramVariants.WithInvertedBranches(root),
            HolderProgramTests.Programs.Values
        );

    [Fact]
    public Task A_new_caller_takes_no_warning_away() => AssertKeepsWarningsAsync(UnrelatedCode.WithCallers);

    /// <summary>A second release is no longer certain if only some implementations make the first one.</summary>
    [Fact]
    public Task A_borrowing_implementation_takes_no_warning_away() =>
        AssertKeepsWarningsAsync(UnrelatedCode.WithBorrowingImplementations, mayBecomeDoubt: "MT2003");

    [Fact]
    public Task A_long_unrelated_helper_takes_no_warning_away() =>
        AssertKeepsWarningsAsync(UnrelatedCode.WithLongHelpers);

    /// <summary>MT3001 and MT3005 only ask for an attribute, which a member needs no more once its callers are in sight.</summary>
    private static async Task AssertKeepsWarningsAsync(
        Func<SyntaxNode, SyntaxNode[]> extend,
        string? mayBecomeDoubt = null
    )
    {
        var extended = StoredProgram
            .All.Where(program => program is { IsFaulty: true, Annotations: [] })
            .OrderBy(program => program.NameHash(Seed))
            .Select(program => (Program: program, Root: OriginalRoots.GetOrAdd(program.Source, WithPositions)))
            .Select(original => (original.Program, original.Root, Files: extend(original.Root)))
            .Where(pair => pair.Files[0].ToFullString() != pair.Root.ToFullString())
            .Take(ProgramsPerRewrite)
            .ToList();
        Assert.NotEmpty(extended);

        var lost = new List<string>();
        foreach (var (program, root, files) in extended)
        {
            var (before, after) = (await OriginalVerdictsAsync(program, root), await VerdictsAsync(program, files));
            lost.AddRange(
                from verdict in before.Split(", ", StringSplitOptions.RemoveEmptyEntries).Except(after.Split(", "))
                where verdict[..6] is not ("MT3001" or "MT3005" or "MT5001")
                where verdict[..6] != mayBecomeDoubt || !after.Contains("MT5001", StringComparison.Ordinal)
                where verdict[..6] != "MT2001" || !after.Contains(MayBeRecycled, StringComparison.Ordinal)
                select $"{program.Name}: {verdict} is not in [{after}]"
            );
        }

        Assert.True(lost.Count == 0, string.Join('\n', lost));
    }

    private static async Task AssertSameVerdictsAsync(Func<SyntaxNode, Random, SyntaxNode[]> rewrite)
    {
        await AssertSameVerdictsAsync(rewrite, StoredProgram.All);
        await AssertSameVerdictsAsync(rewrite, HolderProgramTests.Programs.Values);
    }

    private static async Task AssertSameVerdictsAsync(
        Func<SyntaxNode, Random, SyntaxNode[]> rewrite,
        IEnumerable<StoredProgram> programs
    )
    {
        // An annotation line names members, so its program cannot be renamed.
        var rewritten = programs
            .Where(program => program.Annotations.Count == 0)
            .OrderBy(program => program.NameHash(Seed))
            .Select(program => (Program: program, Root: OriginalRoots.GetOrAdd(program.Source, WithPositions)))
            .Select(original =>
                (
                    original.Program,
                    original.Root,
                    Files: rewrite(original.Root, new Random(original.Program.NameHash(Seed)))
                )
            )
            .Where(pair => pair.Files is not [var file] || file.ToFullString() != pair.Root.ToFullString())
            .Take(ProgramsPerRewrite)
            .ToList();
        Assert.InRange(rewritten.Count, ProgramsPerRewrite / 3, ProgramsPerRewrite);

        var differences = new List<string>();
        foreach (var (program, root, files) in rewritten)
        {
            var (before, after) = (await OriginalVerdictsAsync(program, root), await VerdictsAsync(program, files));
            if (before != after)
                differences.Add($"{program.Name}: [{before}] became [{after}]");
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences));
    }

    /// <summary>Notes the line of each token, so that a finding in a rewritten program can be traced back.</summary>
    private static SyntaxNode WithPositions(string source)
    {
        var root = CSharpSyntaxTree.ParseText(source, TestCompilation.ParseOptions).GetRoot();
        return root.ReplaceTokens(root.DescendantTokens(), (token, _) =>
            token.WithAdditionalAnnotations(
                new SyntaxAnnotation(Position, $"{token.GetLocation().GetLineSpan().StartLinePosition.Line + 1}")
            )
        );
    }

    private static Task<string> OriginalVerdictsAsync(StoredProgram program, SyntaxNode root) =>
        OriginalVerdicts.GetOrAdd(program, _ => new(() => VerdictsAsync(program, [root]))).Value;

    /// <summary>The warnings with their original lines. Of several places with one doubt only the first is shown, so doubts have none.</summary>
    private static async Task<string> VerdictsAsync(StoredProgram program, SyntaxNode[] files)
    {
        var trees = files
            .Select(
                (file, index) =>
                    CSharpSyntaxTree.ParseText(file.ToFullString(), TestCompilation.ParseOptions, $"/File{index}.cs")
            )
            .ToList();
        var findings = await AllAnalyzers.RunAsync(
            TestCompilation.Empty.AddSyntaxTrees(trees),
            new AnalyzerOptions([], new TestOptions(program.Options))
        );
        return string.Join(
            ", ",
            findings
                .Select(finding =>
                    finding.Id != "MT5001" ? $"{finding.Id} in line {LineOf(finding.Location)}"
                    : finding
                        .GetMessage(CultureInfo.InvariantCulture)
                        .Contains("holds at each call", StringComparison.Ordinal)
                        ? MayBeRecycled
                    : finding.Id
                )
                .Distinct()
                .Order(StringComparer.Ordinal)
        );

        string? LineOf(Location location) =>
            files[trees.IndexOf(location.SourceTree!)]
                .FindToken(location.SourceSpan.End - 1)
                .GetAnnotations(Position)
                .SingleOrDefault()
                ?.Data;
    }
}
