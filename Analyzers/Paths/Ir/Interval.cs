using System.Collections.Immutable;

namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>The whole numbers from <paramref name="Min"/> to <paramref name="Max"/>, except a few.</summary>
internal readonly record struct Interval(double Min, double Max, ImmutableArray<double> Holes)
{
    public static readonly Interval All = AtLeast(double.NegativeInfinity);
    public static readonly Interval NotNull = Except(Constants.Null);

    public Interval(double min, double max)
        : this(min, max, []) { }

    public bool IsEmpty => Min > Max;

    public bool IsPoint => Min == Max;

    public bool HasNoBounds => double.IsInfinity(Min) && double.IsInfinity(Max);

    public static Interval Point(double value) => new(value, value);

    public static Interval AtLeast(double min) => new(min, double.PositiveInfinity);

    public static Interval AtMost(double max) => new(double.NegativeInfinity, max);

    public static Interval Except(double value) => All with { Holes = [value] };

    public bool Contains(double value) => Min <= value && value <= Max && !Holes.Contains(value);

    public Interval Intersect(Interval other)
    {
        var (min, max) = (Math.Max(Min, other.Min), Math.Min(Max, other.Max));
        var holes =
            Holes.IsEmpty || Holes == other.Holes ? other.Holes
            : other.Holes.IsEmpty ? Holes
            : Holes.AddRange(other.Holes);
        return holes.IsEmpty ? new(min, max) : Trim(min, max, holes);
    }

    public Interval Plus(Interval other) =>
        new(
            Min + other.Min,
            Max + other.Max,
            other.IsPoint ? Map(Holes, 1, other.Min)
                : IsPoint ? Map(other.Holes, 1, Min)
                : []
        );

    public Interval Times(double factor) =>
        new(Math.Min(Min * factor, Max * factor), Math.Max(Min * factor, Max * factor), Map(Holes, factor, 0));

    private static ImmutableArray<double> Map(ImmutableArray<double> holes, double factor, double offset) =>
        holes.IsEmpty || (factor, offset) == (1, 0)
            ? holes
            : ImmutableArray.CreateRange(holes, static (hole, by) => hole * by.factor + by.offset, (factor, offset));

    private static Interval Trim(double min, double max, ImmutableArray<double> holes)
    {
        for (var left = holes.Length; left > 0 && holes.Contains(min); left--)
            min++;
        for (var left = holes.Length; left > 0 && holes.Contains(max); left--)
            max--;
        for (var i = holes.Length - 1; i >= 0; i--)
        {
            if (holes[i] < min || holes[i] > max || holes.IndexOf(holes[i]) < i)
                holes = holes.RemoveAt(i);
        }

        return new(min, max, holes);
    }
}
