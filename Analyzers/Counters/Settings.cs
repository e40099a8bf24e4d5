using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Counters;

/// <summary>What a path has shown about the settings of its object. They are named, so that members can be compared.</summary>
internal sealed class Settings(PathRun path)
{
    private readonly ILookup<string, Interval> _ranges = path
        .Facts.All.Where(fact => fact.Key is Symbol value && IsSetting(path, value))
        .ToLookup(fact => NameOf((Symbol)fact.Key), fact => fact.Value.Range);

    /// <summary>Whether no object can take both paths.</summary>
    public bool Excludes(Settings other) =>
        _ranges.Any(own => other._ranges[own.Key].Any(range => range.Intersect(own.First()).IsEmpty));

    private static string NameOf(Symbol value) => string.Join(".", value.Holders.Select(holder => holder.Field));

    private static bool IsSetting(PathRun path, Symbol value) =>
        value is { Field: { } field, Parent: { } holder }
            ? IsSetting(path, holder) && path.Explorer.Options.Counter!.IsSetting(field)
            : value == path.State.Statics || value.Role == InputRole.This;
}
