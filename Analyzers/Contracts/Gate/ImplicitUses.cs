namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>What stands in the source where a member is used without its name.</summary>
internal static class ImplicitUses
{
    /// <summary>Any body may use it: an operator, a conversion, a deconstruction.</summary>
    public const string Everywhere = "everywhere";

    /// <summary>The keywords, or single characters, by which the member is used; none for most members.</summary>
    public static IEnumerable<string> Of(string memberName) => memberName switch
    {
        "this[]" => ["["],
        "Slice" => ["["],
        "GetEnumerator" or "GetAsyncEnumerator" or "MoveNext" or "MoveNextAsync" or "Current" => ["foreach", "["],
        "GetAwaiter" or "GetResult" => ["await"],
        "Dispose" or "DisposeAsync" => ["using"],
        "Select" or "SelectMany" or "Where" or "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" or "GroupBy" or "Join" or "GroupJoin" or "Cast" => ["from"],
        "Deconstruct" => [Everywhere],
        _ => memberName.StartsWith("op_", StringComparison.Ordinal) ? [Everywhere] : [],
    };
}
