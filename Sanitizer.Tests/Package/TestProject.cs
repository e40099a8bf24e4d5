namespace MemTrace.Sanitizer.Tests.Package;

/// <summary>One pair of test framework and runner that compiles Programs/Tests.</summary>
/// <param name="Name">The framework and the runner.</param>
/// <param name="Symbol">The preprocessor symbol of the framework.</param>
/// <param name="Packages">Each one as id/version.</param>
internal sealed record TestProject(string Name, string Symbol, params string[] Packages)
{
    private const string TestSdk = "Microsoft.NET.Test.Sdk/17.14.1";
    private const string XunitAdapter = "xunit.runner.visualstudio/3.1.5";

    // These versions bring both major versions of Microsoft.Testing.Platform.
    public static IReadOnlyList<TestProject> All { get; } =
    [
        new("Xunit2OnVSTest", "XUNIT", "xunit/2.9.3", XunitAdapter, TestSdk),
        new("Xunit3OnVSTest", "XUNIT", "xunit.v3/3.2.2", XunitAdapter, TestSdk),
        new("Xunit3OnPlatform", "XUNIT", "xunit.v3/4.0.2"),
        new("NUnitOnVSTest", "NUNIT", "NUnit/3.14.0", "NUnit3TestAdapter/4.6.0", TestSdk),
        new("NUnitOnPlatform", "NUNIT", "NUnit/4.4.0", "NUnit3TestAdapter/5.2.0", TestSdk),
        new("MSTestOnVSTest", "MSTEST", "MSTest/3.11.1"),
        new("MSTestOnPlatform", "MSTEST", "MSTest/4.0.2"),
    ];

    public bool UsesPlatform => Name.EndsWith("Platform", StringComparison.Ordinal);

    public static TestProject Named(string name) => All.Single(project => project.Name == name);

    public string[] Filter(string[] classes) =>
        UsesPlatform && Symbol == "XUNIT"
            ? ["--filter-class", .. classes]
            : ["--filter", string.Join('|', classes.Select(name => $"FullyQualifiedName~{name}"))];
}
