using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Checks;

/// <summary>Doubts bytes that go to a task after their length was subtracted, or after a reservation for them was refused.</summary>
/// <remarks>They may be held without a count until the task ends. But the task may count them, or be the way to get rid of them.</remarks>
internal sealed class LateUseCheck : Check
{
    private static readonly Field s_uncounted = new("<uncounted>") { Kind = FieldKind.ReadOnly };

    public override void OnCount(PathRun path, Value amount, Accounting how)
    {
        foreach (var term in amount.Terms)
            Mark(path, term, isUncounted: path.Instruction.Op == OpCode.Release != term.Factor < 0);
    }

    public override void OnReserve(PathRun path, Value amount)
    {
        foreach (var term in amount.Terms)
            Mark(path, term, isUncounted: Ledger.IsRefused(path));
    }

    public override void OnCall(PathRun path, UnknownCall call)
    {
        var state = path.State;
        if (call.ResultType?.Has(TypeTraits.Task) != true || call.Callee.Has(CalleeTraits.Annotated))
            return;
        var given = call.Arguments.Where(argument => argument != call.Receiver).SelectMany(state.Contents);
        if (given.FirstOrDefault(part => state[part][s_uncounted] is not null) is { } bytes && !path.IsOver)
        {
            var doubt = new Doubt(
                path.Site,
                "bytes go to a task while nothing is known to count them",
                DoubtKind.LateUse
            );
            path.Copies.Doubts.Add((state[bytes].Obligation?.Origin, doubt));
        }
    }

    private static void Mark(PathRun path, (Symbol Symbol, double Factor) term, bool isUncounted)
    {
        // The mark keeps states apart, and only an async member can wait for the task.
        var measured = term.Symbol.Inputs.Where(input =>
            input.Source == SymbolSource.Size || input.Field == Field.Count
        );
        foreach (var bytes in path.SourceFrame.Stack.Any(frame => frame.Function.IsAsync) ? measured : [])
        {
            if (
                bytes.Parent!.Has(TypeTraits.ByteHolder | TypeTraits.Reportable) && !path.State.IsReleased(bytes.Parent)
            )
                path.State.Set(bytes.Parent, s_uncounted, isUncounted ? Value.One : null);
        }
    }
}
