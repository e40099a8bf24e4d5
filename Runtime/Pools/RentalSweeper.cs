using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace MemTrace;

/// <summary>Sweeps the pools that have rentals after each garbage collection, on the finalizer thread. Thread-safe.</summary>
internal static class RentalSweeper
{
    private static readonly LinkedList<RentalTable> s_tables = [];
    private static Gate s_gate;
    private static long s_lastFullCollection;

    static RentalSweeper() => Trigger.Arm();

    public static void Add(LinkedListNode<RentalTable> place)
    {
        s_gate.Enter();
        s_tables.AddFirst(place);
        s_gate.Exit();
    }

    /// <summary>Called only during the sweep of that table.</summary>
    public static void Remove(LinkedListNode<RentalTable> place)
    {
        s_gate.Enter();
        s_tables.Remove(place);
        s_gate.Exit();
    }

    private static void SweepAll(long lastFullCollection)
    {
        bool isFull = lastFullCollection != s_lastFullCollection;
        s_lastFullCollection = lastFullCollection;
        for (LinkedListNode<RentalTable>? place = After(null), next; place is not null; place = next)
        {
            next = After(place);
            place.Value.Sweep(isFull);
        }
    }

    private static LinkedListNode<RentalTable>? After(LinkedListNode<RentalTable>? place)
    {
        s_gate.Enter();
        LinkedListNode<RentalTable>? next = place is null ? s_tables.First : place.Next;
        s_gate.Exit();
        return next;
    }

    /// <summary>Nothing refers to it, so the next collection finalizes it. A new one is young, which a reused one is not.</summary>
    private sealed class Trigger
    {
        // An endless chain of finalizers would keep a plug-in from being unloaded.
        private static volatile bool s_isUnloading;

        static Trigger() =>
            AssemblyLoadContext.GetLoadContext(typeof(Trigger).Assembly)!.Unloading += _ => s_isUnloading = true;

        ~Trigger()
        {
            long lastFullCollection = s_lastFullCollection;
            try
            {
                lastFullCollection = FullCollections.LastEnded;
                if (!s_isUnloading)
                    Arm();
            }
            catch (OutOfMemoryException)
            {
                GC.ReRegisterForFinalize(this);
            }

            SweepAll(lastFullCollection);
        }

        [MethodImpl(MethodImplOptions.NoInlining)]
        public static void Arm() => GC.KeepAlive(new Trigger());
    }
}
