using System.CommandLine;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Commands;

/// <summary>The part of a command line that says what is loaded, and how.</summary>
internal sealed class LoadArguments
{
    private readonly Argument<string> _path = new("path")
    {
        Description = "A solution, a solution filter, a project, a folder that has one, or a file-based app.",
        DefaultValueFactory = _ => ".",
    };
    private readonly Option<string[]> _projects = new("--project")
    {
        Description = "Use only this project. May be repeated.",
        HelpName = "NAME",
    };
    private readonly Option<string> _framework = new("--framework", "-f")
    {
        Description = "Use only this target framework.",
        HelpName = "TFM",
    };
    private readonly Option<string> _configuration = new("--configuration", "-c")
    {
        Description = "Use this build configuration, such as Release.",
        HelpName = "NAME",
    };
    private readonly Option<string[]> _properties = new("--property", "-p")
    {
        Description = "Set an MSBuild property. May be repeated.",
        HelpName = "NAME=VALUE",
    };
    private readonly FlagOption _noRestore = new("--no-restore", "Do not restore packages.");

    public LoadArguments(Command command, bool selectsProjects = false)
    {
        command.Add(_path);
        if (selectsProjects)
            command.Add(_projects);
        command.Add(_framework);
        command.Add(_configuration);
        command.Add(_properties);
        command.Add(_noRestore);
    }

    public string PathOf(ParseResult parsed) => parsed.GetRequiredValue(_path);

    /// <summary>The arguments that make another command load the same code.</summary>
    public IEnumerable<string> Repeat(ParseResult parsed)
    {
        var options =
            from option in new Option[] { _projects, _framework, _configuration, _properties }
            from token in parsed.GetResult(option)?.Tokens ?? []
            from word in new[] { option.Name, token.Value }
            select word;
        return PathOf(parsed) is not "." and var path ? options.Prepend(path) : options;
    }

    /// <exception cref="BadInputException">A property has no name or no value.</exception>
    public LoadOptions OptionsOf(ParseResult parsed, Terminal terminal)
    {
        var properties = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var property in parsed.GetValue(_properties) ?? [])
        {
            if (property.Split('=', 2) is not [[_, ..] name, var value])
                throw new BadInputException($"--property needs NAME=VALUE, and got '{property}'.");
            properties[name] = value;
        }

        if (parsed.GetValue(_configuration) is { } configuration)
            properties["Configuration"] = configuration;

        return new()
        {
            Projects = parsed.GetValue(_projects) ?? [],
            Framework = parsed.GetValue(_framework),
            Properties = properties,
            Restores = !parsed.GetValue(_noRestore),
            OnStep = terminal.ShowProgress,
        };
    }
}
