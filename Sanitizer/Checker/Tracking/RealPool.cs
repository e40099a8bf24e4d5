using System.Runtime.CompilerServices;

namespace MemTrace.Sanitizer.Tracking;

/// <summary>An array pool of the .NET libraries, without its element type.</summary>
internal abstract class RealPool
{
    public abstract long BytesOf(Array array);

    public abstract bool IsFilled(Array array, byte pattern);

    /// <summary>Takes the array out of the pool if it is the next one that this thread would rent.</summary>
    public abstract bool TryWithdraw(Array array);
}

/// <summary>Calls one <c>ArrayPool&lt;T&gt;</c>. There is one instance for each pool.</summary>
internal sealed class RealPool<T> : RealPool
{
    private static readonly ConditionalWeakTable<object, RealPool<T>> s_instances = new();

    private RealPool(object pool)
    {
        Rent = (Func<int, T[]>)Delegate.CreateDelegate(typeof(Func<int, T[]>), pool, nameof(Rent));
        Return = (Action<T[]?, bool>)Delegate.CreateDelegate(typeof(Action<T[], bool>), pool, nameof(Return));

        // The event source is created at the first pool call. Until then, the ledger could not prove an array foreign.
        using var muted = new MutedEvents();
        Return(Rent(1), false);
    }

    public Func<int, T[]> Rent { get; }

    public Action<T[]?, bool> Return { get; }

    public static RealPool<T> Of(object pool) => s_instances.GetValue(pool, static key => new RealPool<T>(key));

    public override long BytesOf(Array array) => (long)array.Length * Poison<T>.ElementBytes;

    public override bool IsFilled(Array array, byte pattern) => Poison<T>.IsFilled((T[])array, pattern);

    public override bool TryWithdraw(Array array)
    {
        T[] next = Rent(array.Length);
        if (next != array)
            Return(next, false);
        return next == array;
    }
}
