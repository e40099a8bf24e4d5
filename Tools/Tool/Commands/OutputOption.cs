using System.CommandLine;

namespace MemTrace.Tool.Commands;

/// <summary><c>--output</c></summary>
internal sealed class OutputOption : Option<string>
{
    public OutputOption()
        : base("--output")
    {
        Description = "Write the report to a file, and print it as text.";
        HelpName = "FILE";
    }
}
