using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>An amount that one call reports once, and that is not the size of a copy, is released at most once (MT2003).</summary>
internal sealed class PlainNumberCheck : Check
{
    private static readonly Field s_trace = new("<added to>") { Kind = FieldKind.ReadOnly };

    private static readonly Field s_place = new("<counted at>") { Kind = FieldKind.ReadOnly };

    private static readonly Field s_amount = new("<counted amount>") { Kind = FieldKind.ReadOnly };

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
        var isPlain = amount.Terms.All(term => term.Symbol.Source != SymbolSource.Size);
        if (!isPlain || amount.Terms is not [var (number, factor), ..] || TraceCheck.Current(path) is not { } trace)
            return;

        // Its first summand remembers what has happened to the amount.
        var (state, bytes) = (path.State, amount.Times(Math.Sign(factor)));
        var stageField = new Field($"<stage in {trace.Counter?.Name}>") { Kind = FieldKind.ReadOnly };
        var stage = (Stage)(state[number][stageField]?.Offset ?? 0);
        var isRelease = path.Instruction.Op == OpCode.Release != factor < 0;
        var isSame = state[number][s_trace] == trace.Holder && bytes.Equals(state[number][s_amount]);

        // A loop may subtract one number for each of many elements that all have that size.
        var place = Value.Of(path.Site.Position);
        var isRepeat = stage == Stage.Released && isRelease && isSame && !place.Equals(state[number][s_place]);
        state.Set(number, s_place, place);
        if (isRepeat && !state.Facts.Is(bytes, 0))
        {
            ForeignValueCheck.Fail(path, ViolationKind.ReleasedTwice, number, how.Argument);
            if (Charges.For(state, number, how) is { } charge)
                state.Flag(charge, CopyFlags.Exempt);
        }

        var next = (stage, isRelease) switch
        {
            (Stage.Unreported, false) => Stage.Reported,
            (Stage.Reported, true) when isSame => Stage.Released,
            (Stage.Released, false) => Stage.Reported,
            _ => Stage.Unclear,
        };
        state.Set(number, stageField, Value.Of((int)next));
        state.Set(number, s_trace, next == Stage.Unclear ? null : trace.Holder);
        state.Set(number, s_amount, next == Stage.Unclear ? null : bytes);
    }
}
