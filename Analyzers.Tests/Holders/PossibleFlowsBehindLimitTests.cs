using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>One flow of a lender passes through too many calls. Another goes on behind a field, through a library member without a model.</summary>
[LongTest]
public sealed class PossibleFlowsBehindLimitTests
{
    private static readonly string s_source = $$"""
        public interface IPages { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
        public class Reader(IPages pages)
        {
            private byte[] _last = [];
            private readonly List<byte[]> _again = new();
            private readonly List<byte[]> _encoded = new();

            public void Keep() => _last = pages.Get(1);
            public void Copy() => _again.Add(_last.ToArray());
            public void Encode() => _encoded.Add(Codec.Encode(_last));

            public void Deep() => Pass0(pages.Get(2));
            {{string.Concat(
            Enumerable.Range(0, Limits.Calls + 2).Select(i => $"void Pass{i}(byte[] page) => Pass{i + 1}(page);")
        )}}
            void Pass{{Limits.Calls + 2}}(byte[] page) { }
        }
        """;

    [Theory]
    [InlineData(ReportDiagnostic.Default, false, "MT1010 MT5002")]
    [InlineData(ReportDiagnostic.Error, false, "MT1010 MT5001 MT5002")]
    [InlineData(ReportDiagnostic.Default, true, "MT1010 MT5001 MT5002")]
    public void UndecidedHolder_IsFoundOnlyWhereItIsNeeded(ReportDiagnostic severity, bool isTool, string rules)
    {
        var project = TestCompilation.Create(s_source).Compilation.AddReferences(Library());
        var settings = new TestOptions(new Dictionary<string, string> { [BuildProperties.AllUndecided] = $"{isTool}" });
        var configured = project.WithOptions(project.Options.WithSpecificDiagnosticOptions([new("MT5001", severity)]));

        var holders = SharedAnalysis.Of(configured, new AnalyzerOptions([], settings)).Holders(HolderRun.Token);

        Assert.Equal(
            rules,
            string.Join(' ', holders.In(_ => true, HolderRun.Token).Select(finding => finding.Rule.Id).Order())
        );
    }

    private static PortableExecutableReference Library()
    {
        using var image = new MemoryStream();
        var (codec, _) = TestCompilation.Create(
            "public static class Codec { public static byte[] Encode(byte[] bytes) => []; }"
        );
        Assert.True(codec.WithAssemblyName("Codec").Emit(image, cancellationToken: HolderRun.Token).Success);
        return MetadataReference.CreateFromImage(image.ToArray());
    }
}
