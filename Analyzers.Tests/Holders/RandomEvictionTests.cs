using System.Reflection;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Seeded caches are filled ten times over. The pages that they then have, and do not count, tell which leave evicted entries waiting.</summary>
[LongTest]
public sealed class RandomEvictionTests
{
    private static readonly List<RandomCache> s_caches =
    [
        .. Enumerable.Range(0, LongTests.AreWhole ? 600 : 60).Select(seed => new RandomCache(seed)),
    ];

    [Fact]
    public void CacheWarns_ExactlyIfItKeepsEvictedPagesUncounted()
    {
        var project = ProjectOf(s_caches);
        using var image = new MemoryStream();
        Assert.Empty(
            project
                .Emit(image, cancellationToken: HolderRun.Token)
                .Diagnostics.Where(problem => problem.Severity == DiagnosticSeverity.Error)
        );
        var classes = Assembly.Load(image.ToArray());

        var wrong =
            from cache in s_caches
            let open = HolderRun.In(ProjectOf([cache])).Where(holder => holder.State >= HolderState.Undecided).ToList()
            let isFaulty = HasDanglingPages(cache, classes.GetType(cache.Name)!)
            where isFaulty ? open is not [{ State: HolderState.Uncounted }] : open is not []
            select $"{(isFaulty ? "Faulty" : "Correct")}, but [{string.Join(", ", open.Select(holder => $"{holder.Symbol.Name}: {holder.Stores[0].Verdict.Excuse}"))}]: {cache.Source}";

        var report = string.Concat(wrong);
        Assert.True(report is "", report);
    }

    private static Compilation ProjectOf(IEnumerable<RandomCache> caches) =>
        HolderRun.Project("Caches", string.Concat(caches.Select(cache => cache.Source)));

    /// <summary>A cache that counts bytes may have one spare page. Any other may have its storage and one more segment.</summary>
    private static bool HasDanglingPages(RandomCache cache, Type type)
    {
        var instance = Activator.CreateInstance(type)!;
        var worst = 0L;
        for (var id = 0; id < 10 * RandomCache.Capacity; id++)
        {
            if (cache.Limit == CacheLimit.None && id >= RandomCache.Capacity)
                type.GetMethod("Evict")!.Invoke(instance, []);
            type.GetMethod("Load")!.Invoke(instance, [id, new MemoryStream(new byte[RandomCache.PageSize])]);
            var counted = type.GetFields().Sum(counter => (long)counter.GetValue(instance)!);
            worst = Math.Max(worst, BytesOfPagesIn(instance) - counted);
        }

        return worst > RandomCache.PageSize * (cache.Limit == CacheLimit.Bytes ? 1 : 2 * RandomCache.Capacity);
    }

    private static long BytesOfPagesIn(object cache) =>
        Graphs.Closure([new Reference(cache)], ReferencesIn).Sum(part => (part.Target as byte[])?.Length ?? 0);

    private static IEnumerable<Reference> ReferencesIn(Reference owner)
    {
        var (value, type) = (owner.Target, owner.Target.GetType());
        var parts =
            value is byte[] || type.IsPrimitive ? []
            : value is Array elements ? elements.Cast<object?>()
            : type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .Select(field => field.GetValue(value));
        return parts.OfType<object>().Select(part => new Reference(part));
    }

    /// <summary>It compares by identity, which a record in a cache does not.</summary>
    private sealed record Reference(object Target)
    {
        public bool Equals(Reference? other) => ReferenceEquals(Target, other?.Target);

        public override int GetHashCode() => ReferenceEqualityComparer.Instance.GetHashCode(Target);
    }
}
