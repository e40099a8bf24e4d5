using System.Diagnostics;
using MemTrace.Tool.Projects;
using MemTrace.Tour.Sdk;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>Compiles a program without MSBuild, and runs it. It must print a line when it is ready, and end with its input.</summary>
internal sealed class TestProgram : IDisposable
{
    public const string Idle = """Console.WriteLine("ready"); Console.ReadLine();""";

    private readonly TemporaryFolder _folder = new();
    private readonly List<Process> _processes = [];

    public TestProgram(
        string source,
        OptimizationLevel optimization = OptimizationLevel.Release,
        string runtimeAsync = "off"
    )
    {
        var library = CacheSources.Load(source, Name, OutputKind.ConsoleApplication);
        var compilation = library.Compilation.WithOptions(
            library.Compilation.Options.WithOptimizationLevel(optimization)
        );
        Project = library with { Compilation = compilation };
        var options = compilation.SyntaxTrees.First().Options.WithFeatures([new("runtime-async", runtimeAsync)]);
        var trees = compilation.SyntaxTrees.Select(tree => tree.WithRootAndOptions(tree.GetRoot(), options));
        compilation = compilation.RemoveAllSyntaxTrees().AddSyntaxTrees(trees);
        using (var file = File.Create(PathOf($"{Name}.dll")))
            Assert.True(compilation.Emit(file).Success);
        File.Copy(typeof(MemoryTrace).Assembly.Location, PathOf("MemTrace.dll"));
        File.WriteAllText(
            PathOf($"{Name}.runtimeconfig.json"),
            $$"""{ "runtimeOptions": { "framework": { "name": "Microsoft.NETCore.App", "version": "{{Environment.Version.Major}}.0.0" } } }"""
        );
    }

    /// <summary>No other process has this name.</summary>
    public string Name { get; } = $"App{Guid.NewGuid():N}";

    public LoadedProject Project { get; }

    public string PathOf(string file) => Path.Combine(_folder.Path, file);

    /// <summary>Returns the process and its first line.</summary>
    public async Task<(Process Process, string Line)> StartAsync(params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo("dotnet", [PathOf($"{Name}.dll")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
        var process = Process.Start(start)!;
        _processes.Add(process);
        var line = await process.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken);
        Assert.NotNull(line);
        return (process, line);
    }

    public void Dispose()
    {
        foreach (var process in _processes)
        {
            process.StandardInput.Close();
            process.WaitForExit();
            process.Dispose();
        }

        _folder.Dispose();
    }
}
