namespace MemTrace.Tool.Tests.Engines;

/// <summary>The choices that hold for a whole class.</summary>
internal sealed class EngineStyle
{
    public EngineStyle(EngineChoices choices)
    {
        AccountKind = choices.Pick(Enum.GetValues<AccountKind>());
        PayloadType = choices.OneIn(4) ? "ReadOnlyMemory<byte>" : "byte[]";
        Overhead = choices.OneIn(4) ? 8 : 0;
        IsCached = !choices.OneIn(4) || AccountKind == AccountKind.Computed;
        Copies = !choices.OneIn(3);
        IsGrowingOnly = choices.OneIn(2);
        HasLimit = choices.OneIn(3) && AccountKind != AccountKind.Computed;
        IsAsync = !choices.OneIn(3) && AccountKind != AccountKind.Computed;
        AllowsOverlap = IsAsync && choices.OneIn(2);
        Locks = !IsAsync && choices.OneIn(3);
    }

    public AccountKind AccountKind { get; }

    public string PayloadType { get; }

    public int Overhead { get; }

    /// <summary>The bytes come from a cache, and not from the caller. Only such bytes must be counted wherever they are.</summary>
    public bool IsCached { get; }

    public bool Copies { get; }

    public bool IsGrowingOnly { get; }

    public bool HasLimit { get; }

    public bool IsAsync { get; }

    public bool AllowsOverlap { get; }

    public bool Locks { get; }

    public string SizeOf(string payload) => Overhead == 0 ? $"{payload}.Length" : $"{payload}.Length + {Overhead}";

    public string Fetch(string id) => Copies ? $"cache.Get({id}).ToArray()" : $"cache.Get({id})";
}
