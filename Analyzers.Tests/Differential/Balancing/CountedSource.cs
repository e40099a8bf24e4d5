namespace MemTrace.Analyzers.Tests.Differential.Balancing;

/// <summary>A class that takes a copy, writes it to a stream, and has one fault in its count.</summary>
/// <param name="Copy">A key of <see cref="Copies"/>.</param>
/// <param name="Account">A key of <see cref="Accounts"/>.</param>
/// <param name="Fault">A key of <see cref="Faults"/>.</param>
/// <param name="Use">A key of <see cref="Uses"/>.</param>
/// <param name="HasWindow">Whether the class also subtracts other numbers, which the rules take for an excuse.</param>
internal sealed record CountedSource(string Copy, string Account, string Fault, string Use, bool HasWindow = false)
{
    public const int Bytes = 1000;

    private const string Library = """
        public sealed class Block(byte[] values)
        {
            public byte[] Values => values;
            public int Count => 3;
            [MemoryBytes] public long Bytes => values.Length;
            [MemoryBytes(MemoryPortion.Dangling)] public long DanglingBytes => 10;
        }

        public sealed class Table
        {
            private readonly byte[] _page = new byte[1000];
            [TracksMemory] public Block Block() => new(new byte[1000]);
            [TracksMemory] public Block? Find() => new(new byte[1000]);
            [TracksMemory] public List<Block> Blocks() => [new(new byte[400]), new(new byte[600])];
            [TracksMemory] public byte[] Array() => new byte[1000];
            [LendsMemory] public byte[] Page() => _page;
            [LendsMemory(GrowingOnly = true)] public byte[] Tile() => _page;
        }
        """;

    /// <summary>The expression that makes the copy, and its type, buffer, size and a smaller number.</summary>
    public static Dictionary<
        string,
        (string Make, string Type, string Buffer, string Size, string? Part)
    > Copies { get; } =
        new()
        {
            ["class"] = ("table.Block()", "Block", "copy.Values", "copy.Bytes", "copy.DanglingBytes"),
            ["nullable"] = ("table.Find()", "Block?", "copy!.Values", "copy!.Bytes", "copy!.DanglingBytes"),
            ["list"] = (
                "table.Blocks()",
                "List<Block>",
                "copy[0].Values",
                "copy.Sum(block => block.Bytes)",
                "copy.Count"
            ),
            ["array"] = ("table.Array()", "byte[]", "copy", "copy.Length", null),
            ["borrow"] = ("table.Tile()", "byte[]", "copy", "copy.Length", null),
            ["payload"] = ("table.Page().ToArray()", "byte[]", "copy", "copy.Length", null),
        };

    /// <summary>The type of the account, its declaration, and the names of its methods.</summary>
    public static Dictionary<string, (string Type, string Code, string Add, string Subtract)> Accounts { get; } =
        new()
        {
            ["trace"] = ("MemoryTrace", "", "Add", "Subtract"),
            ["budget"] = ("Budget", Budget("[ReportsMemory] ", "[ReleasesMemory] "), "Charge", "Refund"),
            ["half annotated"] = ("Budget", Budget("[ReportsMemory] ", ""), "Charge", "Refund"),
        };

    /// <summary>The body of the method after the copy is made.</summary>
    public static Dictionary<string, string> Faults { get; } =
        new()
        {
            ["no count"] = "USE",
            ["one branch"] = "if (!early)\n    ADD(SIZE);\nUSE\nif (!early)\n    SUBTRACT(SIZE);",
            ["one branch, never subtracted"] = "if (!early)\n    ADD(SIZE);\nUSE",
            ["part"] = "ADD(PART);\nUSE\nSUBTRACT(PART);",
            ["part in finally"] = "ADD(PART);\ntry\n{\nUSE\n}\nfinally\n{\n    SUBTRACT(PART);\n}",
            ["part, never subtracted"] = "ADD(PART);\nUSE",
            ["late"] = "await peer.FlushAsync();\nADD(SIZE);\nUSE\nSUBTRACT(SIZE);",
            ["late with finally"] =
                "await peer.FlushAsync();\nADD(SIZE);\ntry\n{\nUSE\n}\nfinally\n{\n    SUBTRACT(SIZE);\n}",
            ["late, never subtracted"] = "await peer.FlushAsync();\nADD(SIZE);\nUSE",
            ["never subtracted"] = "ADD(SIZE);\nUSE",
            ["skipped subtraction"] = "ADD(SIZE);\nif (early)\n    return;\nUSE\nSUBTRACT(SIZE);",
            ["owner subtracts"] = "new Owner(account, peer).Send(copy);",
            ["owner subtracts after a call"] = "USE\nnew Owner(account, peer).Send(copy);",
            ["owner subtracts unless it returns"] = "if (early)\n    return;\nnew Owner(account, peer).Send(copy);",
            ["owner does not subtract"] = "new Owner(account, peer).Send(copy);",
        };

