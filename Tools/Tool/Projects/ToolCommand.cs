using System.CommandLine;

namespace MemTrace.Tool.Projects;

/// <summary>The command line that Coverage and Explain share: a path, and the settings to add to the projects there.</summary>
/// <param name="description">What the tool does.</param>
/// <param name="usage">The command and its arguments, without the shared options.</param>
internal sealed class ToolCommand(string description, string usage)
{
    /// <summary>The arguments after the path.</summary>
    public Argument[] Arguments { get; init; } = [];

    /// <summary>The options beside the shared ones.</summary>
    public Option[] Options { get; init; } = [];

    /// <summary>Returns 0 if the action ran to its end, and 1 for bad input.</summary>
    public Task<int> RunAsync(
        string[] args,
        TextWriter output,
        TextWriter error,
        Func<string, AddedSettings, ParseResult, Task> action
    )
    {
        var path = new Argument<string>("path") { Description = "A solution, a project, or a folder that has one." };
        var settings = new SettingsOptions();
        var command = new RootCommand(description) { path, settings.Pools, settings.Annotations };
        Array.ForEach(Arguments, command.Add);
        Array.ForEach(Options, command.Add);
        command.SetAction((parsed, _) => action(parsed.GetRequiredValue(path), settings.Read(parsed), parsed));
        return new CommandRunner($"Usage: {usage} [--pools] [--annotations FILE]", badInputExitCode: 1).RunAsync(
            command,
            args,
            output,
            error
        );
    }
}
