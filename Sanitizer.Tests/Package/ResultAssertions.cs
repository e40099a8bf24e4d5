using MemTrace.Tour.Sdk;

namespace MemTrace.Sanitizer.Tests.Package;

/// <summary>Assertions that show the whole output when they fail.</summary>
internal static class ResultAssertions
{
    public static void Passed(this DotNetResult result, params string[] texts) => result.EndedWith(0).Printed(texts);

    public static void Failed(this DotNetResult result, params string[] texts)
    {
        Assert.True(result.ExitCode != 0, $"The command passed:\n{result.Output}");
        result.Printed(texts);
    }

    private static void Printed(this DotNetResult result, string[] texts)
    {
        foreach (string text in texts)
            Assert.True(
                result.Output.Contains(text, StringComparison.Ordinal),
                $"'{text}' is not in:\n{result.Output}"
            );
    }
}
