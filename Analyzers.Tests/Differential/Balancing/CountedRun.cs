using System.Reflection;

namespace MemTrace.Analyzers.Tests.Differential.Balancing;

/// <summary>Runs a <see cref="CountedSource"/> on each of its paths, with a stream that fails at each call in turn.</summary>
internal static class CountedRun
{
    private const int MostCalls = 4;

    /// <summary>The paths on which the account differs from a recount.</summary>
    public static async Task<List<WrongCount>> FaultsAsync(Assembly program)
    {
        List<WrongCount> faults = [];
        foreach (var isEarly in new[] { false, true })
        {
            for (var failingCall = 0; failingCall <= MostCalls; failingCall++)
            {
                if (await FaultAsync(program, isEarly, failingCall) is { } fault)
                    faults.Add(fault);
            }
        }

        return faults;
    }

    private static async Task<WrongCount?> FaultAsync(Assembly program, bool isEarly, int failingCall)
    {
        dynamic account = program.GetType("Budget") is { } budget
            ? Activator.CreateInstance(budget)!
            : new MemoryTrace("test");
        using var peer = new Peer(() => (long)account.TotalBytes, failingCall);
        var table = Activator.CreateInstance(program.GetType("Table")!);
        dynamic sender = Activator.CreateInstance(program.GetType("Sender")!, table, (object)account, peer)!;
        try
        {
            await (Task)sender.SendAsync(isEarly);
        }
        catch (IOException)
        {
            // The count must end on this path too.
        }
        catch (Exception failure) when (failure is InvalidOperationException or ArgumentException)
        {
            // A trace refuses to go below zero.
            return new(isEarly, failingCall, failure.Message, EndsAtZero: false);
        }

        var endsAtZero = (long)account.TotalBytes == 0;
        return endsAtZero && peer.Totals.TrueForAll(total => total == CountedSource.Bytes)
            ? null
            : new(isEarly, failingCall, string.Join(", ", peer.Totals), endsAtZero);
    }

    /// <summary>Each of its calls is made while the copy is held.</summary>
    private sealed class Peer(Func<long> readTotal, int failingCall) : MemoryStream
    {
        public List<long> Totals { get; } = [];

        public override void Write(ReadOnlySpan<byte> buffer) => Call();

        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => await FlushAsync(cancellationToken);

        public override async Task FlushAsync(CancellationToken cancellationToken)
        {
            await Task.Yield();
            Call();
        }

        private void Call()
        {
            Totals.Add(readTotal());
            if (Totals.Count == failingCall)
                throw new IOException();
        }
    }
}

/// <param name="IsEarly">The argument that chooses the path.</param>
/// <param name="FailingCall">The call of the stream that throws, or 0.</param>
/// <param name="WhileHeld">What the account had at each call.</param>
/// <param name="EndsAtZero">Whether it is empty afterwards.</param>
internal sealed record WrongCount(bool IsEarly, int FailingCall, string WhileHeld, bool EndsAtZero);
