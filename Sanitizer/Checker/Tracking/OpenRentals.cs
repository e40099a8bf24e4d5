using System.Collections;

namespace MemTrace.Sanitizer.Tracking;

/// <summary>The rentals that were not returned, by id. Not thread-safe.</summary>
/// <remarks>
/// An event can close the wrong one of two rentals with the same id. The other return then closes the remaining one.
/// So the number for each id stays right, and a shared id causes no false fault.
/// </remarks>
internal sealed class OpenRentals
{
    public const int MaxLibraryRentals = 1 << 14;
    public const int MinSweepCount = 1 << 12;
    private const int ForgottenBits = 1 << 24;

    private readonly Dictionary<BufferId, List<Rental>> _byId = [];
    private BitArray? _forgotten;
    private int _libraryCount;
    private int _sweepCount = MinSweepCount;

    public int ProjectCount { get; private set; }

    public IEnumerable<Rental> All => _byId.Values.SelectMany(rentals => rentals);

    /// <summary>The project's rentals have doubled since the last sweep, so a sweep costs constant time for each.</summary>
    public bool NeedsSweep => ProjectCount >= _sweepCount;

    /// <summary>Nothing tells when a library's array is collected, so only a limit bounds these rentals.</summary>
    public bool HasTooManyLibraryRentals => _libraryCount >= MaxLibraryRentals;

    public void Add(Rental rental)
    {
        if (!_byId.TryGetValue(rental.Id, out List<Rental>? rentals))
            _byId.Add(rental.Id, rentals = new List<Rental>(1));
        rentals.Add(rental);
        Count(rental, 1);
    }

    public void Remove(Rental rental)
    {
        List<Rental> rentals = _byId[rental.Id];
        rentals.Remove(rental);
        if (rentals.Count == 0)
            _byId.Remove(rental.Id);
        Count(rental, -1);
    }

    /// <summary>Prefers the oldest rental that would be a false leak if it stayed open by mistake.</summary>
    public Rental? Find(BufferId id) =>
        _byId.TryGetValue(id, out List<Rental>? rentals)
            ? rentals.Find(rental => rental.CanBecomeLeak) ?? rentals[0]
            : null;

    public List<Rental> RemoveCollected()
    {
        List<Rental> collected = [.. All.Where(rental => rental.Array is { IsAlive: false })];
        collected.ForEach(Remove);
        _sweepCount = Math.Max(MinSweepCount, 2 * ProjectCount);
        return collected;
    }

    /// <summary>Reduces each library rental to one bit, and returns their number.</summary>
    public int ForgetLibraryRentals()
    {
        _forgotten ??= new BitArray(ForgottenBits);
        List<Rental> rentals = [.. All.Where(rental => rental.IsByLibrary)];
        foreach (Rental rental in rentals)
        {
            _forgotten[Bit(rental.Id)] = true;
            Remove(rental);
        }

        return rentals.Count;
    }

    public bool MayHaveForgotten(BufferId id) => _forgotten is not null && _forgotten[Bit(id)];

    private static int Bit(BufferId id) => id.Hash & (ForgottenBits - 1);

    private void Count(Rental rental, int change)
    {
        if (rental.IsByLibrary)
            _libraryCount += change;
        else
            ProjectCount += change;
    }
}