    public static Dictionary<string, string> Uses { get; } =
        new()
        {
            ["call"] = "peer.Write(BUFFER);",
            ["await"] = "await peer.WriteAsync(BUFFER);",
            ["return"] = "peer.Write(BUFFER);\nif (early)\n    return;\nawait peer.WriteAsync(BUFFER);",
            ["throw"] = "peer.Write(BUFFER);\nif (early)\n    throw new IOException();",
            ["loop"] = "for (var i = 0; i < 2; i++)\n    await peer.WriteAsync(BUFFER);",
            ["retry"] =
                "try\n{\n    await peer.WriteAsync(BUFFER);\n}\ncatch (IOException)\n{\n    peer.Write(BUFFER);\n}",
        };

    /// <summary>The class comes first.</summary>
    public string[] Files =>
        [
            Fill(Sender + (Fault.StartsWith("owner", StringComparison.Ordinal) ? Owner : "")),
            Library + Accounts[Account].Code,
        ];

    private string Sender =>
        $$"""
            public sealed class Sender(Table table, ACCOUNT account, Stream peer)
            {
                public async Task SendAsync(bool early)
                {
                    var copy = {{Copies[Copy].Make}};
                    {{Faults[Fault].Replace("USE", Uses[Use]).Replace("\n", "\n        ")}}
                }

                {{(
                HasWindow
                    ? "public void Acknowledge(long bytes) => SUBTRACT(bytes / 2);"
                    : "public object Account => account;"
            )}}
            }

            """;

    private string Owner =>
        $$"""
            public sealed class Owner(ACCOUNT account, Stream peer)
            {
                public void Send([OwnsMemory(MemoryPortion.None)] {{Copies[Copy].Type}} copy)
                {
                    try { peer.Write(BUFFER); }
                    finally { {{(Fault == "owner does not subtract" ? "_ = account;" : "SUBTRACT(SIZE);")}} }
                }
            }
            """;

    public static CountedSource Of(int seed)
    {
        var random = new Random(seed);
        var fault = Pick([.. Faults.Keys]);
        var copy = Pick([.. Copies.Keys.Where(kind => IsWarned(kind, fault))]);

        // Beside a window, an addition alone is no fault.
        var hasWindow = random.Next(4) == 0 && fault != "never subtracted";
        return new(copy, Pick([.. Accounts.Keys]), fault, Pick([.. Uses.Keys]), hasWindow);

        string Pick(string[] keys) => keys[random.Next(keys.Length)];
    }

    /// <summary>A fault that the rules do not show has no fix to test.</summary>
    private static bool IsWarned(string copy, string fault) =>
        fault.Split(' ', ',')[0] switch
        {
            _ when copy == "borrow" => fault is "never subtracted" or "skipped subtraction",
            "part" => Copies[copy].Part is not null,
            "late" => copy != "list",
            _ => true,
        };

    private static string Budget(string reports, string releases) =>
        $$"""

            public sealed class Budget
            {
                public long TotalBytes { get; private set; }
                public void Charge({{reports}}long bytes) => TotalBytes += bytes;
                public void Refund({{releases}}long bytes) => TotalBytes -= bytes;
            }
            """;

    private string Fill(string code) =>
        code.Replace("ACCOUNT", Accounts[Account].Type)
            .Replace("ADD", "account." + Accounts[Account].Add)
            .Replace("SUBTRACT", "account." + Accounts[Account].Subtract)
            .Replace("BUFFER", Copies[Copy].Buffer)
            .Replace("SIZE", Copies[Copy].Size)
            .Replace("PART", Copies[Copy].Part);
}
