using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Discovery;

/// <summary>An output that returns what a cache keeps. See <see cref="Proposal"/> for the two sentences.</summary>
internal sealed record Lender(Output Output, Payload Payload, string Reason, string? Doubt)
{
    public INamedTypeSymbol Cache => Output.Method.ContainingType;

    public bool IsSure => Doubt is null;
}

/// <summary>Finds the members that return cached values.</summary>
/// <remarks>
/// A sure lender needs three things. Its value comes from a collection of its class. That value has a buffer. And the class shows a
/// <see cref="CacheSigns">sign</see> of being a cache, without which it may be any table.
/// </remarks>
internal sealed class CacheFinder(SolutionCode code, Payloads payloads, CacheSigns signs)
{
    public IEnumerable<Lender> Find()
    {
        var lenders = WithoutNesting([
            .. code.Types.Where(type => type.TypeKind == TypeKind.Class).SelectMany(LendersOf),
        ]);
        return lenders.Exists(lender => lender.IsSure)
            ? lenders
            : lenders.Select(lender => IsNextBest(lender) ? lender with { Doubt = null } : lender);
    }

    /// <summary>Without a cache of buffers, the memory goes to a cache of objects that lead to buffers, or to a bounded one of any values.</summary>
    private bool IsNextBest(Lender lender) =>
        lender.Output.HasKey
        && signs.OfClass(lender.Cache) is { Strength: SignStrength.Strong } sign
        && (lender.Payload == Payload.Indirect || (sign.IsBounded && HasOpenSize(lender.Output.Type)));

    private bool HasOpenSize(ITypeSymbol value) =>
        code.Shapes.Of(value).Layers.Any(part => part.Kind is ShapeKind.Any or ShapeKind.Text);

    /// <summary>
    /// The analyzer takes a lent object for an entry, and starts no flow at that object's own lenders. So a member that returns a
    /// shard gets no line, and neither do the members of an entry.
    /// </summary>
    private List<Lender> WithoutNesting(List<Lender> lenders)
    {
        var shards = lenders.FindAll(lender => lender.IsSure && signs.OfClass(lender.Cache) is { IsBounded: true });
        var rest = lenders.FindAll(outer => !shards.Exists(inner => Returns(outer, inner.Cache)));
        return rest.FindAll(inner => !rest.Exists(outer => outer.IsSure && Returns(outer, inner.Cache)));
    }

    private bool Returns(Lender lender, INamedTypeSymbol type) =>
        code
            .Shapes.Of(lender.Output.Type)
            .Layers.Any(value => value.Kind == ShapeKind.Object && code.Shapes.Of(type).DerivesFrom(value.Type));

    private IEnumerable<Lender> LendersOf(INamedTypeSymbol type)
    {
        var storage = new StorageFinder(code, payloads, signs).In(type).ToHashSet(SymbolEqualityComparer.Default);
        if (storage.Count == 0)
            return [];

        var reads = new StorageReads(code, type, storage);
        var lenders = (
            from method in type.GetMembers().OfType<IMethodSymbol>()
            where MayLend(method)
            from output in Output.AllOf(method)
            let value = ValueOf(output)
            let returnsAnotherCache = code.Shapes.Of(output.Type).Layers.Any(part => part.DerivesFrom(type))
            where value.Payload != Payload.None && !returnsAnotherCache
            from field in reads.Behind(output).OrderByDescending(field => signs.Of(type, field)?.Strength).Take(1)
            select Judge(output, field, value.Type, value.Payload)
        )
            .OfType<Lender>()
            .ToList();

        if (signs.OfClass(type) is null)
            lenders = WithoutUsers(lenders);

        // A private helper needs a line only in a class that uses its cache itself, such as a stream.
        var visible = lenders.FindAll(lender => IsVisible(lender.Output.Method));
        return visible.Exists(lender => lender.IsSure)
            ? visible
            : lenders.Where(lender => lender.IsSure || visible.Count == 0 || visible.Contains(lender));
    }

    /// <summary>In a class that only has a cache, the callers of its lookup are users. The analysis follows the bytes through them.</summary>
    private List<Lender> WithoutUsers(List<Lender> lenders) =>
        lenders.FindAll(user =>
            !lenders.Exists(lookup => lookup.IsSure && Calls(user, lookup) && !Calls(lookup, user))
        );

    private bool Calls(Lender caller, Lender callee) =>
        code.BodyOf(caller.Output.Method)
            .OfType<IInvocationOperation>()
            .Any(call =>
                SymbolEqualityComparer.Default.Equals(call.TargetMethod.OriginalDefinition, callee.Output.Method)
            );

    private static bool IsVisible(IMethodSymbol method) =>
        method.DeclaredAccessibility != Accessibility.Private || !method.ExplicitInterfaceImplementations.IsEmpty;

    /// <summary>An explicit implementation of a library's interface would need its line on that interface, for all its users.</summary>
    private bool MayLend(IMethodSymbol method) =>
        method
            is {
                IsImplicitlyDeclared: false,
                MethodKind: MethodKind.Ordinary or MethodKind.PropertyGet or MethodKind.ExplicitInterfaceImplementation,
                Name: not nameof(ToString),
            }
        && method.ExplicitInterfaceImplementations.All(code.Shapes.HasSource)
        && !Vocabulary.Removal.IsIn(method.Name);

    /// <summary>For a generic class, the largest value that it is used with.</summary>
    private (ITypeSymbol Type, Payload Payload) ValueOf(Output output)
    {
        var substituted =
            from use in signs.UsesOf(output.Method.ContainingType)
            from method in use.Type.GetMembers(output.Method.Name).OfType<IMethodSymbol>()
            where SymbolEqualityComparer.Default.Equals(method.OriginalDefinition, output.Method)
            select output.In(method).Type;
        return substituted
            .Append(output.Type)
            .Select(type => (Type: type, Payload: payloads.In(type)))
            .MaxBy(value => value.Payload);
    }

    /// <summary>Null if the evidence is too weak even for a comment.</summary>
    private Lender? Judge(Output output, ISymbol field, ITypeSymbol value, Payload payload)
    {
        var owner = output.Method.ContainingType;
        var sign = signs.Of(owner, field);
        var forLine = signs.IsBoundedCache(owner) ? Payload.Indirect : Payload.Buffer;
        var forComment = sign?.Strength == SignStrength.Strong ? Payload.Possible : Payload.Indirect;
        var doubts = new List<string>();
        if (sign is null)
            doubts.Add("Enable it if that collection is a cache.");
        var isBulk = sign is { ImpliesBulk: true } && (payload >= Payload.Indirect || HasOpenSize(value));
        if (payload < forLine && !isBulk)
            doubts.Add("Enable it if these values are large.");
        if (!output.HasKey)
            doubts.Add("It takes no key. Enable it if the values stay in the cache.");
        if (doubts.Count > 1 || payload < forComment)
            return null;

        var name = (ResultTypes.Awaited(value) ?? value)
            .WithNullableAnnotation(NullableAnnotation.None)
            .ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
        var reason =
            $"'{owner.Name}' returns '{name}' from '{field.Name}'{(sign is null ? "" : $", and {sign.Text}")}.";
        return new(output, payload, reason, doubts.SingleOrDefault());
    }
}
