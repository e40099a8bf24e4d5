using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Discovery;

/// <summary>An output that returns what a cache keeps. See <see cref="Proposal"/> for the two sentences.</summary>
internal sealed record Lender(Output Output, string Reason, string? Doubt)
{
    public INamedTypeSymbol Cache => Output.Method.ContainingType;

    public bool IsSure => Doubt is null;

    /// <summary>It gets a line if its cache has no sure lender.</summary>
    public bool IsNextBest { get; init; }

    /// <summary>Whether the values that it returns can be objects of a class.</summary>
    public bool Returns(INamedTypeSymbol type, SolutionCode code) =>
        code
            .Shapes.Of(Output.Type)
            .Layers.Any(value => value.Kind == ShapeKind.Object && code.Shapes.Of(type).DerivesFrom(value.Type));
}

/// <summary>Finds the members that return cached values.</summary>
internal sealed class CacheFinder(SolutionCode code, Payloads payloads, CacheSigns signs)
{
    private readonly LenderJudge _judge = new(code, payloads, signs);

    public IEnumerable<Lender> Find()
    {
        var lenders = WithoutNesting([
            .. code.Types.Where(type => type.TypeKind == TypeKind.Class).SelectMany(LendersOf),
        ]);
        var sure = lenders.FindAll(lender => lender.IsSure);

        // A lender that becomes sure here can return the objects of another one.
        return WithoutNesting(
            lenders.ConvertAll(lender =>
                lender.IsNextBest && !HasBetter(lender) ? lender with { Doubt = null } : lender
            )
        );

        // A line for a member that returns another cache would end the flows from that cache.
        bool HasBetter(Lender lender) =>
            sure.Exists(other =>
                SymbolEqualityComparer.Default.Equals(other.Cache, lender.Cache) || lender.Returns(other.Cache, code)
            );
    }

    /// <summary>
    /// The analyzer takes a lent object for an entry, and starts no flow at that object's own lenders. So a member that returns a
    /// shard gets no line, and neither do the members of an entry.
    /// </summary>
    private List<Lender> WithoutNesting(List<Lender> lenders)
    {
        var shards = lenders.FindAll(lender => lender.IsSure && signs.OfClass(lender.Cache) is { IsBounded: true });
        var rest = lenders.FindAll(outer => !shards.Exists(inner => outer.Returns(inner.Cache, code)));
        return rest.FindAll(inner => !rest.Exists(outer => outer.IsSure && outer.Returns(inner.Cache, code)));
    }

    private IEnumerable<Lender> LendersOf(INamedTypeSymbol type)
    {
        var storage = new StorageFinder(code, payloads, signs).In(type).ToHashSet(SymbolEqualityComparer.Default);
        if (storage.Count == 0)
            return [];

        var reads = new OutputOrigins(code, type, storage);
        var lenders = (
            from method in type.GetMembers().OfType<IMethodSymbol>()
            where MayLend(method)
            from output in Output.AllOf(method)
            let values = _judge.ValuesOf(output)
            let returnsAnotherCache = code.Shapes.Of(output.Type).Layers.Any(part => part.DerivesFrom(type))
            where !returnsAnotherCache && (values[0].Payload != Payload.None || payloads.HasAny(values[0].Type))
            from field in reads.Behind(output).OrderByDescending(field => signs.Of(type, field)?.Strength).Take(1)
            where !Rents(output, reads) && !IsFactory(output, field)
            select _judge.Judge(output, field, values)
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
        && !Vocabulary.Removal.IsIn(method.Name)
        && !Vocabulary.Hashes.IsIn(method.Name);

    /// <summary>It always makes a new object, in a class that only has a cache, and that cache has no buffers for the object to wrap.</summary>
    private bool IsFactory(Output output, ISymbol field)
    {
        var makesObject =
            output.Parameter is null
            && code.BodyOf(output.Method)
                .OfType<IReturnOperation>()
                .All(exit => exit.ReturnedValue?.Syntax is BaseObjectCreationExpressionSyntax);
        var storesOtherObjects =
            ReadThrough.ValueOf(code, AccessSlot.TypeOf(field)) is { Kind: ShapeKind.Object } stored
            && payloads.In(stored.Type) < Payload.Buffer;
        return makesObject && storesOtherObjects && signs.OfClass(output.Method.ContainingType) is null;
    }

    /// <summary>A pool removes what it returns, and takes it back later. A cache that reuses free pages also looks pages up in a dictionary.</summary>
    private bool Rents(Output output, OutputOrigins reads)
    {
        var takesBack = output
            .Method.ContainingType.GetMembers()
            .OfType<IMethodSymbol>()
            .Where(method => IsVisible(method) && Vocabulary.Recycling.IsIn(method.Name))
            .SelectMany(method => method.Parameters)
            .Any(parameter => SymbolEqualityComparer.Default.Equals(parameter.Type, output.Type));
        var hasDictionary = SolutionCode
            .FieldsOf(output.Method.ContainingType)
            .Any(field => ReadThrough.ValueOf(code, field.Type) is { HasCollection: false });
        return takesBack && !hasDictionary && reads.MayRemove(output);
    }
}
