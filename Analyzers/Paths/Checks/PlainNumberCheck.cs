using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>A number that one call reports once, and that is not the size of a copy, is released at most once (MT2003).</summary>
internal sealed class PlainNumberCheck : Check
{
    private static readonly Field s_trace = new("<added to>") { Kind = FieldKind.ReadOnly };

    private static readonly Field s_place = new("<counted at>") { Kind = FieldKind.ReadOnly };

    private enum Stage
    {
        Unreported,
        Reported,
        Released,

        /// <summary>It was reported several times, or moved between traces.</summary>
        Unclear,
    }

    public override void OnCount(PathRun path, Value amount, Accounting how)
    {
        if (OnlyNumberIn(amount) is not var (number, factor) || TraceCheck.Current(path) is not { } trace)
            return;
        var state = path.State;
        var stageField = new Field($"<stage in {trace.Counter?.Name}>") { Kind = FieldKind.ReadOnly };
        var stage = (Stage)(state[number][stageField]?.Offset ?? 0);
        var isRelease = path.Instruction.Op == OpCode.Release != factor < 0;
        var isSameTrace = state[number][s_trace] == trace.Holder;
        // A loop may subtract one number for each of many elements that all have that size.
        var place = Value.Of(path.Site.Position);
        var isRepeat = stage == Stage.Released && isRelease && isSameTrace && !place.Equals(state[number][s_place]);
        state.Set(number, s_place, place);
        if (isRepeat && !state.Facts.Is(number, 0))
            ForeignValueCheck.Fail(path, ViolationKind.ReleasedTwice, number, how.Argument);
        var next = (stage, isRelease) switch
        {
            (Stage.Unreported, false) => Stage.Reported,
            (Stage.Reported, true) when isSameTrace => Stage.Released,
            (Stage.Released, false) => Stage.Reported,
            _ => Stage.Unclear,
        };
        state.Set(number, stageField, Value.Of((int)next));
        state.Set(number, s_trace, next == Stage.Unclear ? null : trace.Holder);
    }

    /// <summary>The one value that an amount is, and its sign. Null for a sum, a size or an unknown value.</summary>
    private static (Symbol Number, double Sign)? OnlyNumberIn(Value amount) =>
        amount is { Offset: 0, Terms: [({ Source: not SymbolSource.Size, Doubt: null }, 1 or -1) term] } ? term : null;
}
