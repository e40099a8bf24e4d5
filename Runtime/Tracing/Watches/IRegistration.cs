namespace MemTrace;

/// <summary>What gauges and watched fields have in common.</summary>
internal interface IRegistration
{
    MemoryTrace Node { get; }

    long Bytes { get; }

    /// <summary>Whether it stands for bytes of <see cref="MemoryTrace.Default"/> in another tree.</summary>
    bool IsMirrored { get; }

    /// <summary>Null if the owner is collected or the registration has ended.</summary>
    object? ReadOwner();
}

internal static class RegistrationExtensions
{
    public static long SumBytes(this IEnumerable<IRegistration> registrations) =>
        registrations.Aggregate(0L, static (sum, one) => Saturating.Add(sum, one.Bytes));
}
