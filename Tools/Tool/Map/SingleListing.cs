namespace MemTrace.Tool.Map;

/// <summary>Lists each holder once. One field can have the bytes of several caches, and be a collection of buffers too.</summary>
internal static class SingleListing
{
    /// <param name="map">It has each holder under each of its caches.</param>
    public static MemoryMap Of(MemoryMap map)
    {
        var listings = map
            .Caches.SelectMany(cache => cache.Holders, (cache, holder) => (Cache: cache, Holder: holder))
            .OrderBy(listing => listing.Holder.State.Rank)
            .ToLookup(listing => listing.Holder.Identity);

        // A flow says more than a declaration, unless it brings only minor bytes.
        List<MapHolder> collections =
        [
            .. map.Collections.Where(place => listings[place.Identity].All(one => one.Holder.State == MapState.Minor)),
        ];
        var inCollections = collections.Select(place => place.Identity).ToHashSet();
        return map with { Caches = [.. map.Caches.Select(WithOwnHolders)], Collections = collections };

        MapCache WithOwnHolders(MapCache cache)
        {
            var byPlace = cache.Holders.ToLookup(holder => OtherListOf(holder, cache));
            return cache with
            {
                Holders = [.. byPlace[null].Select(WithAllStores)],
                OtherLists = [.. byPlace.Where(list => list.Key is not null).Select(list => (list.Key!, list.Count()))],
            };
        }

        // Null if it stays. That is under the first cache with its worst state.
        string? OtherListOf(MapHolder holder, MapCache cache) =>
            inCollections.Contains(holder.Identity) ? MemoryMap.CollectionsTitle
            : listings[holder.Identity].First().Cache is var first && !ReferenceEquals(first, cache) ? first.Name
            : null;

        MapHolder WithAllStores(MapHolder holder) =>
            holder with
            {
                Stores =
                [
                    .. listings[holder.Identity]
                        .SelectMany(one => one.Holder.Stores)
                        .OrderBy(store => store.State.Rank),
                ],
            };
    }
}
