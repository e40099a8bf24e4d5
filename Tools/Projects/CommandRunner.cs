using System.CommandLine;

namespace MemTrace.Projects;

/// <summary>Runs a command line, and shows bad input as a message without a stack trace.</summary>
/// <param name="usage">The line before the errors of a command line that cannot be parsed.</param>
/// <param name="badInputExitCode">The exit code for those, and for a <see cref="BadInputException"/>.</param>
public sealed class CommandRunner(string usage, int badInputExitCode)
{
    public async Task<int> RunAsync(Command command, string[] args, TextWriter output, TextWriter error)
    {
        try
        {
            var parsed = command.Parse(args);
            if (parsed.Errors.Count > 0)
                throw new BadInputException(
                    string.Join('\n', [usage, .. parsed.Errors.Select(one => one.Message).Distinct()])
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
            return badInputExitCode;
        }
    }
}
