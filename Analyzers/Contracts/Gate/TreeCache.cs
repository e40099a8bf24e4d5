using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>
/// Keeps the result of a search for names until the files or the names change. Compilations share the syntax trees that
/// an edit did not touch. Thread-safe.
/// </summary>
/// <typeparam name="T">Must not refer to a symbol, which would keep an old compilation alive.</typeparam>
internal sealed class TreeCache<T>
{
    private readonly ConditionalWeakTable<SyntaxTree, ConcurrentDictionary<int, Entry>> _entries = new();

    /// <param name="files">All files that the result depends on.</param>
    /// <param name="pass">A search is repeated when it finds new names. The latest result of each pass is kept.</param>
    /// <param name="key">Everything else that the result depends on.</param>
    /// <param name="search">Computes the result.</param>
    public T Get(IReadOnlyList<SyntaxTree> files, int pass, string key, Func<T> search)
    {
        var passes = _entries.GetValue(files[0], static _ => new(concurrencyLevel: 1, capacity: 1));
        if (!passes.TryGetValue(pass, out var entry) || entry.Key != key || !entry.Files.SequenceEqual(files))
            passes[pass] = entry = new Entry(files, key, search());
        return entry.Result;
    }

    private sealed record Entry(IReadOnlyList<SyntaxTree> Files, string Key, T Result);
}
