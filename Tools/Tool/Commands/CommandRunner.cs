using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Commands;

/// <summary>Runs a command line, and shows bad input as a message without a stack trace.</summary>
/// <param name="usage">The line before the errors of a command line that cannot be parsed. A subcommand gets its own.</param>
internal sealed class CommandRunner(string usage)
{
    public async Task<int> RunAsync(Command command, string[] args, TextWriter output, TextWriter error)
    {
        try
        {
            var parsed = WithUnknownOptionLast(command.Parse(args));
            if (parsed.Action is ParseErrorAction hints)
            {
                error.WriteLine(string.Join('\n', [UsageOf(parsed), .. parsed.Errors.Select(Describe).Distinct()]));

                // The parser writes its errors to the second stream, and similar names to the first.
                hints.ShowHelp = false;
                parsed.Invoke(new() { Output = error, Error = TextWriter.Null });
                return ExitCode.NotChecked;
            }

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
            return ExitCode.NotChecked;
        }
    }

    /// <summary>
    /// The parser takes an unknown option for an argument, and then blames the real argument that follows. It rejects the
    /// option itself once all arguments have a value.
    /// </summary>
    private static ParseResult WithUnknownOptionLast(ParseResult parsed)
    {
        var (root, chosen) = (parsed.RootCommandResult.Command, parsed.CommandResult.Command);
        var unknown = parsed
            .CommandResult.Children.OfType<ArgumentResult>()
            .SelectMany(argument => argument.Tokens)
            .FirstOrDefault(word => word.Value.StartsWith('-') && !Path.Exists(word.Value));
        return unknown is null
            ? parsed
            : root.Parse([chosen.Name, .. chosen.Arguments.Select(_ => "."), unknown.Value]);
    }

    /// <summary>The parser's message for a wrong value does not name its option.</summary>
    private static string Describe(ParseError error) =>
        error.SymbolResult is OptionResult { Option.Name: var name }
        && !error.Message.Contains(name, StringComparison.Ordinal)
            ? $"{name}: {error.Message}"
            : error.Message;

    private string UsageOf(ParseResult parsed)
    {
        var (root, chosen) = (parsed.RootCommandResult.Command, parsed.CommandResult.Command);
        if (chosen == root)
            return usage;

        var arguments = chosen.Arguments.Select(argument =>
            argument.HasDefaultValue ? $"[{argument.Name}]" : argument.Name
        );
        return $"Usage: {root.Name} {chosen.Name} {string.Join(' ', arguments).ToUpperInvariant()} [options]. Add --help to list the options.";
    }
}
