namespace MemTrace.Analyzers.Tests.Services;

/// <summary>A whole correct program in <c>Name.service</c>, and the faults for it in <c>Name.faults</c>.</summary>
internal sealed record Service(string Source, IReadOnlyList<ServiceFault> Faults)
{
    public static Service Read(string name)
    {
        var path = Path.Combine(Repository.Folder, "Analyzers.Tests", "Services", name);
        var faults = ("\n" + Text(".faults")).Split("\n=== ").Skip(1).Select(ServiceFault.Parse);
        return new(Text(".service"), [.. faults]);

        string Text(string extension) => File.ReadAllText(path + extension).ReplaceLineEndings("\n");
    }
}

/// <summary>
/// Its text is a line <c>name: result</c> and a description. Each edit follows as <c>&lt;&lt;&lt;</c>, the old lines,
/// <c>&gt;&gt;&gt;</c> and the new lines.
/// </summary>
/// <param name="Name">What is wrong.</param>
/// <param name="Result">The rules that the fault adds to those of the correct program, or <see cref="Silent"/>.</param>
/// <param name="Edits">They put the fault into the program.</param>
internal sealed record ServiceFault(string Name, string Result, IReadOnlyList<(string Old, string New)> Edits)
{
    public const string Silent = "silent";

    public static ServiceFault Parse(string text)
    {
        var parts = text.TrimEnd('\n').Split("\n<<<");
        var head = parts[0].Split('\n')[0].Split(": ");
        var edits = parts.Skip(1).Select(edit => edit.Split("\n>>>")).Select(sides => (sides[0], sides[1]));
        return new(head[0], head[1], [.. edits]);
    }

    public string ApplyTo(string source)
    {
        foreach (var (old, replacement) in Edits)
        {
            var around = source.Split(old);
            Assert.True(around.Length == 2, $"{Name}: the program has these lines {around.Length - 1} times:{old}");
            source = string.Join(replacement, around);
        }

        return source;
    }
}
