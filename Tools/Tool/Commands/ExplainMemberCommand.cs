using System.CommandLine;
using MemTrace.Explain;
using MemTrace.Projects;

namespace MemTrace.Tool.Commands;

/// <summary><c>memtrace explain</c></summary>
internal sealed class ExplainMemberCommand : Command
{
    public ExplainMemberCommand(Terminal terminal)
        : base("explain", ExplainCommand.Description)
    {
        var path = new Argument<string>("path")
        {
            Description = "A C# file, a project, a solution, or a folder that has one.",
        };
        var (member, stats, settings) = (
            ExplainCommand.MemberArgument(),
            ExplainCommand.StatsOption(),
            new SettingsOptions()
        );
        Array.ForEach<Argument>([path, member], Add);
        Array.ForEach<Option>([settings.Pools, settings.Annotations, stats], Add);
        SetAction(
            (parsed, _) =>
                ExplainCommand.ExplainAsync(
                    parsed.GetRequiredValue(path),
                    settings.Read(parsed),
                    new() { OnStep = terminal.ShowProgress, OnEnd = terminal.HideProgress },
                    parsed.GetRequiredValue(member),
                    parsed.GetValue(stats),
                    terminal.Output
                )
        );
    }
}
