namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>Why something is not known, in words for the user, and what would let the check succeed.</summary>
internal sealed record Reason(string Text, Remedy Remedy)
{
    public override string ToString() => Text;
}

/// <summary>Each stands for one piece of advice in MT5001. No verdict depends on it.</summary>
internal enum Remedy
{
    ReportBug,
    AddTracks,
    AddLends,
    SplitMember,
    OwnParameter,
    OwnField,
    CallBeforeTry,
    DisposeOwner,
    MeasureField,
    MoveCounter,
    ShareSize,
    CountOnce,
    CountAtOnce,
    ReportWhen,
    Recount,
    KeepAmount,
    ClearField,
    UseOneReader,
    AwaitFirst,
    CallDirectly,
    AnnotateCallee,
    TestOnce,
    TakeElement,
    UseVariable,
    LookUpKey,
    LookUpElement,
    HandleRefusal,
    DrainChannel,
    ChangeBoth,
    CopyBorrow,
    SplitCollection,
}

internal static class RemedyExtensions
{
    public static Reason For(this Remedy remedy, string text) => new(text, remedy);
}
