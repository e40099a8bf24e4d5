using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>
/// One family of rules. The interpreter raises an event on each check, in a fixed order. A check records violations, and may
/// exempt a copy, which hides it from later checks. An instance serves one exploration.
/// </summary>
/// <remarks>A <c>part</c> is a copy or one of its entries. Unless a summary says otherwise, the state does not show the event yet.</remarks>
internal abstract class Check
{
    /// <summary>A new copy is in the state.</summary>
    public virtual void OnAcquire(PathRun path, Symbol copy) { }

    /// <summary>Bytes are reported, as an object or as a number.</summary>
    public virtual void OnReport(PathRun path, Symbol part, Portion portion, bool isNumber) { }

    /// <summary>A conditional report did not happen.</summary>
    public virtual void OnRefuse(PathRun path, Symbol copy) { }

    /// <summary>Bytes are released as an object.</summary>
    public virtual void OnRelease(PathRun path, Symbol part, Accounting how) { }

    /// <summary>The owner of a copy is disposed.</summary>
    public virtual void OnComplete(PathRun path, Symbol copy) { }

    /// <summary>Bytes are released as a number.</summary>
    public virtual void OnSubtract(PathRun path, Symbol part, Portion portion) { }

    /// <summary>Ownership moves to a callee or to the caller.</summary>
    public virtual void OnTransfer(PathRun path, Symbol part, Accounting how) { }

    /// <summary>A number is reported or released. It is not known yet which bytes it stands for.</summary>
    public virtual void OnCount(PathRun path, Value amount, Accounting how) { }

    /// <summary>A trace reserves a number of bytes.</summary>
    public virtual void OnReserve(PathRun path, Value amount) { }

    /// <summary>A value is released whose obligations are not checked.</summary>
    public virtual void OnReleaseForeign(PathRun path, Symbol value, Accounting how) { }

    /// <summary>A parameter without an attribute, or a part of one, is reported or transferred.</summary>
    public virtual void OnReportParameter(PathRun path, Site parameter, IrType? type) { }

    /// <summary>The size of a copy changes.</summary>
    public virtual void OnResize(PathRun path, Symbol copy) { }

    /// <summary>A value has taken the place of another in a field or collection.</summary>
    public virtual void OnStore(PathRun path, Store store) { }

    /// <summary>A value goes into a list or an array whose elements are not tracked. It gets no <see cref="OnStore"/>.</summary>
    public virtual void OnUntrackedStore(PathRun path, Store store) { }

    /// <summary>Something has happened to an element of a collection that a counter measures.</summary>
    public virtual void OnElement(PathRun path, ElementChange change) { }

    /// <summary>All paths have ended.</summary>
    public virtual void OnExplored(Exploration exploration) { }

    /// <summary>The path is about to be compared with others. Facts about values that it no longer has are then lost.</summary>
    public virtual void OnJoin(PathRun path) { }

    /// <summary>A value is read, and with it these copies.</summary>
    public virtual void OnUse(PathRun path, Value value, UseKind kind, IReadOnlyList<Symbol> copies) { }

    /// <summary>A call that is not followed starts. It may still throw.</summary>
    public virtual void OnCall(PathRun path, UnknownCall call) { }

    /// <summary>Such a call returns normally.</summary>
    public virtual void OnCallReturn(PathRun path, UnknownCall call) { }

    /// <summary>The member waits for a task or a thread.</summary>
    public virtual void OnWait(PathRun path) { }

    /// <summary>The member awaits a task or calls a delegate outside of any <c>try</c>. No path follows an exception from there.</summary>
    public virtual void OnUnguardedWait(PathRun path, Thrown exception) { }

    /// <summary>Other members may run before the path continues.</summary>
    public virtual void OnInterleave(PathRun path) { }

    /// <summary>An <c>await</c> or a <c>yield</c> suspends the member while a variable has this value.</summary>
    public virtual void OnSuspend(PathRun path, Value held) { }

    /// <summary>An iterator gives an element to its consumer.</summary>
    public virtual void OnYield(PathRun path, Value element) { }

    /// <summary>A function of the source returns, to the analyzed member or from it.</summary>
    public virtual void OnReturn(PathRun path, Value result) { }

    /// <summary>Values leave the analyzed member.</summary>
    public virtual void OnExit(PathRun path, Boundary boundary, Value[] values) { }

    /// <summary>The path ends. The copies that are left end after this.</summary>
    public virtual void OnFinish(PathRun path, Thrown? exception) { }

    /// <summary>The life of a copy ends. This is also raised for an exempt copy.</summary>
    public virtual void OnEnd(PathRun path, Symbol copy, Thrown? exception) { }

    /// <summary>A copy has ended with an open obligation, and no check has exempted it.</summary>
    public virtual void OnLoss(PathRun path, Symbol copy, CopyEnd end, Thrown? exception) { }
}

/// <summary>A change of a field, or of an element if the field is null. A value is null if an element is only added or removed.</summary>
internal readonly record struct Store(Symbol Holder, Field? Field, Value? Old, Value? New)
{
    /// <summary>The field of the program's own that is changed, or that leads to the changed collection.</summary>
    public Field? DeclaredField => Field?.Member is null ? Holder.DeclaredField : Field;

    /// <summary>The holder is a new collection, tuple or plain record. It only carries the value to some other place.</summary>
    public bool IsInTemporary =>
        Holder.Source == SymbolSource.Created
        && (DeclaredField is null || (Holder.Has(TypeTraits.ValueEquality) && !Holder.Has(TypeTraits.Disposable)));
}
