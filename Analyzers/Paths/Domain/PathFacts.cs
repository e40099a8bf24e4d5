using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>What the tests on a path have shown: an interval for each sum that was tested.</summary>
internal sealed class PathFacts(Dictionary<Value, Fact> facts)
{
    public PathFacts()
        : this([]) { }

    /// <summary>A key has no offset, and its first factor is positive.</summary>
    public Dictionary<Value, Fact> All => facts;

    public PathFacts Clone() => new(new(facts));

    public Fact About(Value key) =>
        facts.TryGetValue(key, out var fact) ? fact : new((key as Symbol)?.Range ?? Interval.All);

    /// <summary>Whether more is known about an input than that it is not null.</summary>
    public bool Mentions(Symbol input)
    {
        foreach (var fact in facts)
        {
            foreach (var (symbol, _) in fact.Key.Terms)
            {
                if (
                    symbol == input
                        ? !(fact.Key == input && fact.Value.Range is { HasNoBounds: true, Holes: [Constants.Null] })
                        : symbol.Source == SymbolSource.Computed && symbol.Inputs.Contains(input)
                )
                    return true;
            }
        }

        return false;
    }

    /// <summary>Replaces the symbols that have only one possible value.</summary>
    public Value Simplify(Value value)
    {
        foreach (var (symbol, factor) in value.Terms)
        {
            if (About(symbol).Range is { IsPoint: true } point)
                value = value.Plus(symbol, -factor).Plus(point.Min * factor);
        }

        return value;
    }

    public bool Is(Value? value, double constant) =>
        value is not null && DirectRange(value) is { IsPoint: true } range && range.Min == constant;

    /// <summary>The possible values. Two facts are combined at most, which gives <c>a &lt; c</c> from <c>a &lt; b &lt; c</c>.</summary>
    public Interval RangeOf(Value value)
    {
        var range = DirectRange(value);
        if (range.IsPoint)
            return range;
        foreach (var fact in facts)
        {
            if (
                fact.Key is not Symbol
                && (value is not Symbol || !fact.Value.Range.HasNoBounds || Simplify(fact.Key) != fact.Key)
                && SharedSign(value, fact.Key) is not 0 and var sign
            )
                range = range.Intersect(fact.Value.Range.Times(sign).Plus(DirectRange(value.Plus(fact.Key, -sign))));
        }

        return range;
    }

    /// <summary>Drops a fact. Later tests of the given symbols are inexact, because they might contradict it.</summary>
    public void Forget(Value key, IEnumerable<Symbol> affected)
    {
        facts.Remove(key);
        foreach (var symbol in affected)
            facts[symbol] = About(symbol) with { IsPartial = true, IsImplied = false };
    }

    public void Assume(Value value, Interval range)
    {
        if (value.IsConstant)
            return;
        var (key, sign) = Normalize(value);
        range = range.Plus(Interval.Point(-value.Offset)).Times(sign);
        Narrow(key, range);
        if (key is Symbol)
            return;
        foreach (var (symbol, factor) in key.Terms)
        {
            var rest = range.Plus(DirectRange(key.Plus(symbol, -factor)).Times(-1));
            var (low, high) = (rest.Min / factor, rest.Max / factor);
            if (!rest.HasNoBounds)
                Narrow(symbol, new(Math.Ceiling(Math.Min(low, high)), Math.Floor(Math.Max(low, high))));
        }
    }

    /// <summary>Whether an earlier test shares an input with the value in a way that intervals cannot express.</summary>
    public bool IsEntangled(Value value)
    {
        var key = Normalize(value).Key;
        var isEntangled = false;
        foreach (var (symbol, _) in key.Terms)
        {
            var related = ConstraintsOn(symbol);
            related.Remove(key);
            if (key.Terms.Any(other => other.Symbol != symbol && ShareInput(other.Symbol, symbol)))
                isEntangled = true;
            else if (related.Count == 0 && double.IsInfinity(About(symbol).Range.Max))
                return false;
            else if (related.Count > 0)
                isEntangled |= key is not Symbol || !related.TrueForAll(other => IsLoose(other, symbol));
        }

        return isEntangled;
    }

    /// <summary>Whether a linear fact has another input that can adapt to any value of the symbol.</summary>
    private bool IsLoose(Value key, Symbol symbol) =>
        key.Terms.All(term => term.Symbol.Source != SymbolSource.Computed && !AreTiedByGetter(term.Symbol, symbol))
        && symbol.Source != SymbolSource.Computed
        && key.Terms.Any(term => term.Symbol != symbol && ConstraintsOn(term.Symbol).Count <= 1);

