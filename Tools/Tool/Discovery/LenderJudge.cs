using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Discovery;

/// <summary>Decides whether an output that comes from a collection gets a line, a comment or nothing.</summary>
/// <remarks>
/// A line needs three things. The value is data with a buffer. The member looks it up by a key, or enumerates the values. And the
/// class shows a <see cref="CacheSigns">sign</see> of being a cache, without which it may be any table. A cache with a name and a
/// <see cref="CacheSigns.LimitOf">limit</see> needs no buffer.
/// </remarks>
internal sealed class LenderJudge(SolutionCode code, Payloads payloads, CacheSigns signs)
{
    /// <summary>The largest first. A generic class or method has one for each type that the solution uses it with.</summary>
    public List<CachedValue> ValuesOf(Output output)
    {
        var ofClass =
            from use in signs.UsesOf(output.Method.ContainingType)
            from method in use.Type.GetMembers(output.Method.Name).OfType<IMethodSymbol>()
            where SymbolEqualityComparer.Default.Equals(method.OriginalDefinition, output.Method)
            select method;
        var called = output.Method.IsGenericMethod ? code.CallsOf(output.Method) : [];
        var substituted =
            from method in ofClass.Concat(called)
            let type = output.In(method).Type
            where (ResultTypes.Awaited(type) ?? type) is not ITypeParameterSymbol
            where !SymbolEqualityComparer.Default.Equals(type, output.Type)
            select type;
        var used = substituted
            .Distinct<ITypeSymbol>(SymbolEqualityComparer.Default)
            .Select(payloads.Of)
            .OrderByDescending(value => value.Payload)
            .ToList();

        // Code outside the solution may put larger values into it.
        var declared = payloads.Of(output.Type);
        return used is [var largest, ..] && largest.Payload >= declared.Payload ? used : [declared];
    }

    /// <summary>Null if the evidence is too weak even for a comment.</summary>
    public Lender? Judge(Output output, ISymbol field, List<CachedValue> values)
    {
        values = AsStored(values, field);
        var (owner, value) = (output.Method.ContainingType, values[0]);
        var sign = SignOf(output, field, value);
        var objection = ObjectionTo(values, owner, sign);
        var doubts = new List<string>();
        if (sign is null)
            doubts.Add("Enable it if that collection is a cache.");
        if (objection is not null || !IsBulk(value, owner, sign))
            doubts.Add(objection ?? "Enable it if these values are large.");
        var enumeratesCachedData =
            doubts.Count == 0 && code.Shapes.Of(output.Type) is { IsLazy: true, IsBuffer: false };
        if (!output.HasKey && !enumeratesCachedData)
            doubts.Add("It takes no key. Enable it if the values stay in the cache.");
        var forComment = sign?.Strength == SignStrength.Strong ? Payload.Possible : Payload.Indirect;
        if (doubts.Count > 1 || (sign is not { AcceptsAnyPayload: true } && value.Payload < forComment))
            return null;

        var reason =
            $"'{owner.Name}' returns '{value.Name}' from '{field.Name}'{(sign is null ? "" : $", and {sign.Text}")}.";
        return new(output, $"{reason} Payload: '{value.PayloadName}'.", doubts.SingleOrDefault())
        {
            IsNextBest = objection is null && IsNextBest(output, value),
        };
    }

    /// <summary>A buffer in the result is no payload of a collection that can have none.</summary>
    private List<CachedValue> AsStored(List<CachedValue> values, ISymbol field) =>
        AccessSlot.TypeOf(field) is { } storage
        && values[0].Payload >= Payload.Indirect
        && payloads.LacksBuffers(storage)
            ? [payloads.Of(ReadThrough.ValueOf(code, storage)?.Type ?? storage) with { Type = values[0].Type }]
            : values;

    /// <summary>A limit is asked for only where the other signs are too weak for such a value.</summary>
    private CacheSign? SignOf(Output output, ISymbol field, CachedValue value)
    {
        var owner = output.Method.ContainingType;
        var sign = signs.Of(owner, field);
        var needsLimit = output.HasKey && !IsBulk(value, owner, sign) && payloads.HasAny(value.Type);
        return needsLimit && signs.LimitOf(owner, field) is { } limit
            ? sign! with
            {
                Text = limit,
                AcceptsAnyPayload = true,
            }
            : sign;
    }

    /// <summary>Why a line would mostly be about other things than data. Null if it would not.</summary>
    private string? ObjectionTo(List<CachedValue> values, INamedTypeSymbol owner, CacheSign? sign)
    {
        // One line applies to all uses of a generic class.
        var largest = values.FindAll(value => value.Payload == values[0].Payload || IsBulk(value, owner, sign));
        if (largest.Count < values.Count - largest.Count)
            return $"That is true of only {largest.Count} of its {values.Count} value types. Prefer a line for the member that returns those.";
        if (sign is not { AcceptsAnyPayload: true } && !largest.Exists(payloads.IsFollowed))
            return "MemTrace sees no buffer in it, so this line would follow nothing. Annotate the member that returns the bytes.";
        return largest.TrueForAll(value => payloads.IsService(value.Type))
            ? "That object looks like a service. Enable it if it is mostly data."
            : null;
    }

    private bool IsBulk(CachedValue value, INamedTypeSymbol owner, CacheSign? sign) =>
        sign switch
        {
            { AcceptsAnyPayload: true } => payloads.HasAny(value.Type),
            { ImpliesBulk: true } => value.Payload >= Payload.Indirect || HasOpenSize(value.Type),
            _ => value.Payload >= (signs.IsBoundedCache(owner) ? Payload.Indirect : Payload.Buffer),
        };

    /// <summary>A cache without buffers still takes much memory if its objects lead to buffers, or if it is bounded and has values of any size.</summary>
    private bool IsNextBest(Output output, CachedValue value) =>
        output.HasKey
        && signs.OfClass(output.Method.ContainingType) is { Strength: SignStrength.Strong } sign
        && (value.Payload == Payload.Indirect || (sign.IsBounded && HasOpenSize(output.Type)));

    private bool HasOpenSize(ITypeSymbol value) =>
        code.Shapes.Of(value).Layers.Any(part => part.Kind is ShapeKind.Any or ShapeKind.Text);
}
