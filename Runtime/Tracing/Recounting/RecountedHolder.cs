namespace MemTrace;

/// <summary>One row of a <see cref="MemoryRecount"/>. Immutable.</summary>
public sealed class RecountedHolder
{
    internal RecountedHolder(string name, long bytes, BufferSums buffers, RecountedType[] types) =>
        (Name, Bytes, Buffers, Types) = (name, bytes, buffers, Array.AsReadOnly(types));

    /// <summary>
    /// A field, as in <c>Lobby._sessions</c>, or a suspended method, as in <c>await in Mailer.Send</c>. Or it
    /// is a service of the framework that the container has, as in <c>MemoryCache</c>, or a test double. The other names are <c>EntryCache</c>,
    /// <c>CachedEntries</c> and <c>libraries</c>.
    /// </summary>
    public string Name { get; }

    /// <summary>The heap bytes of its objects. An object is in one row.</summary>
    public long Bytes { get; }

    /// <summary>The part of <see cref="Bytes"/> that is the content of strings and arrays of numbers with at least 128 bytes.</summary>
    /// <remarks>
    /// It has shorter arrays of bytes too, if those add up to over 1 MB. It leaves out hash buckets, queues of keys, a pool's idle
    /// arrays, the fixed buffers of .NET's sockets and streams, and what only the framework's services or test doubles keep.
    /// </remarks>
    public long BufferBytes => Buffers.All;

    /// <summary>The three types with the most bytes in this row, largest first.</summary>
    public IReadOnlyList<RecountedType> Types { get; }

    internal BufferSums Buffers { get; }

    /// <summary>If it is a container's service or the event of an inner class, the fields through which the walk has reached it.</summary>
    internal string[] Fields { get; init; } = [];

    /// <inheritdoc cref="HolderNames.IsExact"/>
    internal bool IsExact => HolderNames.IsExact(Name);

    /// <summary>Whether it is a test double with arrays that would otherwise be buffers.</summary>
    internal bool IsLeftOutDouble { get; init; }

    /// <summary>Whether it has a container's own <c>MemoryCache</c>, and that does not count itself.</summary>
    internal bool HasContainerCache { get; init; }

    /// <summary>The name and the bytes.</summary>
    public override string ToString() => FormattableString.Invariant($"{Name}: {Bytes:N0} bytes");
}
