using System.CommandLine;
using System.CommandLine.Help;
using System.Runtime.InteropServices;
using MemTrace.Tool.Commands;

namespace MemTrace.Tool;

/// <summary>The command <c>memtrace</c>.</summary>
internal static class Program
{
    private const string Usage =
        "Usage: memtrace init|check|measure|fix|map|explain|test [options]. Add --help to list the options.";

    public static Task<int> RunAsync(string[] args, Terminal terminal)
    {
        if (args is ["help", .. var topic])
            args = [.. topic, "--help"];

        // The parser would take the first argument after '--' for the path.
        var end = args is ["test", ..] && Array.IndexOf(args, "--") is > 0 and var separator ? separator : args.Length;

        var explain = new ExplainMemberCommand(terminal);

        // A RootCommand would take the name of the assembly.
        var root = new Command(
            ToolCommand.Name,
            "Finds cached bytes that your code keeps and never counts. It also checks byte counters and pooled buffers."
        )
        {
            new InitCommand(terminal),
            new CheckCommand(terminal),
            new MeasureCommand(terminal),
            new FixCommand(terminal),
            new MapCommand(terminal),
            explain,
            new TestCommand(terminal, [.. args.Skip(end + 1)]),
            new HelpOption { Action = new HelpWithExamples() },
            new VersionOption(),
        };
        return new CommandRunner(Usage).RunAsync(
            root,
            explain.WithDefaultPath(args[..end]),
            terminal.Output,
            terminal.Error
        );
    }

    private static async Task<int> Main(string[] args)
    {
        // A shell gives these exit codes to a process that does not handle the signal.
        using var hangUp = Cleanup.RunOn(PosixSignal.SIGHUP, exitCode: 129);
        using var interrupt = Cleanup.RunOn(PosixSignal.SIGINT, exitCode: 130);
        using var termination = Cleanup.RunOn(PosixSignal.SIGTERM, exitCode: 143);
        return await RunAsync(args, Terminal.OfConsole());
    }
}
