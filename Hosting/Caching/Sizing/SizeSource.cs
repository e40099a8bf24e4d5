namespace MemTrace.Hosting;

/// <summary>Where the size of a value comes from. <see cref="TracedEntry"/> has two bits for it.</summary>
internal enum SizeSource : byte
{
    /// <summary>The value has no references, or is a slice of such a value.</summary>
    Measured,

    /// <summary><see cref="TracedMemoryCacheOptions.SizeOf"/> gave it.</summary>
    Declared,

    /// <summary>An <see cref="ObjectWalk"/> found it.</summary>
    Estimated,

    /// <summary>The walk could not reach all of the value, so the size is too low.</summary>
    Incomplete,
}
