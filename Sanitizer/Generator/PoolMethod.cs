namespace MemTrace.Sanitizer.Generator;

/// <summary>A method of a generic pool in <c>System.Buffers</c> that is intercepted, with its signature as C#.</summary>
internal sealed record PoolMethod(string Pool, string Name, string Result, string Parameters, string Arguments)
{
    public static IReadOnlyList<PoolMethod> All { get; } =
    [
        new("ArrayPool", "Rent", "T[]", "int minimumLength", "minimumLength"),
        new("ArrayPool", "Return", "void", "T[] array, bool clearArray", "array, clearArray"),
        new("MemoryPool", "Rent", "global::System.Buffers.IMemoryOwner<T>", "int minBufferSize", "minBufferSize"),
    ];

    /// <summary>The template, and its class, that has the replacement.</summary>
    public string Template => $"Checked{Pool}";
}
