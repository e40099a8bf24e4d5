namespace MemTrace.Tool.Tests.Engines;

/// <summary>A field that elements pass through.</summary>
/// <param name="Name">The stem of its name, and of the names of its methods.</param>
/// <param name="Container">Its kind.</param>
/// <param name="Wrapper">Its elements.</param>
/// <param name="Account">Where the correct program counts it.</param>
/// <param name="IsCounted">False in a twin that has none of its updates.</param>
internal sealed record Stage(string Name, Container Container, Wrapper Wrapper, Account Account, bool IsCounted)
{
    /// <summary>Its insertions and evictions depend on the count.</summary>
    public bool HasLimit { get; init; }

    /// <summary>Its account has nothing else, so that may be set to zero.</summary>
    public bool CanReset { get; init; }

    public string Field => "_" + Name.ToLowerInvariant();

    public string Elements => Code(Container.Elements!);

    public string Code(string pattern, string element = "item") => pattern.Replace("@", Field).Replace("#", element);

    public Element Element(string name = "item") => new(name, Wrapper, IsCounted ? Account : null);

    /// <summary>An <c>if</c> or <c>while</c> statement whose body has a removed element.</summary>
    public string Taking(string keyword, string body, string guard = "", string element = "item") =>
        $"{keyword} ({guard}{Code(Container.CanTake, element)}) {{ {Code(Container.Take, element)} {body} }}";
}
