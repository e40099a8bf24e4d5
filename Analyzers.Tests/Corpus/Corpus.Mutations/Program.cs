using System.Diagnostics;
using System.Reflection;
using MemTrace.Analyzers.Tests.Corpus;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Stryker.Abstractions;

// Usage: TESTS [SEED/SHARE [PROGRAMS]]
// One change in SHARE is tried, others with another seed: each by itself on up to so many of the programs that come by it, then those that survived
// together on all. TESTS is a folder with the built tests; the analyzers in it are replaced by the changed ones. Prints what became of each change.
// Exit code 1 if less than 80 % were noticed.
if (args is [MutantWorker.Argument, var served])
{
    await MutantWorker.ServeAsync(served).ConfigureAwait(false);
    return 0;
}

var tests = Path.GetFullPath(args[0]);
var sample = (args.ElementAtOrDefault(1) ?? "1/30").Split('/').Select(int.Parse).ToArray();
var most = int.Parse(args.ElementAtOrDefault(2) ?? "60", null);

var folder = typeof(MutatedAnalyzers).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(data => data.Key == "AnalyzersFolder").Value!;
var assembly = Path.Combine(tests, "MemTrace.Analyzers.dll");
var mutants = MutatedAnalyzers.Write(folder, ["Flow", "Contracts", "Spellings"], assembly, sample[0], sample[1]).ToArray();
Console.WriteLine($"{mutants.Length} changes");

// Which programs come by which change. What is computed once, as the process starts, the first program comes by only the first time.
var change = new MutantSwitch(assembly);
var cases = CorpusFile.All;
var once = await ReachedAsync(0).ConfigureAwait(false);
var reached = new bool[cases.Count][];
for (var program = 0; program < cases.Count; program++)
    reached[program] = await ReachedAsync(program).ConfigureAwait(false);
// A program that is known to be decided wrong tells nothing: by what change it comes out right is chance.
var telling = Enumerable.Range(0, cases.Count).Where(program => cases[program].Directives.Known is null).ToArray();

// Programs that noticed another change in the same file come first, then those that come by what few others do, there or anywhere: they tell the most.
var noticed = new HashSet<(string File, int Program)>();
var weight = new double[cases.Count];
var weightThere = mutants.Select(FileOf).Distinct().ToDictionary(file => file, _ => new double[cases.Count]);
foreach (var mutant in mutants)
{
    var passing = telling.Where(program => reached[program][mutant.Id]).ToArray();
    foreach (var program in passing)
    {
        weight[program] += 1.0 / passing.Length;
        weightThere[FileOf(mutant)][program] += 1.0 / passing.Length;
    }
}

var (killed, tried) = (0, 0);
var survivors = new List<IMutant>();
using var worker = new MutantWorker(assembly);
foreach (var mutant in mutants)
{
    // What is computed once needs a process that starts with the change.
    var isOnce = mutant.IsStaticValue || (once[mutant.Id] && !reached[0][mutant.Id]);
    var file = FileOf(mutant);
    var programs = MostTelling(mutant, isOnce).Take(most).ToArray();
    using var starting = isOnce ? new MutantWorker(assembly, isShort: true) : null;
    var wrong = programs is [] ? -1 : await (starting ?? worker).FindWrongAsync([mutant.Id], programs).ConfigureAwait(false);
    if (wrong == -1)
    {
        survivors.Add(mutant);
        Console.Error.WriteLine($"left for all programs: {Describe(mutant)}");
        continue;
    }

    if (wrong is { } first)
        noticed.Add((file, first));
    Tell(mutant, wrong is { } program ? $"noticed by {cases[program].DisplayName}" : "ended the process, or would not end");
}

// Of a program those that it comes by are mostly in few groups, so that it is decided a few times.
var trials = new JointTrials(worker, survivors.Select(survivor => survivor.Id).OrderBy(mutant => reached.Count(program => program[mutant])).Chunk(10));
foreach (var program in telling)
{
    foreach (var found in await trials.FindNoticedAsync(program, mutant => reached[program][mutant]).ConfigureAwait(false))
    {
        var place = survivors.FindIndex(survivor => survivor.Id == found);
        Tell(survivors[place], $"noticed by {cases[program].DisplayName}");
        survivors.RemoveAt(place);
    }
}

