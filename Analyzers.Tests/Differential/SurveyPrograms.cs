using System.Globalization;
using MemTrace.Analyzers.Tests.Differential.Programs;

namespace MemTrace.Analyzers.Tests.Differential;

/// <summary>The programs of a long run. The generators take turns, and the environment can choose the range.</summary>
internal static class SurveyPrograms
{
    public static IEnumerable<ProofProgram> Generate(int defaultCount)
    {
        Func<int, ProofProgram>[] generators = [.. DifferentialTests.Generators.Values];
        return Numbers(defaultCount)
            .Select(number => generators[number % generators.Length](1 + number / generators.Length));
    }

    public static IEnumerable<int> Numbers(int defaultCount) =>
        Environment
            .GetEnvironmentVariable("MEMTRACE_SURVEY_NUMBERS")
            ?.Split(',')
            .Select(number => int.Parse(number, CultureInfo.InvariantCulture))
        ?? Enumerable.Range(Setting("MEMTRACE_SURVEY_FIRST", 0), Setting("MEMTRACE_SURVEY_PROGRAMS", defaultCount));

    private static int Setting(string name, int otherwise) =>
        Environment.GetEnvironmentVariable(name) is { } value
            ? int.Parse(value, CultureInfo.InvariantCulture)
            : otherwise;
}
