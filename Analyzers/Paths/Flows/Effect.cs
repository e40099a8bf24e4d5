namespace MemTrace.Analyzers.Paths.Flows;

/// <summary>What code may do with a value, on some path.</summary>
[Flags]
internal enum Effect
{
    None = 0,
    Reports = 1,

    /// <summary>Releases it, or transfers it to a parameter that owns it.</summary>
    Releases = 2,

    /// <summary>Calls a <c>Dispose</c> that has no attribute.</summary>
    Disposes = 4,

    /// <summary>Reads its size.</summary>
    Measures = 8,

    /// <summary>Copies its payload, or gives that to a library that may keep it.</summary>
    TakesBytes = 16,

    /// <summary>Stores it in a field, or in an object that the caller has.</summary>
    Keeps = 32,
    Returns = 64,

    /// <summary>Passes it to a delegate.</summary>
    Invokes = 128,

    /// <summary>Uses it in a way that the analysis cannot follow.</summary>
    Escapes = 256,

    /// <summary>Passes it to code that is not followed, which is presumed to borrow it.</summary>
    Lends = 512,

    /// <summary>Changes its size or its elements, or writes a field of it that holds copies.</summary>
    Changes = 1024,

    /// <summary>Puts something into such a field that may be a copy.</summary>
    Fills = 2048,

    /// <summary>Some function meets the obligations of its content or clears an owned field, and does not fill it again.</summary>
    Empties = 4096,

    /// <summary>Calls a virtual method of it, which is followed only if the type of the object is known.</summary>
    CallsOverride = 8192,

    Borrows = Lends | CallsOverride,
    Settles = Reports | Releases | Disposes,
}
