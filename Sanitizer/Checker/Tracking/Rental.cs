using System.Diagnostics;

namespace MemTrace.Sanitizer.Tracking;

/// <summary>One rental of an array. It never keeps the array alive.</summary>
internal sealed class Rental(BufferId id, Site site, string? test)
{
    public BufferId Id => id;

    public Site Site => site;

    public string? Test => test;

    public bool IsByLibrary => site == Site.Library;

    /// <summary>Null for a library's rental.</summary>
    public RealPool? Pool { get; init; }

    /// <summary>Null for a library's rental. It tracks resurrection, because a finalizer may still return the array.</summary>
    public WeakReference? Array { get; init; }

    /// <summary>Null if it was not sampled.</summary>
    public StackTrace? Stack { get; set; }

    /// <summary>Events were off for a part of the rental, so a library may have returned the array unseen.</summary>
    public bool MayHaveMissedReturn { get; set; }

    public bool CanBecomeLeak => !IsByLibrary && !MayHaveMissedReturn;

    /// <summary>Null while the rental is open.</summary>
    public Site? ReturnedAt { get; set; }

    /// <summary>An intercepted call returned the array. The pool never got it, so nobody can have rented it since.</summary>
    public bool IsRetired => ReturnedAt is not null && ReturnedAt != Site.Library;
}
