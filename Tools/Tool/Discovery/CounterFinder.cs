using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.Analyzers.Contracts.MemoryAttributeKind;

namespace MemTrace.Tool.Discovery;

/// <summary>A number that follows the size of what a class keeps.</summary>
/// <param name="Proposal">Its line.</param>
/// <param name="CountsEntries">It gets no line, but is still a sign of a cache.</param>
internal sealed record Counter(Proposal Proposal, bool CountsEntries)
{
    public ISymbol Number => Proposal.Target;
}

/// <summary>Finds the numbers that rise by sizes, and fall by them or are reset with their collection. One that only rises is a statistic.</summary>
/// <remarks>A cache that counts may keep its payload at any depth.</remarks>
internal sealed class CounterFinder(SolutionCode code, Payloads payloads)
{
    public IEnumerable<Counter> Find()
    {
        var byName =
            from file in code.Files
            from update in file.SyntaxTree.GetRoot().DescendantNodes().Select(NumberUpdate.Of).OfType<NumberUpdate>()
            group (File: file, Update: update) by update.Name;

        // Binding is the expensive step, so the names go first.
        var fieldNames = code.Types.SelectMany(type => type.MemberNames).ToHashSet();
        return byName
            .Where(same => fieldNames.Contains(same.Key) && !Vocabulary.OtherAmount.IsIn(same.Key))
            .Where(same => same.Any(use => MayChangeBySize(use.Update)))
            .SelectMany(same => same)
            .GroupBy(
                use => use.File.GetSymbolInfo(use.Update.Target).Symbol?.OriginalDefinition,
                use => use.Update,
                SymbolEqualityComparer.Default
            )
            .Where(same =>
                same.Key is IFieldSymbol or IPropertySymbol && NumericTypes.IsNumeric(AccessSlot.TypeOf(same.Key))
            )
            .Select(same => Judge(same.Key!, [.. same]))
            .OfType<Counter>();
    }

    /// <summary>An addition alone must name the size, because there may be no subtraction that does.</summary>
    private static bool MayChangeBySize(NumberUpdate update) =>
        !update.IsStep && (!update.Adds || Vocabulary.Size.IsIn($"{update.Name} {update.Amount}"));

    private Counter? Judge(ISymbol number, List<NumberUpdate> updates)
    {
        if (updates.Exists(update => update.Amount is null))
            return null;
        var added = updates.Find(update => update is { Adds: true, IsStep: false })?.Amount;
        var subtracted = updates.Find(update => update is { Adds: false, IsStep: false })?.Amount;
        if (added is null || !Vocabulary.Size.IsIn($"{number.Name} {added} {subtracted}"))
            return null;
        var decrease =
            subtracted is not null ? $"falls by '{PathWords.Short(subtracted)}'"
            : new GrowingCounters(code, number).CollectionFor(added) is { } emptied ? $"is reset with '{emptied.Name}'"
            : null;
        if (decrease is null)
            return null;

        var owner = number.ContainingType;
        var kept = SolutionCode
            .FieldsOf(owner)
            .Select(field => field.Type)
            .Append(owner)
            .Select(PayloadOfElements)
            .Max();
        var (saysBytes, isInCache) = (
            Vocabulary.Bytes.IsIn($"{number.Name} {added}"),
            Vocabulary.Cache.IsIn($"{owner.Name} {number.Name}")
        );

        // The more clearly the class keeps buffers, the less the names need to say.
        var isSure = kept switch
        {
            Payload.Buffer => true,
            Payload.Indirect => saysBytes || isInCache,
            Payload.Possible => isInCache && (saysBytes || added.GetLastToken().ValueText == nameof(string.Length)),
            _ => false,
        };
        if (!isSure && !saysBytes && !isInCache)
            return null;
        var proposal = new Proposal(
            Counts,
            number,
            $"'{MemberWords.Of(number)}' rises by '{PathWords.Short(added)}' and {decrease}.",
            isSure ? null : "Enable it if it counts bytes in memory."
        );
        return new(proposal, IsNumberOfEntries(added));
    }

    /// <summary><c>rows.Length</c> of a <c>byte[][]</c>: elements that are objects or buffers have sizes of their own.</summary>
    private bool IsNumberOfEntries(ExpressionSyntax amount)
    {
        if (amount is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Length" or "Count" } size)
            return false;
        var collection = code.ModelOf(amount).GetTypeInfo(size.Expression).Type;

        // The 'Length' of the user's own collection may be that of its bytes.
        var element = collection switch
        {
            IArrayTypeSymbol array => array.ElementType,
            INamedTypeSymbol { TypeArguments: [.., var last] } when FrameworkTypes.IsSystem(collection) => last,
            _ => null,
        };
        return element is not null && (element.IsReferenceType || payloads.In(element) >= Payload.Indirect);
    }

    /// <summary>A string is left out as the key of a dictionary, where it says nothing about the values.</summary>
    private Payload PayloadOfElements(ITypeSymbol collection)
    {
        var shape = code.Shapes.Of(collection);
        var elements = shape switch
        {
            { Kind: not (ShapeKind.Container or ShapeKind.Object) } => [],
            { Parts: [{ Type.Name: "KeyValuePair", Parts: [_, var value] }] } => [value.Type],
            { Parts: [] } => FrameworkTypes.ArgumentsOf(collection),
            _ => shape.Parts.Select(part => part.Type),
        };
        return elements.Select(PayloadOf).DefaultIfEmpty().Max();

        Payload PayloadOf(ITypeSymbol element) =>
            payloads.In(element) is var payload && payload == Payload.None && payloads.HasAny(element)
                ? Payload.Possible
                : payload;
    }
}
