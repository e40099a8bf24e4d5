using MemTrace.Analyzers.Holders.States;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>A baseline accepts MT5002 with an entry that names the lender. An edit moves the finding, and the lender stays.</summary>
/// <remarks>The entry is for a <see cref="MemberPart"/>. The compiler would apply a plain one to the limits of other lenders in that member.</remarks>
internal static class LimitEntries
{
    /// <summary>The part of a member whose paths use up their budget. That entry names the member, as an entry for a holder does.</summary>
    public const string Paths = "paths";

    private const string Lender = "lender";

    public static MemberPart? PartFor(Holder limit) => MemberPart.In(limit.Stores[0].Source.OriginalDefinition, Lender);

    public static bool IsOne(CompiledEntry entry) =>
        entry.IsOf(Descriptors.MT5002AnalysisStopped) && entry.Part == Lender;

    /// <summary>The overloads of a member are one lender, so the parameters do not matter.</summary>
    public static bool Accepts(CompiledEntry entry, Holder limit) =>
        IsOne(entry) && PartFor(limit) is { } part && NameIn(part.Member) == NameIn(entry.Member);

    /// <summary><c>M:Shop.Cache.Get``1(System.Int32)</c> gives <c>M:Shop.Cache.Get</c>.</summary>
    private static string NameIn(string id) => id.Split(["(", "``", "~"], StringSplitOptions.None)[0];
}
