namespace MemTrace.Hosting;

/// <summary>The first places of a list, and the sum of the others.</summary>
internal sealed record HolderList(HolderSite[] Items, long OmittedCount, long OmittedBytes)
{
    private const int Length = 10;

    public static HolderList Of(IEnumerable<HolderSite> sites)
    {
        HolderSite[] all = [.. sites];
        return new HolderList(
            [.. all.Take(Length)],
            all.Skip(Length).Sum(site => site.Count),
            all.Skip(Length).SumBytes(site => site.Bytes)
        );
    }
}
