using System.Linq;

namespace MemTrace.Analyzers.Flow;

/// <summary>Numbers that are in order by way of a third: <c>first &lt; last</c> after <c>first &lt; middle</c> and <c>middle &lt; last</c>.</summary>
internal static partial class Assumptions
{
    /// <summary>What conditions have told of the two ends of the order and others holds for the other end too; the middle one may be forgotten.</summary>
    private static void AssumeOrder(State state, Order told)
    {
        foreach (var fact in state.Facts.ToArray())
        {
            if (OrderOf(fact.Key, fact.Value.Truth) is not { } known)
                continue;
            var order = known.Low.Equals(told.High) ? new Order(told.Low, known.High, told.IsStrict || known.IsStrict)
                : known.High.Equals(told.Low) ? new Order(known.Low, told.High, told.IsStrict || known.IsStrict)
                : (Order?)null;
            if (order is not var (low, high, isStrict) || low.Equals(high))
                continue;
            var condition = isStrict ? new TermValue(TermKind.Less, null, low, high) : new TermValue(TermKind.Less, null, high, low);
            if (state.FactOf(condition) is { Truth: null } unknown)
                state.Learn(condition, unknown with { Truth = isStrict });
        }
    }

    /// <summary>A number has got closer bounds: those above it are above its least, and those below it below its greatest.</summary>
    private static void BoundOthers(State state, Value number)
    {
        foreach (var (low, high, isStrict) in state.Facts.Select(fact => OrderOf(fact.Key, fact.Value.Truth)).OfType<Order>().Where(order => order.Low.Equals(number) || order.High.Equals(number)).ToArray())
        {
            var (below, above, gap) = (Bounds(state, low), Bounds(state, high), isStrict ? 1 : 0);
            if (low.Equals(number) && Sum(below.Minimum, gap) is { } least && least > above.Minimum)
                Narrow(state, high, least, above.Maximum);
            else if (high.Equals(number) && Sum(above.Maximum, -gap) is { } most && most < below.Maximum)
                Narrow(state, low, below.Minimum, most);
        }
    }

    private static Order? OrderOf(Value condition, bool? truth) =>
        truth is { } isLess && condition is TermValue { Kind: TermKind.Less } less && IsName(less[0]) && IsName(less[1])
            ? isLess ? new Order(less[0], less[1], IsStrict: true) : new Order(less[1], less[0], IsStrict: false)
            : null;

    /// <summary>Two numbers of which the first is below the other, or, where that is not strict, not above it.</summary>
    private readonly record struct Order(Value Low, Value High, bool IsStrict);
}
