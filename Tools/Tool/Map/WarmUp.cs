using MemTrace.Analyzers.Paths.Members;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Tool.Map;

/// <summary>Maps a small program while the tool waits for MSBuild. The JIT has then compiled much of Roslyn and of the analysis.</summary>
internal static class WarmUp
{
    private const string Program = """
        using System;
        using System.Collections.Generic;
        using System.Threading.Tasks;

        namespace Sample;

        public enum Kind { Leaf = 1, Branch }

        [Serializable]
        public sealed record Page(Kind Kind, byte[] Data);

        /// <summary>Finds a <see cref="Page"/>.</summary>
        public interface ICache<T> where T : class { T? Get(int id); }

        public sealed class PageCache : ICache<Page>
        {
            private readonly Dictionary<int, Page> _pages = new();
            public long Size { get; private set; }
            public Page? Get(int id) => _pages.TryGetValue(id, out var page) ? page : null;

            public void Put(int id, Page page)
            {
                lock (_pages)
                {
                    if (Get(id) is { Kind: Kind.Leaf } old) Size -= old.Data.Length;
                    _pages[id] = page ?? throw new ArgumentException($"{id}", nameof(page));
                    Size += page.Data.Length;
                }
            }
        }

        public sealed class Sender(ICache<Page> cache)
        {
            private readonly List<(int Id, byte[]? Data)> _outbox = [];

            public async Task SendAsync(int[] ids)
            {
                foreach (var id in ids)
                    _outbox.Add((id, await Task.Run(() => cache.Get(id)?.Data.AsSpan(1).ToArray())));
            }
        }
        """;

    /// <summary>Nothing waits for it. With one processor, it would only take time from MSBuild.</summary>
    public static void Start()
    {
        if (Environment.ProcessorCount > 1)
            new Thread(() => Failures.Catch(() => Run())) { IsBackground = true }.Start();
    }

    public static MemoryMap Run()
    {
        var folder = AppContext.BaseDirectory;
        var compilation = CSharpCompilation.Create(
            "Sample",
            [CSharpSyntaxTree.ParseText(Program, path: Path.Combine(folder, "Sample.cs"))],
            [MetadataReference.CreateFromFile(typeof(object).Assembly.Location)],
            new(
                OutputKind.DynamicallyLinkedLibrary,
                nullableContextOptions: NullableContextOptions.Enable,
                concurrentBuild: false
            )
        );
        var isComplete = compilation.GetDeclarationDiagnostics().IsEmpty;
        var project = new LoadedProject("Sample", Path.Combine(folder, "Sample.csproj"), compilation, new([]));
        return MapBuilder.Build(new([project], [], isComplete), project.Name, folder);
    }
}
