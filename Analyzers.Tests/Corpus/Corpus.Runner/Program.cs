using System.Collections.Concurrent;
using System.Diagnostics;
using MemTrace.Analyzers.Tests.Corpus;
using MemTrace.Analyzers.Tests.Corpus.Styles;

// Usage: [--list] [--compile-only] [--compiled] [--oblivious] [--slowest[=N]] [--styles[=NAME,…]] [--sample=FIRST/OF] [part of a case's display name]...
// Prints each case that is decided wrong, with what is unexpected and what is missing. Exit code 1 if there is one.
// --compiled: the vocabulary is compiled with each case. --oblivious: nullable reference types are off.
// --slowest: names the cases that took longest, ten or so many, compilation included.
// --styles: decides the cases in other styles instead, all or those named, and prints each program whose verdict has moved. --sample: takes one case of so many.
var list = args.Contains("--list");
var compileOnly = args.Contains("--compile-only");
var parts = args.Where(argument => !argument.StartsWith("--", StringComparison.Ordinal)).ToArray();
CorpusCompiler.Project =
    (args.Contains("--compiled") ? CorpusProject.VocabularyIsCompiled : CorpusProject.Default) |
    (args.Contains("--oblivious") ? CorpusProject.NullableIsOff : CorpusProject.Default);
var sample = (Option("--sample") ?? ["1", "1"]).Select(int.Parse).ToArray();
var limit = TimeSpan.FromSeconds(60);

var cases = CorpusFile.All
    .Where(@case => parts.Length == 0 || parts.Any(part => @case.DisplayName.Contains(part, StringComparison.OrdinalIgnoreCase)))
    .Where((_, place) => place % sample[1] == sample[0] % sample[1])
    .ToArray();
if (list)
{
    foreach (var @case in cases)
        Console.WriteLine($"{@case.DisplayName}  {string.Join(' ', @case.Expected.Select(mark => mark.Id).DefaultIfEmpty("silent"))}");
    return 0;
}

if (Option("--styles") is { } named)
{
    var (compared, moved) = (0, 0);
    var lists = Style.Lists.Select(styles => styles.Where(style => named is [] || named.Contains(style.Name)).ToArray());
    await Parallel.ForEachAsync(cases.Where(StyleCheck.AppliesTo).SelectMany(@case => lists.Select(styles => (@case, styles))), async (one, cancellation) =>
    {
        if (await StyleCheck.MovedAsync(one.@case, one.styles, cancellation).ConfigureAwait(false) is not { } found)
            return;
        Interlocked.Increment(ref compared);
        Interlocked.Add(ref moved, Math.Min(found.Count, 1));
        foreach (var verdict in found)
            Console.WriteLine($"=== {verdict.Describe()}\n{verdict.Case.Source.TrimEnd()}");
    }).ConfigureAwait(false);
    Console.WriteLine($"{compared} programs in other styles, {moved} verdicts moved");
    return moved == 0 ? 0 : 1;
}

var verdicts = new ConcurrentDictionary<CorpusCase, CorpusVerdict>();
var times = new ConcurrentDictionary<CorpusCase, TimeSpan>();
await Parallel.ForEachAsync(cases, async (@case, _) =>
{
    var start = Stopwatch.GetTimestamp();
    verdicts[@case] = await JudgeInTimeAsync(@case);
    times[@case] = Stopwatch.GetElapsedTime(start);
}).ConfigureAwait(false);

var wrong = cases.Select(@case => verdicts[@case]).Where(verdict => !verdict.IsRight).ToArray();
foreach (var verdict in wrong)
    Console.WriteLine(verdict.Describe());
if (Option("--slowest") is { } shown)
{
    foreach (var (@case, time) in times.OrderByDescending(pair => pair.Value).Take(shown.Select(int.Parse).FirstOrDefault(10)))
        Console.WriteLine($"{time.TotalMilliseconds,8:0} ms  {@case.DisplayName}");
}

if (cases.Count(@case => @case.Directives.Known is not null) is > 0 and var known)
    Console.WriteLine($"{known} known to be decided wrong");
Console.WriteLine($"{cases.Length - wrong.Length} right, {wrong.Length} wrong");
return wrong.Length == 0 ? 0 : 1;

// The values behind an option's name; null where it is not given.
string[]? Option(string name) => args.Select(argument => argument.Split('=', '/', ',')).FirstOrDefault(words => words[0] == name)?[1..];

// A case that hangs is named and given up; its thread is left behind, since nothing can stop it, and ends with the process.
async Task<CorpusVerdict> JudgeInTimeAsync(CorpusCase @case)
{
    using var cancellation = new CancellationTokenSource();
    var judging = Task.Run(() => compileOnly
        ? Task.FromResult(CorpusAnalysis.Compile(@case, cancellation.Token))
        : CorpusAnalysis.JudgeAsync(@case, cancellation.Token));
    try
    {
        return await judging.WaitAsync(limit).ConfigureAwait(false);
    }
    catch (TimeoutException)
    {
        Console.WriteLine($"{@case.DisplayName} takes over {limit.TotalSeconds} s");
        await cancellation.CancelAsync().ConfigureAwait(false);
        return new CorpusVerdict(@case, ["takes too long"], [], []);
    }
}
