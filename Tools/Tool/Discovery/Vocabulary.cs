using System.Text.RegularExpressions;

namespace MemTrace.Tool.Discovery;

/// <summary>Words that suggest the purpose of a name. They match whole words of it, so <c>pin</c> is not in <c>Mapping</c>.</summary>
internal sealed partial class Vocabulary(string alternatives)
{
    private readonly Regex _pattern = new($@"\b({alternatives})s?\b");

    public static Vocabulary Cache { get; } =
        new("cache|cached|caching|lru|lfu|mru|pager|mem ?table|(buffer|page) (pool|manager|mgr)");

    public static Vocabulary Eviction { get; } = new(@"evict\w*|lru|lfu|victim|least recent\w*|scavenge");

    public static Vocabulary Insertion { get; } = new("add|set|put|insert|store");

    /// <summary>Such a member transfers ownership, and does not lend.</summary>
    public static Vocabulary Removal { get; } =
        new("remove|delete|evict|victim|take|pop|dequeue|drain|rent|detach|free|clear|purge");

    /// <summary>Such a method gets its source before its destination.</summary>
    public static Vocabulary Copying { get; } = new("copy");

    /// <summary>Such a method gets its destination first.</summary>
    public static Vocabulary Writing { get; } = new("write|append");

    public static Vocabulary Recycling { get; } = new("return|recycle|free");

    public static Vocabulary Release { get; } = new("release|un ?pin|unfix|unref|dec ref|decrement|return|dispose");

    /// <summary>Members that have a few bytes at most.</summary>
    public static Vocabulary Identifier { get; } =
        new("hash|hashes|id|key|digest|sha|checksum|signature|salt|path|name");

    /// <summary>A name for hashes themselves, such as <c>_hashCache</c>. In <c>_blobsByHash</c> and <c>HashTable</c>, they are only keys.</summary>
    public static Vocabulary Hashes { get; } =
        new("(?<!(by|per|for) )(hash|hashes|digest|checksum|fingerprint)s?( cache)?$");

    public static Vocabulary Limit { get; } = new("max|maximum|limit|capacity|cap|size|threshold|budget|entries|items");

    public static Vocabulary Content { get; } = new("data|body|content|buffer|payload|pixel");

    public static Vocabulary Value { get; } = new("value");

    public static Vocabulary StorageUnit { get; } = new("page|block|chunk|sector|tile|blob");

    public static Vocabulary Picture { get; } = new("(image|bitmap)$");

    public static Vocabulary Bytes { get; } = new("byte|memory|mem");

    public static Vocabulary Size { get; } = new("byte|memory|mem|size|length|len|weight|cost|used|usage");

    /// <summary>Numbers that rise and fall by lengths, but are not the amount of memory in use.</summary>
    public static Vocabulary OtherAmount { get; } =
        new("pos|position|offset|index|start|end|cursor|remaining|left|available|free|disk|bit|window|credit");

    public static Vocabulary Budget { get; } = new("budget|quota|memory|limiter");

    /// <summary>A budget may count down from its limit.</summary>
    public static Vocabulary Remainder { get; } = new("remaining|left|available|free");

    /// <summary>Whether the name is only one of the words.</summary>
    public bool Is(string name) => Word().Count(name) == 1 && IsIn(name);

    public bool IsIn(string name) =>
        _pattern.IsMatch(string.Join(' ', Word().Matches(name).Select(word => word.Value)).ToLowerInvariant());

    [GeneratedRegex(@"\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+")]
    private static partial Regex Word();
}
