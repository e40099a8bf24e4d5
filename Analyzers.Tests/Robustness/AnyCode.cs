using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Robustness;

/// <summary>Runs all rules over code of any kind, and holds what must hold whatever the code is.</summary>
internal static class AnyCode
{
    /// <summary>Analyses the source as a test program, whether it compiles or not.</summary>
    public static Task AssertSoundAsync(string source) => AssertSoundAsync(TestCompilation.Create(source).Compilation, source);

    /// <summary>No rule crashes, and every finding stands in code that exists.</summary>
    public static async Task AssertSoundAsync(Compilation compilation, string about)
    {
        var found = await compilation.WithAnalyzers(AllAnalyzers.Instances, AllAnalyzers.OfOneBuild()).GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        foreach (var diagnostic in found)
        {
            Assert.False(diagnostic.Id == "AD0001", $"{diagnostic}\n{about}");
            foreach (var location in diagnostic.AdditionalLocations.Prepend(diagnostic.Location))
            {
                if (location.SourceTree is { } tree)
                    Assert.True(compilation.ContainsSyntaxTree(tree) && location.SourceSpan.End <= tree.Length, $"{diagnostic} stands outside of its file.\n{about}");
            }
        }
    }
}
