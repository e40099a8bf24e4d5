using System.CommandLine;

namespace MemTrace.Tool.Commands;

/// <summary>An option whose values are the names of an enum, in lower case. The first is the default.</summary>
internal sealed class ChoiceOption<T> : Option<string>
    where T : struct, Enum
{
    public ChoiceOption(string name, string description)
        : base(name)
    {
        string[] values = [.. Enum.GetNames<T>().Select(value => value.ToLowerInvariant())];
        Description = description;
        DefaultValueFactory = _ => values[0];
        this.AcceptOnlyFromAmong(values);
    }

    public T Read(ParseResult parsed) => Enum.Parse<T>(parsed.GetRequiredValue(this), ignoreCase: true);

    /// <summary>Without the option, the file's extension chooses the value that has its name.</summary>
    public T Read(ParseResult parsed, string? outputFile)
    {
        bool isGiven = parsed.GetResult(this) is { Implicit: false };
        string? extension = isGiven ? null : Path.GetExtension(outputFile);
        return Enum.GetValues<T>()
            .FirstOrDefault(value => $".{value}".Equals(extension, StringComparison.OrdinalIgnoreCase), Read(parsed));
    }
}
