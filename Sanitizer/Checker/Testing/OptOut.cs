namespace MemTrace.Sanitizer.Testing;

/// <summary>How far the sanitizer stays out of a test. Each value includes those before it.</summary>
internal enum OptOut
{
    None,

    /// <summary>The test's calls go to the real pool, which reuses arrays.</summary>
    RealPool,

    /// <summary>The pool's events are off too, because each one allocates.</summary>
    NoAllocation,
}
