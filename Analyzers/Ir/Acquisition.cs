using System.Collections.Immutable;

namespace MemTrace.Analyzers.Ir;

/// <summary>A source of copies.</summary>
/// <param name="Kind">How the copies arrive.</param>
/// <param name="Site">The call, parameter or field.</param>
/// <param name="Name">The member that is called, or the name of the parameter or field.</param>
/// <param name="Portion">What must still be reported.</param>
/// <param name="Layout">Where the copies are in the value.</param>
internal sealed record Acquisition(AcquisitionKind Kind, Site Site, string Name, Portion Portion, Layout Layout)
{
    public bool Equals(Acquisition? other) => other is not null && Site == other.Site && Name == other.Name;

    public override int GetHashCode() => Site.GetHashCode();

    public override string ToString() => $"{Name} {Portion}";
}

internal enum AcquisitionKind
{
    Call,
    Parameter,
    Field,
}

[Flags]
internal enum Portion
{
    None = 0,
    Dangling = 1,
    NonDangling = 2,
    All = 3,
}
