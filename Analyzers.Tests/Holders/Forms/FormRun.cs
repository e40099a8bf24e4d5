using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders.Forms;

/// <summary>Runs all rules on some statements that have a <c>cache</c> and the list <c>_kept</c>.</summary>
internal static class FormRun
{
    public static Compilation Project(string statements, string types, string fields = "") =>
        HolderRun.Project(
            "App",
            $$"""
            {{types}}

            public interface ICache
            {
                [LendsMemory(GrowingOnly = true)]
                byte[] Get(int id);

                IAsyncEnumerable<int> ListAsync();
            }

            public class Keeper(ICache cache, MemoryTrace trace)
            {
                private readonly List<object> _kept = [];
                {{fields}}

                public async Task RunAsync()
                {
                    {{statements}}
                }
            }
            """
        );

    /// <summary>Each finding with the code that it is shown at, such as <c>MT1010 _kept</c>.</summary>
    public static async Task<string> FindingsAsync(this Compilation project, params AdditionalText[] files) =>
        string.Join(
            ", ",
            from finding in await AllAnalyzers.RunAsync(project, new([.. files]))
            select $"{finding.Id} {finding.Location.SourceTree?.GetText().ToString(finding.Location.SourceSpan)}"
        );
}
