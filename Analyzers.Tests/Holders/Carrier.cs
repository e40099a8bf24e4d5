namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A way in which one stage of a generated program passes a value to the next.</summary>
internal sealed record Carrier(string Body, string Type = "TYPE", string Unwrap = "@")
{
    /// <summary>In the templates, <c>TYPE</c> is the type that a stage gets, <c>#</c> its number, and <c>@</c> a value of the type that it passes on.</summary>
    public static readonly Carrier[] All =
    [
        new("NEXT(new Box#(1, value));", "Box#", "@.Item")
        {
            SharedType = "public sealed record Box#(int Id, TYPE Item);",
        },
        new("NEXT(new Cell#<TYPE> { Item = value });", "Cell#<TYPE>", "@.Item!")
        {
            SharedType = "public struct Cell#<T> { public T Item; }",
        },
        new("NEXT((\"key\", value));", "(string, TYPE)", "@.Item2"),
        new("var list = new List<TYPE>(); list.Add(value); NEXT(list);", "List<TYPE>", "@[0]"),
        new("NEXT(new Dictionary<int, TYPE> { [1] = value });", "Dictionary<int, TYPE>", "@[1]"),
        new("NEXT(Task.FromResult(value));", "Task<TYPE>", "@.Result"),
        new("Action later = () => NEXT(value); later();"),
        new("Func<TYPE> read = () => value; NEXT(read());"),
        new("foreach (var one in new[] { value }.Select(item => item)) NEXT(one);"),
        new("Sink!.Take(value);")
        {
            Members =
                "public static ISink? Sink; public interface ISink { void Take(TYPE value); } class Relay : ISink { public void Take(TYPE value) => NEXT(value); }",
        },
        new("Sent?.Invoke(value);")
        {
            Members = "public static event Action<TYPE>? Sent; public static void Listen() => Sent += NEXT;",
        },
        new("NEXT(BYTES.ToArray());", "byte[]") { Copies = true },
        new("NEXT(System.Text.Encoding.UTF8.GetBytes(Convert.ToBase64String(BYTES)));", "byte[]") { Copies = true },
        new("NEXT(value);") { EndsProject = true },
    ];

    public string Members { get; init; } = "";

    public string SharedType { get; init; } = "";

    public bool Copies { get; init; }

    public bool EndsProject { get; init; }
}
