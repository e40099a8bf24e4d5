using System.CommandLine;
using MemTrace.Tool.Explain;
using MemTrace.Tool.Projects;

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
        var (arguments, settings) = (new ExplainArguments(), new SettingsOptions());
        Array.ForEach<Argument>([path, arguments.Member], Add);
        Array.ForEach<Option>([.. settings.All, arguments.Brief, arguments.Stats], Add);
        SetAction(
            (parsed, _) =>
                ExplainCommand.ExplainAsync(
                    parsed.GetRequiredValue(path),
                    settings.Read(parsed),
                    new() { OnStep = terminal.ShowProgress, OnEnd = terminal.HideProgress },
                    arguments.Read(parsed),
                    terminal.Output
                )
        );
    }
}
