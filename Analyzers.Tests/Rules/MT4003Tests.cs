using MemTrace.Analyzers.Rules.Configuration;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Testing;
using Microsoft.CodeAnalysis.Testing;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT4003Tests
{
    [Theory]
    [InlineData("true")]
    [InlineData("al")]
    [InlineData("all:warning")]
    public Task InvalidValue_IsReportedOnceForAllFiles(string value) =>
        VerifyAsync($"[*.cs]\nmemtrace.exceptions = {value}", value);

    [Fact]
    public Task TwoInvalidValues_AreEachReported() =>
        VerifyAsync("[*.cs]\nmemtrace.exceptions = al\n[B.cs]\nmemtrace.exceptions = every", "al", "every");

    [Fact]
    public Task InvalidValueInGlobalConfig_IsReported() =>
        VerifyAsync("is_global = true\nmemtrace.exceptions = al", "al");

    [Theory]
    [InlineData("memtrace.exceptions = explicit")]
    [InlineData("memtrace.exceptions = ALL")]
    [InlineData("memtrace.exceptions = unset")]
    [InlineData("indent_size = 4")]
    public Task ValidValue_IsSilent(string line) => VerifyAsync($"[*.cs]\n{line}");

    [Fact]
    public Task InvalidPoolsValue_IsReported() =>
        VerifyOptionAsync(
            "is_global = true\nbuild_property.memtracepools = yes",
            "build_property.MemTracePools",
            "'true' or 'false'",
            ["yes"]
        );

    private static Task VerifyAsync(string configuration, params string[] invalidValues) =>
        VerifyOptionAsync(configuration, "memtrace.exceptions", "'explicit' or 'all'", invalidValues);

    private static Task VerifyOptionAsync(
        string configuration,
        string option,
        string validValues,
        string[] invalidValues
    )
    {
        var test = new CSharpAnalyzerTest<MT4003InvalidOption, DefaultVerifier>
        {
            ReferenceAssemblies = new ReferenceAssemblies("net11.0"),
            CompilerDiagnostics = CompilerDiagnostics.None,
            TestState =
            {
                Sources = { ("/A.cs", ""), ("/B.cs", ""), ("/C.cs", "") },
                AnalyzerConfigFiles = { ("/.editorconfig", configuration) },
            },
        };
        test.ExpectedDiagnostics.AddRange(
            invalidValues.Select(value =>
                new DiagnosticResult("MT4003", DiagnosticSeverity.Warning).WithMessage(
                    $"The option '{option}' has the invalid value '{value}'. Set it to {validValues} in .editorconfig or .globalconfig."
                )
            )
        );
        return test.RunAsync(TestContext.Current.CancellationToken);
    }
}
