namespace MemTrace.Tool.Tests.Engines;

/// <summary>The type of a collection's elements. In <c>Create</c>, <c>#</c> is the payload. Elsewhere it is the element.</summary>
internal sealed record Wrapper(string Type, string Create, string Payload, string Size, string Declaration = "")
{
    public bool IsClass => Type == "byte[]" || Declaration.Contains("sealed", StringComparison.Ordinal);

    public static Wrapper None(EngineStyle style) => new(style.PayloadType, "#", "#", style.SizeOf("#"));

    /// <summary>A payload can move from any of these to any other.</summary>
    public static Wrapper[] Interchangeable(EngineStyle style)
    {
        var (payload, size) = (style.PayloadType, style.SizeOf("#.Body"));
        return
        [
            None(style),
            new($"({payload} Body, int Attempts)", "(Body: #, Attempts: 0)", "#.Body", size),
            new("Frame", "new Frame(id, #)", "#.Body", size, $"public sealed record Frame(long Id, {payload} Body);"),
            new(
                "Message",
                "new Message { Body = # }",
                "#.Body",
                "#.Size",
                $$"""
                public sealed class Message
                {
                    public required {{payload}} Body { get; init; }
                    public long Size => {{style.SizeOf("Body")}};
                }
                """
            ),
            new(
                "Weighted",
                $"new Weighted(#, {style.SizeOf("#")})",
                "#.Body",
                "#.Cost",
                $"public readonly record struct Weighted({payload} Body, long Cost);"
            ),
        ];
    }

    public static Wrapper WithHeader(EngineStyle style) =>
        new(
            "Packet",
            "new Packet(cache.Get(0).ToArray(), #)",
            "#.Body",
            $"#.Header.Length + {style.SizeOf("#.Body")}",
            $"public sealed record Packet(byte[] Header, {style.PayloadType} Body);"
        );

    public static Wrapper WithLease(EngineStyle style, string lease) =>
        new(
            "Leased",
            $"new Leased(#, {lease.Replace("#", style.SizeOf("#"))})",
            "#.Body",
            style.SizeOf("#.Body"),
            $"public sealed record Leased({style.PayloadType} Body, Lease Lease);"
        );
}

/// <summary>A variable that has an element, and the account that counts it now, if any does.</summary>
internal sealed record Element(string Name, Wrapper Wrapper, Account? Account)
{
    public string Payload => Wrapper.Payload.Replace("#", Name);

    public string Size => Wrapper.Size.Replace("#", Name);
}
