namespace MemTrace;

/// <summary>One row of a <see cref="MemoryRecount"/>. Immutable.</summary>
public sealed class RecountedHolder
{
    internal RecountedHolder(string name, long bytes, long bufferBytes) =>
        (Name, Bytes, BufferBytes) = (name, bytes, bufferBytes);

    /// <summary>
    /// A field, as in <c>Lobby._sessions</c>, or a suspended method, as in <c>await in Mailer.Send</c>. The other names are
    /// <c>EntryCache</c>, <c>CachedEntries</c> and <c>libraries</c>.
    /// </summary>
    public string Name { get; }

    /// <summary>The heap bytes of its objects. An object is in one row.</summary>
    public long Bytes { get; }

    /// <summary>The part of <see cref="Bytes"/> that is the content of strings and arrays of numbers with at least 128 bytes.</summary>
    /// <remarks>It leaves out the buckets of hash tables, the idle arrays of pools, and what only the framework's services keep.</remarks>
    public long BufferBytes { get; }

    /// <summary>The name and the bytes.</summary>
    public override string ToString() => FormattableString.Invariant($"{Name}: {Bytes:N0} bytes");
}
