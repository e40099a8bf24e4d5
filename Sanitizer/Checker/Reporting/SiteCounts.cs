namespace MemTrace.Sanitizer.Reporting;

/// <summary>What became of the rentals of one site.</summary>
internal sealed record SiteCounts
{
    public long Rented { get; set; }

    public long Returned { get; set; }

    public long Leaked { get; set; }

    /// <summary>Rentals whose return may have been missed. For a site that returns: arrays whose rental may have been.</summary>
    public long Undecided { get; set; }

    /// <summary>Rentals whose array is still in use.</summary>
    public long Outstanding => Rented == 0 ? 0 : Rented - Returned - Leaked - Undecided;

    public double LeakedShare => Rented == 0 ? 0 : (double)Leaked / Rented;
}
