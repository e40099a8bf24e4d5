using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Tests;

/// <summary>Checks source text as <c>memtrace check --pools</c> does, without MSBuild.</summary>
internal static class CheckedSources
{
    public const string Window = """
        using System.Buffers;

        public sealed class Window : IDisposable
        {
            private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(64);

            public void Dispose() => ArrayPool<byte>.Shared.Return(_bytes);
        }
        """;

    public const string Reader = """
        using System.Buffers;
        public class Reader
        {
            public void Undecided(Action<Action> run)
            {
                var buffer = ArrayPool<byte>.Shared.Rent(1);
                run(() => ArrayPool<byte>.Shared.Return(buffer));
            }

            public void Faulty(bool skip)
            {
                var buffer = ArrayPool<byte>.Shared.Rent(2);
                if (skip)
                    return;
                ArrayPool<byte>.Shared.Return(buffer);
            }

            public void Clean() => ArrayPool<byte>.Shared.Return(ArrayPool<byte>.Shared.Rent(3));
        }
        """;

    public static string Folder { get; } = Path.GetFullPath("/solution");

    public static string PathOf(string file) => Path.GetFullPath(file, Folder);

    public static CSharpCompilation Compile(string source, string file = "App/Reader.cs") =>
        TestCompilation.Create(source, PathOf(file)).Compilation;

    public static Task<TargetResult> CheckAsync(Compilation compilation, string framework = "net11.0")
    {
        var options = new AddedSettings(checksPools: true, []).AddTo(new AnalyzerOptions([]));
        return TargetResult.CheckAsync(
            new("App", PathOf("App/App.csproj"), compilation, options) { Framework = framework }
        );
    }

    public static ProjectResult Project(string name, params TargetResult[] targets) =>
        new(PathOf($"{name}/{name}.csproj"), targets) { Problems = [.. targets.SelectMany(target => target.Problems)] };

    public static SolutionResult Solution(params ProjectResult[] projects) => new(Folder, projects, []);

    public static async Task<SolutionResult> SolutionAsync(string source, string file = "App/Reader.cs") =>
        Solution(Project("App", await CheckAsync(Compile(source, file))));

    public static string TextOf(Action<TextWriter> write)
    {
        using var output = new StringWriter { NewLine = "\n" };
        write(output);
        return output.ToString();
    }
}
