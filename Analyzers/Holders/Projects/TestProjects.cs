using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Recognizes test projects. A test takes a copy to look at it, and no trace needs those bytes.</summary>
internal static class TestProjects
{
    /// <param name="declared">The MSBuild property <c>IsTestProject</c>, if it is set.</param>
    /// <param name="references">The names of the assemblies that the project references.</param>
    public static bool IsTest(bool? declared, IEnumerable<string> references) =>
        declared ?? references.Any(IsTestFramework);

    public static bool IsTest(Compilation project, AnalyzerOptions options) =>
        IsTest(
            BuildProperties.IsTestProject(options),
            project.ReferencedAssemblyNames.Select(assembly => assembly.Name)
        );

    /// <summary>Whether <c>.editorconfig</c> gives a rule its own severity in a file, which turns it on in a test. A mode sets only global severities.</summary>
    public static bool TurnsOn(Compilation project, SyntaxTree file, string rule) =>
        project.Options.SyntaxTreeOptionsProvider is { } severities
        && severities.TryGetDiagnosticValue(file, rule, default, out var severity)
        && severity != ReportDiagnostic.Default;

    private static bool IsTestFramework(string assembly) =>
        assembly
            is "xunit.core"
                or "xunit.v3.core"
                or "nunit.framework"
                or "TUnit.Core"
                or "MSTest.TestFramework"
                or "Microsoft.VisualStudio.TestPlatform.TestFramework";
}
