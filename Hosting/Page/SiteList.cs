namespace MemTrace.Hosting;

/// <summary>The first places of a list, and the sum of the others.</summary>
internal sealed record SiteList(HolderSite[] Items, long OmittedCount, long OmittedBytes)
{
    private const int Length = 10;

    public static SiteList Of(IEnumerable<HolderSite> sites)
    {
        HolderSite[] all = [.. sites];
        return new SiteList(
            [.. all.Take(Length)],
            all.Skip(Length).Sum(site => site.Count),
            all.Skip(Length).SumBytes(site => site.Bytes)
        );
    }
}
