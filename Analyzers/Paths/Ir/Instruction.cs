namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>One step of a function. Arguments and the result are register numbers.</summary>
internal sealed record Instruction(OpCode Op, int Result, int[] Args, Operand Data, Site? Site, Region Region)
{
    /// <summary>The static type of the result, if it is known.</summary>
    public IrType? Type { get; init; }

    public Label? Target { get; init; }

    public bool FallsThrough =>
        Op is not (OpCode.Jump or OpCode.Return or OpCode.Throw or OpCode.Unwind or OpCode.Stop);

    public bool CanThrow =>
        Op
            is OpCode.Call
                or OpCode.Enumerate
                or OpCode.Invoke
                or OpCode.Resume
                or OpCode.Close
                or OpCode.Await
                or OpCode.Throw
                or OpCode.Unwind;

    public T Get<T>() => (T)Data.Value!;
}

/// <summary>A jump target.</summary>
internal sealed class Label
{
    public int Position { get; set; } = -1;
}

/// <summary>The constructs around an instruction.</summary>
/// <param name="Handler">Where exceptions go. Null if they leave the function.</param>
/// <param name="IsInTry">The author wrote a <c>try</c> around it, so calls are expected to throw.</param>
/// <param name="Finally">The <c>finally</c> block that it is in.</param>
/// <param name="IsLoopCondition">It is part of the condition of a loop.</param>
internal sealed record Region(
    Label? Handler = null,
    bool IsInTry = false,
    Site? Finally = null,
    bool IsLoopCondition = false
)
{
    /// <summary>In an <c>await</c> of a call that gets a token, whether that token can be canceled. Null anywhere else.</summary>
    public bool? CanCancel { get; init; }

    /// <summary>A <c>catch</c> around it expects a cancellation.</summary>
    public bool CatchesCancellation { get; init; }
}

/// <summary>A place in the source. Only lowering and the rules look inside.</summary>
internal abstract record Site
{
    /// <summary>Orders the sites of one file.</summary>
    public abstract int Position { get; }

    public abstract bool Contains(Site other);
}

internal enum InputRole
{
    Plain,

    /// <summary>The object whose member is analyzed.</summary>
    This,

    /// <summary>The same, before its constructor has run.</summary>
    NewThis,

    /// <summary>The same, at a time when its owned fields need not be full.</summary>
    UnfilledThis,

    /// <summary>A parameter that the member must not report, because it has no attribute.</summary>
    Borrowed,

    /// <summary>The cell of a variable that the code around a lambda has set.</summary>
    Captured,

    /// <summary>A copy that another exploration checks.</summary>
    OtherCopy,

    /// <summary>It comes from a call that is not followed.</summary>
    Result,
}

/// <summary>How much of a value is read.</summary>
internal enum UseKind
{
    Object,

    /// <summary>Only a number, flag or string that describes it.</summary>
    Scalar,

    /// <summary>The value and everything in it.</summary>
    Whole,
}

/// <summary>How values leave the analyzed member.</summary>
internal enum Boundary
{
    /// <summary>For the summary: the result, the arguments, and what these were before.</summary>
    Summarized,

    /// <summary>Returned without an attribute by a member whose callers may be out of sight.</summary>
    Exposed,

    /// <summary>Returned to callers that are all in sight. They are responsible.</summary>
    Returned,

    /// <summary>Returned by a delegate that no path of its member calls.</summary>
    ReturnedByDelegate,

    /// <summary>Returned by a member that lends, by <c>[LendsMemory]</c> or because the project calls it.</summary>
    Lent,

    /// <summary>Follows <see cref="Lent"/> if the member has no attribute, and may also have callers that are not checked.</summary>
    LentOutOfSight,

    /// <summary>Reachable by callers that are all in sight.</summary>
    Visible,

    /// <summary>A <c>When</c> parameter on the path that declines it.</summary>
    Declined,

    /// <summary>An owner whose fields must still have their obligations.</summary>
    Kept,

    /// <summary>The same, but this call may be the last one for a field that holds one copy.</summary>
    KeptOrEmptied,

    /// <summary>The same, for every field.</summary>
    KeptOrEnded,

    /// <summary>An owner whose constructor throws, so that nobody can dispose it.</summary>
    Discarded,

    /// <summary>An owner after the constructor of a history.</summary>
    Constructed,

    /// <summary>An owner between two calls of a history.</summary>
    Idle,

    /// <summary>The content of an owned field after the owner's disposal.</summary>
    Disposed,
}