    private List<Value> ConstraintsOn(Symbol symbol)
    {
        var keys = new List<Value>();
        foreach (var fact in facts)
        {
            if (Constrains(fact.Key, fact.Value.Range, symbol))
                keys.Add(fact.Key);
        }

        return keys;
    }

    private static bool Constrains(Value key, Interval range, Symbol symbol)
    {
        if (key == symbol || (range.HasNoBounds && range.Holes is [] or [Constants.Null]))
            return false;
        foreach (var (other, _) in key.Terms)
        {
            if (other == symbol ? !range.HasNoBounds : ShareInput(other, symbol))
                return true;
        }

        return false;
    }

    /// <summary>Two lengths of one collection differ only by what has happened to it in between.</summary>
    private static bool ShareInput(Symbol one, Symbol other) =>
        (one.Field == Field.Count && other.Field == Field.Count && one.Parent == other.Parent)
        || DependsOn(one, other)
        || DependsOn(other, one)
        || AreTiedByGetter(one, other);

    private static bool AreTiedByGetter(Symbol one, Symbol other) =>
        IsPropertyOver(one, other) || IsPropertyOver(other, one);

    /// <summary>A getter that is not followed, such as <c>IsLarge =&gt; Size &gt; 1024</c>, is no free input beside what it reads.</summary>
    private static bool IsPropertyOver(Symbol property, Symbol other) =>
        property.Field is { Reads: not null } getter
        && other
            .Inputs.SelectMany(input => input.Holders)
            .Any(part => part.Parent == property.Parent && part.Field is { } read && getter.DependsOn(read));

    // A function of a library object, such as a string, may also depend on that object's properties.
    private static bool DependsOn(Symbol computed, Symbol other)
    {
        // Nothing about an index says what the element is.
        var operands =
            computed.Source != SymbolSource.Computed ? []
            : computed.Formula is { Function: "[]", Operands: [Symbol elements, _] } ? elements.Inputs
            : computed.Inputs;
        foreach (var operand in operands)
        {
            foreach (var input in other.Inputs)
            {
                if (
                    input == operand
                    || (
                        input.Parent is { } parent
                        && computed.Formula!.Function is not IrType
                        && Array.IndexOf(parent.Inputs, operand) >= 0
                    )
                )
                    return true;
            }
        }

        return false;
    }

    private static int SharedSign(Value value, Value key)
    {
        foreach (var (symbol, factor) in value.Terms)
        {
            foreach (var other in key.Terms)
            {
                if (other.Symbol == symbol)
                    return Math.Sign(factor * other.Factor);
            }
        }

        return 0;
    }

    private static (Value Key, int Sign) Normalize(Value value)
    {
        var sign = Math.Sign(value.Terms[0].Factor);
        return (value.Plus(-value.Offset).Times(sign), sign);
    }

    private void Narrow(Value key, Interval range)
    {
        var fact = About(key);
        var narrowed = fact.Range.Intersect(range);
        if (
            (narrowed.Min, narrowed.Max, narrowed.Holes.Length)
            != (fact.Range.Min, fact.Range.Max, fact.Range.Holes.Length)
        )
            facts[key] = fact with { Range = narrowed, IsImplied = false };
    }

    private Interval DirectRange(Value value)
    {
        if (value is Symbol)
            return About(value).Range;
        var range = Interval.Point(value.Offset);
        foreach (var (symbol, factor) in value.Terms)
            range = range.Plus(About(symbol).Range.Times(factor));
        if (value.Terms is [] or [(_, 1 or -1)])
            return range;
        var (key, sign) = Normalize(value);
        return facts.TryGetValue(key, out var fact)
            ? range.Intersect(fact.Range.Times(sign).Plus(Interval.Point(value.Offset)))
            : range;
    }
}

/// <summary>What is known about one sum.</summary>
/// <param name="Range">Its possible values.</param>
/// <param name="IsPartial">Something more was known, and was forgotten when paths were merged.</param>
/// <param name="IsSampled">It is the length of a list for which only two elements stand.</param>
/// <param name="IsImplied">It only says that a reference which was used is not null. That does not keep paths apart.</param>
internal readonly record struct Fact(
    Interval Range,
    bool IsPartial = false,
    bool IsSampled = false,
    bool IsImplied = false
);
