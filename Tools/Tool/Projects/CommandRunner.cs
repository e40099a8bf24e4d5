using System.CommandLine;
using System.CommandLine.Parsing;
using MemTrace.Analyzers.Contracts.Lookup;

namespace MemTrace.Tool.Projects;

/// <summary>Runs a command line, and shows bad input as a message without a stack trace.</summary>
/// <param name="usage">The line before the errors of a command line that cannot be parsed. A subcommand gets its own.</param>
internal sealed class CommandRunner(string usage)
{
    public async Task<int> RunAsync(Command command, string[] args, TextWriter output, TextWriter error)
    {
        try
        {
            var parsed = command.Parse(args);
            if (UnknownOption(parsed) is { } unknown)
                throw new BadInputException(
                    $"{UsageOf(parsed)}\n'{unknown}' is not an option.{Suggestion(unknown, parsed)}"
                );
            if (parsed.Errors.Count > 0)
                throw new BadInputException(
                    string.Join('\n', [UsageOf(parsed), .. parsed.Errors.Select(Describe).Distinct()])
                        + parsed
                            .UnmatchedTokens.Select(word => Suggestion(word, parsed))
                            .FirstOrDefault(text => text is not "")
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
            return ExitCode.NotChecked;
        }
    }

    /// <summary>The parser takes an unknown option for an argument, and then blames the real argument that follows.</summary>
    private static string? UnknownOption(ParseResult parsed) =>
        parsed
            .CommandResult.Children.OfType<ArgumentResult>()
            .SelectMany(argument => argument.Tokens)
            .Select(token => token.Value)
            .FirstOrDefault(word => word.StartsWith('-') && !Path.Exists(word));

    /// <summary>A question that names the nearest command or option. Empty if none is near.</summary>
    private static string Suggestion(string word, ParseResult parsed)
    {
        const int MaxSlips = 2;
        var command = parsed.CommandResult.Command;
        var written = word.Split('=', ':')[0].TrimStart('-');
        var near =
            from name in command
                .Subcommands.Concat<Symbol>(command.Options)
                .Select(symbol => symbol.Name)
                .Append("--help")
            let distance = Typos.Distance(written, name.TrimStart('-'))
            where distance <= Math.Min(MaxSlips, written.Length / 2)
            orderby distance
            select $" Did you mean '{name}'?";
        return near.FirstOrDefault("");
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
