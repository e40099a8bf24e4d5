using System.Numerics;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>
/// Freed bytes that each processor may charge again without writing to a shared counter. <see cref="QuotaCounter"/> says
/// when that is safe.
/// </summary>
internal sealed class CreditStripes
{
    // Processor numbers of a container can have gaps, so there are spare stripes. Each needs a bit in _open.
    private static readonly int s_count = (int)
        BitOperations.RoundUpToPowerOf2((uint)Math.Clamp(2 * Environment.ProcessorCount, 8, 64));

    private readonly Stripe[] _stripes = new Stripe[s_count];

    // Used inside the counter's gate.
    private ulong _open;

    /// <summary>The stripe of the processor that the thread was last seen on. Any other would be correct too.</summary>
    public ref Stripe Current => ref _stripes[CurrentNumber];

    private static int CurrentNumber => Thread.GetCurrentProcessorId() & (s_count - 1);

    /// <summary>Takes bytes from the current stripe's credit, or adds a negative number's to it.</summary>
    public bool TryCharge(long bytes)
    {
        ref Stripe stripe = ref Current;
        stripe.Gate.Enter();
        bool isCovered = stripe.Covers(bytes);
        if (isCovered)
            stripe.Credit -= bytes;
        stripe.Gate.Exit();
        return isCovered;
    }

    /// <summary>Opens the current stripe and adds to its credit. Called inside the counter's gate.</summary>
    public void Deposit(long bytes)
    {
        int number = CurrentNumber;
        ref Stripe stripe = ref _stripes[number];
        stripe.Gate.Enter();
        (stripe.IsOpen, stripe.Credit) = (true, stripe.Credit + bytes);
        stripe.Gate.Exit();
        _open |= 1UL << number;
    }

    /// <summary>Closes all stripes and returns their credit. Called inside the counter's gate.</summary>
    public long Close()
    {
        long credit = 0;
        for (; _open != 0; _open &= _open - 1)
        {
            ref Stripe stripe = ref _stripes[BitOperations.TrailingZeroCount(_open)];
            stripe.Gate.Enter();
            credit += stripe.Credit;
            (stripe.IsOpen, stripe.Credit) = (false, 0);
            stripe.Gate.Exit();
        }

        return credit;
    }

    /// <summary>The padding keeps the fields out of the cache lines of the neighbors and of the array's length.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 192)]
    public struct Stripe
    {
        [FieldOffset(128)]
        public long Credit;

        [FieldOffset(136)]
        public Gate Gate;

        [FieldOffset(140)]
        public bool IsOpen;

        public readonly bool Covers(long bytes) => IsOpen && bytes <= Credit;
    }
}
