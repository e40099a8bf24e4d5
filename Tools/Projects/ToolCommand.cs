using System.CommandLine;

namespace MemTrace.Projects;

/// <summary>The command line that the tools share: a path, and the settings to add to the projects there.</summary>
public sealed class ToolCommand
{
    private readonly RootCommand _command;
    private readonly string _usage;
    private readonly Argument<string> _path = new("path")
    {
        Description = "A solution, a project, or a folder that has one.",
    };
    private readonly Option<bool> _pools = new("--pools")
    {
        Description = "Check buffers from ArrayPool<T> and MemoryPool<T>, as MemTracePools does.",
        Arity = ArgumentArity.Zero,
    };
    private readonly Option<string[]> _annotations = new("--annotations")
    {
        Description = "Add an annotation file to each project. May be repeated.",
        HelpName = "FILE",
    };

    /// <param name="description">What the tool does.</param>
    /// <param name="usage">The command and its arguments, without the options.</param>
    /// <param name="arguments">The arguments after the path.</param>
    public ToolCommand(string description, string usage, params Argument[] arguments)
    {
        _usage = $"Usage: {usage} [--pools] [--annotations FILE]";
        _command = new(description) { _path, _pools, _annotations };
        foreach (var argument in arguments)
            _command.Add(argument);
    }

    /// <summary>Returns 0 if the action ran to its end, and 1 for bad input.</summary>
    public async Task<int> RunAsync(
        string[] args,
        TextWriter output,
        TextWriter error,
        Func<string, AddedSettings, ParseResult, Task> action
    )
    {
        _command.SetAction(
            (parsed, _) =>
                action(
                    parsed.GetRequiredValue(_path),
                    new(parsed.GetValue(_pools), parsed.GetValue(_annotations) ?? []),
                    parsed
                )
        );
        try
        {
            var parsed = _command.Parse(args);
            if (parsed.Errors.Count > 0)
                throw new BadInputException(
                    string.Join('\n', [_usage, .. parsed.Errors.Select(one => one.Message).Distinct()])
                );
            return await parsed.InvokeAsync(
                new()
                {
                    Output = output,
                    Error = error,
                    EnableDefaultExceptionHandler = false,
                    ProcessTerminationTimeout = null,
                }
            );
        }
        catch (BadInputException failure)
        {
            error.WriteLine(failure.Message);
            return 1;
        }
    }
}
