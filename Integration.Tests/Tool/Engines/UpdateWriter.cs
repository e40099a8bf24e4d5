namespace MemTrace.Tool.Tests.Engines;

/// <summary>Writes the updates of accounts, and their faults. It makes no random choice.</summary>
internal sealed class UpdateWriter(EngineChoices choices, EngineStyle style)
{
    public static string Sum(string elements, Wrapper wrapper) =>
        $"{elements}.Sum(one => (long){wrapper.Size.Replace("#", "one")})";

    public string Add(Element item) =>
        item.Account?.Assign is { } assign && choices.Injects(FaultKind.AssignedCounter)
            ? assign.Replace("#", item.Size)
            : Update(item.Account?.Add, item, FaultKind.MissingAddition);

    public string Subtract(Element item) => Update(item.Account?.Subtract, item, FaultKind.MissingSubtraction);

    public string AddAll(Element item, string total, string count) =>
        Update(item.Account?.Add, total, count, FaultKind.MissingAddition);

    public string SubtractAll(Element item, string total, string count) =>
        Update(item.Account?.Subtract, total, count, FaultKind.MissingSubtraction);

    public string SubtractEach(Element item, string elements) =>
        Subtract(item) is not "" and var update ? $"foreach (var {item.Name} in {elements}) {{ {update} }}" : "";

    public string Reset(Stage stage) =>
        stage.IsCounted && !choices.Injects(FaultKind.MissingSubtraction)
            ? stage.Account.Assign!.Replace("#", "0")
            : "";

    /// <summary>A move within one account needs no update.</summary>
    public string Move(Element from, Element to) =>
        from.Account != to.Account ? Subtract(from) + Add(to)
        : from.Account is null or { Add: "" } ? ""
        : choices.Injects(FaultKind.UpdateAtMove) ? Subtract(from)
        : choices.Injects(FaultKind.UpdateAtMove) ? Add(to)
        : "";

    /// <summary>Subtracts after a use that may throw.</summary>
    public string After(string use, string subtraction)
    {
        if (subtraction is "" || choices.Injects(FaultKind.SubtractionSkippedByException))
            return use + subtraction;
        bool holdsCachedBytes = style.IsCached && use.Contains("await", StringComparison.Ordinal);
        return holdsCachedBytes && choices.Injects(FaultKind.SubtractionBeforeAwait)
            ? subtraction + use
            : $"try {{ {use} }} finally {{ {subtraction} }}";
    }

    private string Update(string? pattern, Element item, FaultKind omission) =>
        item.Account?.Operand is { } operand
            ? Update(pattern, operand(item), wrongAmount: null, omission)
            : Update(pattern, item.Size, style.Overhead > 0 ? $"{item.Payload}.Length" : "1", omission);

    private string Update(string? pattern, string operand, string? wrongAmount, FaultKind omission)
    {
        if (pattern is null or "" || choices.Injects(omission))
            return "";
        if (wrongAmount is not null && choices.Injects(FaultKind.WrongAmount))
            return pattern.Replace("#", wrongAmount);
        string update = pattern.Replace("#", operand);
        bool isIdempotent = pattern == Account.OfLeases.Subtract;
        return !isIdempotent && choices.Injects(FaultKind.RepeatedUpdate) ? update + update : update;
    }
}
