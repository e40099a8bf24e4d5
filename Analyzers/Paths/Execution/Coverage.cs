using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>The code that an exploration has run, and the code that it has only seen.</summary>
internal sealed class Coverage
{
    /// <summary>For each function that was entered, the instructions that ran.</summary>
    public Dictionary<Function, bool[]> Entered { get; } = [];

    /// <summary>Code that went to unknown callers, or that was called and not followed.</summary>
    public HashSet<Callee> Skipped { get; } = [];

    public List<BorrowingCall> BorrowingCalls { get; } = [];

    /// <summary>How each call of the project's own code was treated. Only people read this.</summary>
    public HashSet<(Site Call, Callee Callee, Treatment Treatment)> Treatments { get; } = [];

    /// <summary>The code of the delegates that were created.</summary>
    public HashSet<Callee> Closures { get; } = [];
}
