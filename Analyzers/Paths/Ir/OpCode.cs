namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>What an instruction does. Each summary lists the arguments, then the type of the data.</summary>
internal enum OpCode
{
    /// <summary>A number; see <see cref="Constants"/>. Data: <see cref="double"/>.</summary>
    Const,

    /// <summary>(value). Data: the name of the variable, if any.</summary>
    Move,

    /// <summary>A value that the caller or the environment chooses freely. Data: <see cref="InputRole"/>.</summary>
    Input,

    /// <summary>A value that the analysis cannot compute. Data: the reason.</summary>
    Unknown,

    Add,
    Subtract,
    Multiply,

    /// <summary>(left, right). Data: the literal that one side is written as, if any; or true for a null test that trusts declarations.</summary>
    Equal,

    /// <inheritdoc cref="Equal"/>
    Less,

    /// <summary>(operands). Any other pure function. Data: its name.</summary>
    Apply,

    /// <summary>(value). Data: <see cref="IrType"/>.</summary>
    IsType,

    /// <summary>(sequence). Whether it computes its elements as it is enumerated.</summary>
    IsLazy,

    /// <summary>(exception). Whether the source throws it.</summary>
    IsExplicit,

    /// <summary>In a model: the default value of the modeled member's result type.</summary>
    DefaultResult,

    /// <summary>(list). The default value of its element type.</summary>
    DefaultItem,

    /// <summary>An object whose fields have their default values.</summary>
    New,

    /// <summary>(object). A shallow copy. Data: <see cref="CloneKind"/>.</summary>
    Clone,

    /// <summary>The object that holds all static fields. Data: true if they still have their default values.</summary>
    Statics,

    /// <summary>(object). Data: <see cref="Field"/>.</summary>
    Load,

    /// <summary>(object, value). Data: <see cref="Field"/>.</summary>
    Store,

    /// <summary>(elements).</summary>
    NewList,

    /// <summary>(length).</summary>
    NewArray,

    /// <summary>(list). The count that the program sees, which may be symbolic.</summary>
    Length,

    /// <summary>(list). The number of elements that represent the list on this path.</summary>
    Size,

    /// <summary>(list). Whether a sort changes the order in a way that matters to a verdict. A test of the result is inexact.</summary>
    Reorders,

    /// <summary>(list, index).</summary>
    Item,

    /// <summary>(list, index, value).</summary>
    SetItem,

    /// <summary>(list, value).</summary>
    Append,

    /// <summary>(list, index, value).</summary>
    Insert,

    /// <summary>(list, index). Gives the removed element.</summary>
    RemoveAt,

    /// <summary>(list, value). Gives the index, or -1.</summary>
    Find,

    /// <summary>(list of pairs, key). Gives the index, or -1.</summary>
    FindKey,

    /// <summary>(bound arguments). A delegate. Data: <see cref="Callee"/>.</summary>
    Closure,

    /// <summary>(arguments). Data: <see cref="Callee"/>.</summary>
    Call,

    /// <summary>(delegate, arguments).</summary>
    Invoke,

    /// <summary>(sequence). Gives an enumerator.</summary>
    Enumerate,

    /// <summary>(enumerator). Moves to the next element, and gives whether there is one.</summary>
    Resume,

    /// <summary>(enumerator). Runs the pending <c>finally</c> blocks of an iterator.</summary>
    Close,

    /// <summary>(task). Gives its result, or throws its exception.</summary>
    Await,

    /// <summary>The method is suspended by <c>await</c> or <c>yield</c>.</summary>
    Suspend,

    /// <summary>(result). Gives a new copy, or the optional result of a call whose body has run. Data: <see cref="Acquisition"/>.</summary>
    Acquire,

    /// <summary>(lender). Gives a borrow, if the lender is a copy or a borrow.</summary>
    Lend,

    /// <summary>(array or span). Gives a pointer into it.</summary>
    Point,

    /// <summary>(result, sources...) A new copy if a source has borrowed payload, and otherwise the result.</summary>
    CopyPayload,

