namespace MemTrace.Tool.Tests.Engines;

/// <summary>The code for one kind of field. In each pattern, <c>@</c> is the field, and <c>#</c> the element or its type.</summary>
/// <param name="Type">The field's type.</param>
/// <param name="Insert">A statement that stores an element.</param>
/// <param name="CanTake">A condition. Together with <paramref name="Take"/>, it moves one element to a new variable.</param>
/// <param name="Take">The statements that follow the condition.</param>
internal sealed record Container(string Type, string Insert, string CanTake, string Take = "")
{
    public static Container Queue { get; } = new("Queue<#>", "@.Enqueue(#);", "@.TryDequeue(out var #)");

    public static Container List { get; } = new("List<#>", "@.Add(#);", "@.Count > 0", "var # = @[0]; @.RemoveAt(0);");

    public static Container Single { get; } =
        new("#?", "@ = #;", "@ is { } #", "@ = null;") { Create = "null", Elements = null };

    public static Container[] All { get; } =
    [
        Queue,
        Queue with
        {
            CanTake = "@.Count > 0",
            Take = "var # = @.Dequeue();",
        },
        Queue with
        {
            Type = "ConcurrentQueue<#>",
        },
        List,
        Single,
        new("Stack<#>", "@.Push(#);", "@.TryPop(out var #)"),
        new("LinkedList<#>", "@.AddLast(#);", "@.First is { } node", "var # = node.Value; @.RemoveFirst();"),
        new("PriorityQueue<#, long>", "@.Enqueue(#, id);", "@.TryDequeue(out var #, out _)")
        {
            Elements = "@.UnorderedItems.Select(pair => pair.Element)",
        },
        new("Channel<#>", "@.Writer.TryWrite(#);", "@.Reader.TryRead(out var #)")
        {
            Create = "Channel.CreateUnbounded<#>()",
            Elements = null,
        },
        Keyed("Dictionary", "@.Remove(id, out var #)"),
        Keyed("Dictionary", "@.TryGetValue(id, out var #)", "@.Remove(id);"),
        Keyed("SortedDictionary", "@.Remove(id, out var #)"),
        Keyed("ConcurrentDictionary", "@.TryRemove(id, out var #)"),
    ];

    public string Create { get; init; } = "new()";

    /// <summary>Null if it cannot be enumerated and cleared.</summary>
    public string? Elements { get; init; } = "@";

    public bool HasKeys { get; init; }

    private static Container Keyed(string type, string canTake, string take = "") =>
        new($"{type}<long, #>", "@[id] = #;", canTake, take) { Elements = "@.Values", HasKeys = true };
}
