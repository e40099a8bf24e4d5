using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using MemTrace.Tool.Explain;

namespace MemTrace.Tool.Commands;

/// <summary>What the help says about a command after its options.</summary>
internal interface IHasHelp
{
    /// <summary>Whole command lines. The first is also in the help of <c>memtrace</c> itself.</summary>
    string[] Examples { get; }

    /// <summary>What each exit code means, or null if the command never gives it.</summary>
    (string Success, string? Findings, string NotChecked) ExitCodes { get; }
}

/// <summary>Prints the parser's own help, and then examples and exit codes.</summary>
internal sealed class HelpWithExamples : SynchronousCommandLineAction
{
    private readonly HelpAction _standard = new();

    /// <summary>A command shows its help without its required arguments.</summary>
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var exitCode = _standard.Invoke(parseResult);
        var (command, output) = (parseResult.CommandResult.Command, parseResult.InvocationConfiguration.Output);
        if (command is IHasHelp help)
            WriteFor(help, output);
        else
            WriteOverview(command.Subcommands, output);
        return exitCode;
    }

    private static void WriteFor(IHasHelp command, TextWriter output)
    {
        var (success, findings, notChecked) = command.ExitCodes;
        output.WriteSection("Examples", command.Examples);
        output.WriteSection(
            "Exit codes",
            [
                $"{ExitCode.Success}  {success}",
                .. findings is null ? [] : new[] { $"{ExitCode.Findings}  {findings}" },
                $"{ExitCode.NotChecked}  {notChecked}",
            ]
        );
    }

    private static void WriteOverview(IList<Command> commands, TextWriter output)
    {
        var findings =
            from command in commands
            let meaning = ((IHasHelp)command).ExitCodes.Findings
            where meaning is not null
            select $"{ExitCode.Findings}  {command.Name}: {meaning}";
        output.WriteSection("Examples", commands.Cast<IHasHelp>().Select(command => command.Examples[0]));
        output.WriteSection(
            "Exit codes",
            [
                $"{ExitCode.Success}  Success.",
                .. findings,
                $"{ExitCode.NotChecked}  An argument is wrong, or the command could not read all code.",
            ]
        );
        output.WriteLine("Add --help to a command to list its options.");
    }
}
