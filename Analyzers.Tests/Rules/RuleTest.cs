using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Testing;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Testing;
using MemTrace.Analyzers.Tests.Support;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>
/// Runs one rule over a source that may use the test vocabulary. What the rule must find is marked: <c>{|MT3002:Take|}</c>.
/// References are those of the running framework and of the MemTrace runtime; nothing is downloaded.
/// </summary>
internal sealed class RuleTest<TAnalyzer> : CSharpAnalyzerTest<TAnalyzer, DefaultVerifier>
    where TAnalyzer : DiagnosticAnalyzer, new()
{
    private RuleTest(string source)
    {
        ReferenceAssemblies = new ReferenceAssemblies("net11.0");
        TestState.AdditionalReferences.AddRange(TestCompilation.Empty.References);
        TestState.Sources.Add(("/Test.cs", source));
        TestState.Sources.Add(("/Vocabulary.cs", TestCompilation.Empty.SyntaxTrees[0].ToString()));
        CompilerDiagnostics = CompilerDiagnostics.Errors;
    }

    /// <summary>Checks that the rule finds what is marked, and nothing else.</summary>
    public static Task VerifyAsync(string source, params IEnumerable<(string Name, string Text)> additionalFiles) => VerifyAsync([source], additionalFiles);

    /// <summary>The same, with several source files.</summary>
    public static Task VerifyAsync(IReadOnlyList<string> sources, params IEnumerable<(string Name, string Text)> additionalFiles)
    {
        var test = new RuleTest<TAnalyzer>(sources[0]);
        foreach (var (source, index) in sources.Skip(1).Select((source, index) => (source, index)))
            test.TestState.Sources.Add(($"/Test{index + 1}.cs", source));
        foreach (var (name, text) in additionalFiles)
            test.TestState.AdditionalFiles.Add(("/" + name, text));
        return test.RunAsync(TestContext.Current.CancellationToken);
    }

    /// <summary>Checks the messages of the findings at <c>{|#0:code|}</c>, <c>{|#1:code|}</c> and so on, with <c>MemTracePools</c> set.</summary>
    public static Task VerifyMessagesAsync(string source, string[] messages, string pools = "true", string annotations = "")
    {
        var test = new RuleTest<TAnalyzer>(source);
        test.TestState.AnalyzerConfigFiles.Add(("/.globalconfig", $"is_global = true\nbuild_property.MemTracePools = {pools}"));
        test.TestState.AdditionalFiles.Add(("/MemTrace.Annotations.txt", annotations));
        var finding = new DiagnosticResult(new TAnalyzer().SupportedDiagnostics[0]).WithOptions(DiagnosticOptions.IgnoreAdditionalLocations);
        test.ExpectedDiagnostics.AddRange(messages.Select((message, index) => finding.WithLocation(index).WithMessage(message)));
        return test.RunAsync(TestContext.Current.CancellationToken);
    }

    protected override ParseOptions CreateParseOptions() => new CSharpParseOptions(LanguageVersion.Preview, DocumentationMode.None);
}
