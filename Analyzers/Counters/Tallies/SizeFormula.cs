using System.Globalization;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>An amount as a function of an entry of a collection, such as <c>48 + 2 * key.Length + value.Length</c>.</summary>
internal sealed class SizeFormula(List<(SizeTerm Term, double Factor)> terms, double offset)
{
    public int TermCount => terms.Count;

    public EntryParts Reads => terms.Aggregate(EntryParts.None, (all, summand) => all | summand.Term.Reads);

    public bool DependsOnEntry => Reads != EntryParts.None;

    /// <summary>It is the size of an element as a whole: not only of its key, and not of an item of a list inside it.</summary>
    public bool CoversElement => (Reads & ~EntryParts.Key) == EntryParts.Element;

    /// <summary>Equal formulas have equal texts.</summary>
    public string Text => field ??= Print();

    public Value For(PathRun path, Symbol entry) =>
        terms.Aggregate(Value.Of(offset), (sum, summand) => sum.Plus(summand.Term.For(path, entry), summand.Factor));

    public SizeFormula Plus(SizeTerm term) => new([.. terms, (term, 1)], offset);

    /// <summary>The formula with numbers in place of the terms that have these texts.</summary>
    public SizeFormula With(ILookup<string, double> constants) =>
        new(
            terms.FindAll(summand => !constants.Contains(summand.Term.Text)),
            offset + terms.Sum(summand => summand.Factor * constants[summand.Term.Text].FirstOrDefault())
        );

    private string Print()
    {
        var summands = terms
            .OrderBy(summand => summand.Term.Text, StringComparer.Ordinal)
            .Select(summand =>
                summand.Factor switch
                {
                    1 => summand.Term.Text,
                    -1 => "-" + summand.Term.Text,
                    var factor => $"{Number(factor)} * {summand.Term.Text}",
                }
            )
            .Concat(offset != 0 || terms.Count == 0 ? [Number(offset)] : []);
        return string.Join(" + ", summands).Replace("+ -", "- ");

        static string Number(double value) => value.ToString(CultureInfo.InvariantCulture);
    }
}

/// <summary>One summand of a size.</summary>
/// <param name="Text">It looks like C#.</param>
/// <param name="Reads">Nothing if it is a setting, such as a static field.</param>
/// <param name="For">Its value for an entry.</param>
internal sealed record SizeTerm(string Text, EntryParts Reads, Func<PathRun, Symbol, Value> For)
{
    /// <summary>Its type according to the declaration of the collection, so that all members give its parts the same names.</summary>
    public IrType? Type { get; init; }
}

[Flags]
internal enum EntryParts
{
    None = 0,
    Key = 1,
    Element = 2,

    /// <summary>One item of a list that is inside the key or the element.</summary>
    InnerItem = 4,
}