    /// <summary>(destination, sources...) Puts a new copy into the destination if a source has borrowed payload.</summary>
    WritePayload,

    /// <summary>(destination, writer) Gives the writer, whose output goes to the destination from now on.</summary>
    Attach,

    /// <summary>(object, new copy) Gives the copy in place of the object, unless that leads to another copy or to its size.</summary>
    Substitute,

    /// <summary>(element) A full channel drops it.</summary>
    Overflow,

    /// <summary>(amount, reservation) A trace reserves so many bytes. The reservation is null if the trace refuses.</summary>
    Reserve,

    /// <summary>(new owner, values). Gives the owner as a copy if it takes over one of the values. Data: <see cref="Acquisition"/>.</summary>
    Adopt,

    /// <summary>(old value, new value) of a counter. Gives the amount that the assignment reports.</summary>
    Recount,

    /// <summary>(collection, operands). Works on a collection that a counter measures. Data: the name of the operation.</summary>
    Tally,

    /// <summary>(value). A conditional report did not happen. Data: null, or a function that says whether there was one.</summary>
    Refuse,

    /// <summary>(value, trace). The trace is optional. Data: <see cref="Accounting"/>.</summary>
    Report,

    /// <inheritdoc cref="Report"/>
    Release,

    /// <inheritdoc cref="Report"/>
    Transfer,

    /// <summary>(value). An unannotated <c>Dispose</c>, which releases only some types of copy.</summary>
    Dispose,

    /// <summary>(copy or entry). Gives its size. Data: <see cref="Portion"/>.</summary>
    Measure,

    /// <summary>(copy). Sizes that were measured earlier become stale.</summary>
    Change,

    /// <summary>(value). A library call may have changed its length, which matters if it is a plain copy.</summary>
    Resize,

    /// <summary>(value). Reads the value, which is a fault after its release. Data: <see cref="UseKind"/>.</summary>
    Use,

    /// <summary>(value). Gives a slice or wrapper that stands for the same bytes.</summary>
    Share,

    /// <summary>(values). Their copies are undecided. Data: the reason.</summary>
    Abandon,

    /// <summary>(value). An assertion that is compiled out may say that there is no copy in it.</summary>
    MayBeEmpty,

    /// <summary>(value). It is known to lie in a range. Data: <see cref="Interval"/>.</summary>
    Assume,

    /// <summary>The rest of the path may be impossible. Data: the reason.</summary>
    Doubt,

    /// <summary>(values). Checks values at the end of an analyzed member. Data: <see cref="Boundary"/>.</summary>
    Check,

    /// <summary>Records a <c>return</c>, <c>break</c> or <c>continue</c> for the path of a finding.</summary>
    Leave,

    /// <summary>Records the result of a call that may refuse a copy, for the path of a finding. Data: <see cref="bool"/>.</summary>
    Answer,

    /// <summary>Records whether a pattern has matched, for the path of a finding. Data: <see cref="bool"/>.</summary>
    Matched,

    Jump,

    /// <summary>(condition). Jumps if the condition is false.</summary>
    Branch,

    /// <summary>(value).</summary>
    Return,

    /// <summary>(value). Jumps if the consumer stops here.</summary>
    Yield,

    /// <summary>(exception).</summary>
    Throw,

    /// <summary>(exception). Continues unwinding. The site is the <c>finally</c> block that ran, if any.</summary>
    Unwind,

    /// <summary>Gives the exception that led to this handler.</summary>
    Catch,

    /// <summary>In a model: the member throws because it is misused. The path counts only where exceptions are expected.</summary>
    Fail,

    /// <summary>Ends the path with nothing owed: the process exits, or the path cannot happen.</summary>
    Stop,
}

/// <summary>The data of a <see cref="OpCode.Clone"/> for a <c>with</c> expression. The copy of a struct has none.</summary>
internal enum CloneKind
{
    With,

    /// <summary><c>page with { Data = [] }</c> is no borrow. The holder analysis follows its other buffers.</summary>
    WithOtherBytes,
}