if (!await PassAsync([-1]).ConfigureAwait(false))
    throw new InvalidOperationException("The tests fail without a change: build them anew.");
foreach (var some in survivors.Chunk(6))
    await TestAsync(some).ConfigureAwait(false);

return killed < 0.8 * tried ? 1 : 0;

void Tell(IMutant mutant, string? outcome)
{
    tried++;
    killed += outcome is null ? 0 : 1;
    Console.WriteLine(outcome is null ? $"SURVIVED {Describe(mutant)}" : $"{outcome}: {Describe(mutant)}");
    if (tried % 20 == 0 || tried == mutants.Length)
        Console.WriteLine($"{killed} of {tried} noticed, {100.0 * killed / tried:F1} %");
}

string Describe(IMutant mutant) => $"""
    {FileOf(mutant)}({mutant.Mutation.OriginalNode.GetLocation().GetLineSpan().StartLinePosition.Line + 1}): change {mutant.Id}, {reached.Count(program => program[mutant.Id])} programs come by
        - {mutant.Mutation.OriginalNode}
        + {mutant.Mutation.ReplacementNode}
    """;

IEnumerable<int> MostTelling(IMutant mutant, bool isOnce)
{
    // A changed text is mostly the name of a member, which few programs use.
    var names = mutant.Mutation.OriginalNode.DescendantTokens()
        .Where(token => token.IsKind(SyntaxKind.StringLiteralToken) && token.ValueText != "")
        .Select(token => token.ValueText)
        .ToArray();
    var file = FileOf(mutant);
    var programs = telling.Where(program => isOnce || reached[program][mutant.Id])
        .OrderByDescending(program => names.Any(name => cases[program].Source.Contains(name, StringComparison.Ordinal)))
        .ThenByDescending(program => noticed.Contains((file, program)))
        .ThenByDescending(program => weightThere[file][program])
        .ThenByDescending(program => weight[program])
        .ToArray();
    // Those of one file are alike: the second half of what is tried has one of each file after the other.
    var ofEachFile = programs.GroupBy(program => cases[program].File).SelectMany(file => file.Select((program, place) => (program, place))).OrderBy(one => one.place).Select(one => one.program);
    return programs.Take(most / 2).Union(ofEachFile);
}

string FileOf(IMutant mutant) => Path.GetRelativePath(folder, mutant.Mutation.OriginalNode.GetLocation().GetLineSpan().Path);

async Task<bool[]> ReachedAsync(int program)
{
    var result = new bool[mutants.Max(mutant => mutant.Id) + 1];
    change.Reached = result;
    change.Left = int.MaxValue;
    var verdict = await CorpusAnalysis.JudgeAsync(cases[program], CancellationToken.None).ConfigureAwait(false);
    return verdict.IsRight ? result : throw new InvalidOperationException(verdict.Describe());
}

// Where the tests pass with several changes made, they notice none of them.
async Task TestAsync(IMutant[] together)
{
    var pass = await PassAsync(together.Select(mutant => mutant.Id)).ConfigureAwait(false);
    if (pass || together.Length == 1)
    {
        Array.ForEach(together, mutant => Tell(mutant, pass ? null : "noticed by a test"));
        return;
    }

    foreach (var half in together.Chunk((together.Length + 1) / 2))
        await TestAsync(half).ConfigureAwait(false);
}

// Whether the tests of contracts, states, messages and cancellation pass with the changes made; -1 is none.
async Task<bool> PassAsync(IEnumerable<int> changes)
{
    string[] classes = ["*.Contracts.*", "*.StateJoinTests", "*.FindingMessageTests", "*.FindingPathTests", "*.CancellationTests"];
    var start = new ProcessStartInfo(Path.Combine(tests, "MemTrace.Analyzers.Tests"), ["--filter-class", .. classes, "--stop-on-fail", "on"]) { RedirectStandardOutput = true };
    start.Environment[MutatedAnalyzers.Variable] = string.Join(',', changes);
    using var process = Process.Start(start)!;
    await process.StandardOutput.ReadToEndAsync().ConfigureAwait(false);
    await process.WaitForExitAsync().ConfigureAwait(false);
    return process.ExitCode == 0;
}
