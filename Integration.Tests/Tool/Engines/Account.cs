namespace MemTrace.Tool.Tests.Engines;

internal enum AccountKind
{
    Field,
    Property,
    Atomic,
    Methods,
    Trace,
    Budget,
    BudgetWithArea,
    HelperObject,
    Computed,
}

/// <summary>The code for one place where bytes are counted. In each pattern, <c>#</c> is the operand.</summary>
internal sealed record Account(string Add, string Subtract, string Total)
{
    /// <summary>Each element has a lease of its own.</summary>
    public static Account OfLeases { get; } = new("", "#.Lease.Dispose();", "") { Operand = item => item.Name };

    public string Declaration { get; init; } = "";

    public string? Assign { get; init; }

    public string? TryAdd { get; init; }

    public string? Lease { get; init; }

    /// <summary>What an update takes, if that is not a number.</summary>
    public Func<Element, string>? Operand { get; init; }

    public static Account Of(AccountKind kind, string name)
    {
        string field = $"_{name.ToLowerInvariant()}Size";
        string declaration = $"[CountsMemory] private long {field};";
        return kind switch
        {
            AccountKind.Field => Number(field, declaration),
            AccountKind.Property => Number(
                $"{name}Size",
                $"[CountsMemory] public long {name}Size {{ get; private set; }}"
            ),
            AccountKind.Atomic => new(
                $"Interlocked.Add(ref {field}, #);",
                $"Interlocked.Add(ref {field}, -(#));",
                $"Interlocked.Read(ref {field})"
            )
            {
                Declaration = declaration,
                Assign = $"Interlocked.Exchange(ref {field}, #);",
            },
            AccountKind.Methods => new($"Grow{name}(#);", $"Shrink{name}(#);", field)
            {
                Declaration = $"""
                    {declaration}
                    private void Grow{name}(long bytes) => {field} += bytes;
                    private void Shrink{name}(long bytes) => {field} -= bytes;
                    """,
            },
            AccountKind.Trace => new("trace.Add(#);", "trace.Subtract(#);", "trace.TotalBytes"),
            AccountKind.Budget => Budget("#"),
            AccountKind.BudgetWithArea => Budget($"Area.{name}, #"),
            AccountKind.HelperObject => new("meter.Raise(#);", "meter.Lower(#);", "meter.Value")
            {
                Operand = PayloadOf,
            },
            _ => new("", "", ""),
        };
    }

    private static string PayloadOf(Element item) => item.Payload;

    private static Account Number(string name, string declaration) =>
        new($"{name} += #;", $"{name} -= #;", name) { Declaration = declaration, Assign = $"{name} = #;" };

    private static Account Budget(string arguments) =>
        new($"budget.Charge({arguments});", $"budget.Refund({arguments});", "budget.Used")
        {
            TryAdd = $"budget.TryCharge({arguments})",
            Lease = $"budget.Reserve({arguments})",
        };
}
