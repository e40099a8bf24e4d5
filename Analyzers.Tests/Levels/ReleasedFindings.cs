using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Programs;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Levels;

/// <summary>What the release of the default level finds in each stored program. The comments in a program can change, and this record cannot.</summary>
/// <remarks>A line has the name of a program, and the id of each warning and each MT5001.</remarks>
internal static class ReleasedFindings
{
    private const string Undecided = "MT5001";

    private static readonly Dictionary<string, string[]> s_ofProgram = File.ReadLines(
            Path.Combine(Repository.Folder, "Analyzers.Tests", "Levels", "Released", "0.8.txt")
        )
        .Select(line => line.Split(' '))
        .ToDictionary(words => words[0], words => words[1..]);

    public static IEnumerable<string> Programs => s_ofProgram.Keys;

    /// <summary>The ids that the promise is about.</summary>
    public static List<string> IdsIn(IEnumerable<Diagnostic> findings) =>
        [
            .. findings
                .Where(finding => finding.DefaultSeverity >= DiagnosticSeverity.Warning || finding.Id == Undecided)
                .Select(finding => finding.Id)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>The findings that the release has, and these lack.</summary>
    public static List<string> LostIn(StoredProgram program, IEnumerable<Diagnostic> findings) =>
        Without(s_ofProgram[program.Name], IdsIn(findings));

    /// <summary>The findings that the release lacks.</summary>
    public static List<string> NewIn(StoredProgram program, IEnumerable<Diagnostic> findings) =>
        Without(IdsIn(findings), s_ofProgram[program.Name]);

    /// <summary>Fails if a program gains a finding at the released level. Only MT5001 may come, in place of a warning.</summary>
    public static void AssertNoneIsNew(StoredProgram program, IReadOnlyCollection<Diagnostic> findings)
    {
        if (!s_ofProgram.ContainsKey(program.Name))
            return;

        var endedWarnings = LostIn(program, findings).Where(id => id != Undecided);
        var added = Without(NewIn(program, findings), endedWarnings.Select(_ => Undecided));
        Assert.True(added is [], $"Level 0.8 gains {string.Join(", ", added)}. A new finding needs a new level.");
    }

    private static List<string> Without(IEnumerable<string> ids, IEnumerable<string> removed)
    {
        var left = ids.ToList();
        foreach (var id in removed)
            left.Remove(id);
        return left;
    }
}
