using System.CommandLine;

namespace MemTrace.Tool.Explain;

/// <summary>The part of the command line that this program shares with <c>memtrace explain</c>.</summary>
internal sealed class ExplainArguments
{
    public Argument<string> Member { get; } = new("member") { Description = "Method, Type.Method or Type.Field." };

    public Option<bool> Brief { get; } = Flag("--brief", "Leave out the analyzer's internal steps.");

    public Option<bool> Stats { get; } =
        Flag("--stats", "Also print how many steps the analysis took for each member.");

    public ExplainRequest Read(ParseResult parsed) =>
        new(parsed.GetRequiredValue(Member), parsed.GetValue(Brief), parsed.GetValue(Stats));

    private static Option<bool> Flag(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.Zero };
}

/// <summary>Which member to explain, and how fully.</summary>
internal sealed record ExplainRequest(string Member, bool IsBrief, bool ShowsCost);
