using System.Text.RegularExpressions;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>A warning or an error in the output of MSBuild.</summary>
/// <param name="Project">The name of the project, without its extension.</param>
/// <param name="Code">The severity and the id, such as <c>warning MT1001</c>.</param>
/// <param name="Text">The message.</param>
internal sealed partial record BuildMessage(string Project, string Code, string Text)
{
    public static IEnumerable<BuildMessage> Parse(DotNetResult build) =>
        Line()
            .Matches(build.Output)
            .Select(line => new BuildMessage(
                line.Groups["project"].Value,
                line.Groups["code"].Value,
                line.Groups["text"].Value
            ));

    [GeneratedRegex(@": (?<code>(warning|error) \w*): (?<text>.*) \[.*[/\\](?<project>\w+)\.\w+\]")]
    private static partial Regex Line();
}
