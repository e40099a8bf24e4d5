using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>Finds the copies that a value holds or leads to.</summary>
internal static class Reachability
{
    /// <summary>
    /// The objects in a value, through collections, tuples and holders. An object appears once for each place that holds it.
    /// The search stops at copies, entries, owned fields and the analyzed object.
    /// </summary>
    public static List<Symbol> Contents(this State state, Value value)
    {
        var found = new List<Symbol>();
        Visit(value);
        return found;

        void Visit(Value part)
        {
            if (
                part is not Symbol { Source: not SymbolSource.Size } symbol
                || symbol.Role == InputRole.This
                || (symbol.Copy is null && found.Contains(symbol))
            )
                return;
            found.Add(symbol);
            if (symbol.Copy is not null)
                return;
            foreach (var (field, inner) in state[symbol].Fields)
            {
                if (!Owns(symbol, field) && field != Field.Count && !field.IsCharge)
                    Visit(inner);
            }

            foreach (var item in state[symbol].Items ?? [])
                Visit(item);
        }
    }

    /// <summary>Whether a field of an object is owned. A new object without a disposal or an attribute only carries its copies.</summary>
    public static bool Owns(Symbol holder, Field field) =>
        field.Owned is { } source
        && !(source.IsInferred && holder.Source == SymbolSource.Created && !holder.Has(TypeTraits.Disposable));

    /// <summary>
    /// Whether a value is a constant, or has no parts and is no part of a copy. Most values are, and no check needs to hear of them.
    /// </summary>
    public static bool LeadsNowhere(this State state, Value? value) =>
        value is null or { IsConstant: true }
        || (value is Symbol { Copy: null, Formula: null } symbol && !state.Heap.ContainsKey(symbol));

    public static List<Symbol> CopiesIn(this State state, Value value) =>
        state.Copies.IsEmpty || state.LeadsNowhere(value)
            ? []
            : state.Contents(value).FindAll(symbol => state.ObligationOf(symbol) is not null);

    /// <summary>Every symbol that code could get from the values, also through sizes, delegates and iterators.</summary>
    public static List<Symbol> Reach(this State state, IEnumerable<Value> values, bool entersOwner = true)
    {
        var found = new List<Symbol>();
        HashSet<Symbol>? seen = null;
        foreach (var value in values)
            Add(value);
        for (var next = 0; next < found.Count; next++)
        {
            var content = state[found[next]];
            foreach (var (field, inner) in content.Fields)
            {
                // The length of copied payload is its size. Passing the array is not passing that number.
                if (field != Field.Count || content.Obligation is null)
                    Add(inner);
            }
            foreach (var item in content.Items ?? [])
                Add(item);
            foreach (var saved in (content.Behavior as Iterator)?.Frame?.Registers.Values.AsEnumerable() ?? [])
                Add(saved);
        }

        return found;

        void Add(Value value)
        {
            // The terms and the inputs of such a symbol are only itself, and it makes them on first use.
            if (value is Symbol { Source: not SymbolSource.Computed, Role: not InputRole.This } single)
            {
                AddNew(single);
                return;
            }

            foreach (var (symbol, _) in value.Terms)
            {
                foreach (var input in symbol.Inputs)
                {
                    if (input.Source == SymbolSource.Size)
                        AddNew(input);
                }

                if (entersOwner || symbol.Role != InputRole.This)
                    AddNew(symbol);
            }
        }

        // Nearly all values lead to a few symbols, for which a set costs more than it saves.
        void AddNew(Symbol symbol)
        {
            if (found.Count < 16 ? !found.Contains(symbol) : (seen ??= [.. found]).Add(symbol))
                found.Add(symbol);
        }
    }

    /// <summary>The copies that code could report or release if it had the values.</summary>
    public static List<Symbol> CopiesBehind(this State state, IEnumerable<Value> values, bool entersOwner = true)
    {
        var copies = new List<Symbol>();
        if (!state.HasCheckedCopy)
            return copies;
        foreach (var symbol in state.Reach(values, entersOwner))
        {
            if (symbol.LeadsToCopy() && state.ObligationOf(symbol.Copy) is not null && !copies.Contains(symbol.Copy!))
                copies.Add(symbol.Copy!);
        }

        return copies;
    }

    /// <summary>Whether what happens to the symbol can change the verdict of a copy.</summary>
    public static bool LeadsToCopy(this Symbol symbol) => symbol.CarriesBytes() || symbol.IsLent;

    /// <summary>Whether the symbol is a copy, an entry of one, or a size of these.</summary>
    public static bool CarriesBytes(this Symbol symbol) =>
        symbol.Copy is not null
        && (
            symbol.Source is SymbolSource.Copy or SymbolSource.Size
            || (symbol.MayHave(TypeTraits.HoldsCopies) && symbol.Field != Field.Count && symbol.Field != Field.Viewed)
        );
}
