using System.Globalization;

namespace MemTrace;

/// <summary>What goes wrong in one run of a sweep.</summary>
/// <param name="Method">Such as <c>IDisk.WriteAsync</c>.</param>
/// <param name="Number">Which call of that method it is, from 1. Unlike its place, that does not change with inlining.</param>
/// <param name="Kind">What happens to the call.</param>
internal sealed record Fault(string Method, int Number, FaultKind Kind)
{
    /// <summary>Reads the result of <see cref="ToString"/>.</summary>
    public static Fault Parse(string only)
    {
        if (
            only.Split(' ', 3) is [var method, ['#', .. var digits], _]
            && int.TryParse(digits, CultureInfo.InvariantCulture, out int number)
        )
        {
            IEnumerable<Fault> faults = Enum.GetValues<FaultKind>().Select(kind => new Fault(method, number, kind));
            if (faults.FirstOrDefault(fault => fault.ToString() == only) is { } named)
                return named;
        }

        throw new ArgumentException(
            $"\"{only}\" names no fault. Pass the text of a failure, such as \"IDisk.WriteAsync #1 fails\".",
            nameof(only)
        );
    }

    public override string ToString() =>
        $"{Method} #{Number} "
        + Kind switch
        {
            FaultKind.FailsLater => "fails",
            FaultKind.ThrowsAtOnce => "throws at once",
            FaultKind.TimesOut => "times out",
            FaultKind.IsCanceled => "is canceled",
            FaultKind.EndsAsCanceled => "ends as run.Token is canceled",
            _ => "and the next calls fail",
        };
}

/// <summary>The faults of one call, in the order in which a sweep tries them.</summary>
internal enum FaultKind
{
    /// <summary>Its task fails after a wait.</summary>
    FailsLater,

    /// <summary>It throws, even if it should return a task.</summary>
    ThrowsAtOnce,

    /// <summary>It throws <see cref="OperationCanceledException"/>, although the run's token is not canceled.</summary>
    TimesOut,

    IsCanceled,

    /// <summary>It succeeds, and the run's token is canceled before its caller goes on.</summary>
    EndsAsCanceled,

    /// <summary>It fails, and so do the next calls of all wrapped objects.</summary>
    BeginsOutage,
}

/// <summary>A fault that a run has reached.</summary>
/// <param name="Fault">The fault.</param>
/// <param name="Caller">The program's method and line that has made the call.</param>
internal sealed record InjectedFault(Fault Fault, string Caller);
