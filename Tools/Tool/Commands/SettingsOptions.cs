using System.CommandLine;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Commands;

/// <summary>The options that add to a project's own settings.</summary>
internal sealed class SettingsOptions
{
    public Option<bool> Pools { get; } =
        new("--pools")
        {
            Description = "Check buffers from ArrayPool<T> and MemoryPool<T>, as MemTracePools does.",
            Arity = ArgumentArity.Zero,
        };

    public Option<bool> LibraryCaches { get; } =
        new("--library-caches")
        {
            Description = "Follow bytes from library caches, also where MemTraceLibraryCaches is false.",
            Arity = ArgumentArity.Zero,
        };

    public Option<bool> BufferCollections { get; } =
        new("--buffer-collections")
        {
            Description = "Warn of each collection of buffers that nothing counts, as MemTraceBufferCollections does.",
            Arity = ArgumentArity.Zero,
        };

    public Option<string[]> Annotations { get; } =
        new("--annotations")
        {
            Description = "Add an annotation file to each project. May be repeated.",
            HelpName = "FILE",
        };

    public Option[] All => [Pools, LibraryCaches, Annotations];

    /// <exception cref="BadInputException">An annotation file cannot be used.</exception>
    public AddedSettings Read(ParseResult parsed) =>
        new(
            parsed.GetValue(Pools),
            parsed.GetValue(Annotations) ?? [],
            parsed.GetValue(LibraryCaches),
            parsed.GetValue(BufferCollections)
        );
}
