using System.ComponentModel;

namespace MemTrace.Sanitizer;

/// <summary>One intercepted call. For generated code only.</summary>
/// <param name="assembly">The name of the assembly that has the call.</param>
/// <param name="method">The called method, such as <c>ArrayPool.Rent</c>.</param>
/// <param name="file">The path of the source file.</param>
/// <param name="line">The one-based line of the method's name.</param>
/// <param name="column">The one-based column of that name.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Site(string assembly, string method, string file, int line, int column)
{
    private long _calls;

    /// <summary>Stands for each disposal of a memory owner. A <c>using</c> has no call to intercept.</summary>
    public static Site OwnerDispose { get; } = new("", "IMemoryOwner.Dispose", "", 0, 0);

    /// <summary>Stands for all calls that are not intercepted.</summary>
    internal static Site Library { get; } = new("", "library", "", 0, 0);

    internal string Assembly => assembly;
    internal string Method => method;
    internal string File => file;
    internal int Line => line;
    internal int Column => column;
    internal bool IsInSource => line > 0;
    internal bool Rents => method.EndsWith(".Rent", StringComparison.Ordinal);
    internal long Calls => Interlocked.Read(ref _calls);

    /// <summary>Counts a call, whether or not its pool is checked. Thread-safe.</summary>
    public void CountCall() => Interlocked.Increment(ref _calls);

    /// <inheritdoc />
    public override string ToString() => IsInSource ? $"{file}:{line}" : $"({method})";
}
