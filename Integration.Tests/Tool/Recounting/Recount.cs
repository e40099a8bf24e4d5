using System.Runtime.Loader;
using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Tests.Engines;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>The readings of several lives of an engine. Programs with the same methods get the same calls.</summary>
internal sealed record Recount(List<Reading> Readings)
{
    private const int Lives = 10;

    private static readonly CSharpCompilation s_host = TestCompilation
        .Create(EngineInstance.HostSource, "/Host.cs")
        .Compilation.AddReferences(MetadataReference.CreateFromFile(typeof(RandomPeer).Assembly.Location));

    public Reading? FirstDrift => Readings.Find(reading => reading.Drifts);

    /// <summary>The thread pool has no synchronization context, so a call goes on as soon as its wait ends.</summary>
    public static Task<Recount> OfAsync(EngineProgram program) => Task.Run(() => Of(program));

    public Reading? FirstDifference<T>(Recount other, Func<Reading, T> aspect) =>
        Readings.Zip(other.Readings).FirstOrDefault(pair => !Equals(aspect(pair.First), aspect(pair.Second))).First;

    private static Recount Of(EngineProgram program)
    {
        string source = Regex.Replace(program.Source, @"(MemTrace\.)?MemoryTrace\.Default", "Host.Default");
        using var image = new MemoryStream();
        var emitted = s_host
            .AddSyntaxTrees(CSharpSyntaxTree.ParseText(source, TestCompilation.ParseOptions))
            .Emit(image);
        if (!emitted.Success)
            Assert.Fail(
                $"{emitted.Diagnostics.First(problem => problem.Severity == DiagnosticSeverity.Error)}\n{source}"
            );
        image.Position = 0;

        var context = new AssemblyLoadContext("engine", isCollectible: true);
        try
        {
            var assembly = context.LoadFromStream(image);
            var watches = Regex.Matches(source, @"Child\(""Engine\.(\w+)""\)\s*\.Watch\b");
            string[] watched = [.. watches.Select(watch => watch.Groups[1].Value).Distinct()];
            var lives = Enumerable.Range(0, Lives).Select(life => new Random(life));
            return new([
                .. lives.SelectMany(random => new EngineRun(program, new(assembly, watched, random), random).Run()),
            ]);
        }
        finally
        {
            context.Unload();
        }
    }
}
