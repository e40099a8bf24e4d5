using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Copies;

/// <summary>Writes statements about a copy, where a value is one; about each element of a collection of them, and about each part of a tuple.</summary>
internal static class EachCopy
{
    /// <summary>The statements, the best first.</summary>
    /// <param name="fault">The finding.</param>
    /// <param name="name">The value.</param>
    /// <param name="type">Its type.</param>
    /// <param name="symbol">What bears the name; null for a new one.</param>
    /// <param name="write">Writes the statements about one copy, from the same three.</param>
    public static IEnumerable<NewStatement[]> Ways(Fault fault, string name, ITypeSymbol type, ISymbol? symbol, Func<string, ITypeSymbol, ISymbol?, IEnumerable<NewStatement[]>> write) =>
        Ways(fault, name, type, symbol, write, []);

    /// <param name="around">The types that it is a part of: one that contains itself, as the node of a list does, has no end.</param>
    private static IEnumerable<NewStatement[]> Ways(
        Fault fault, string name, ITypeSymbol type, ISymbol? symbol, Func<string, ITypeSymbol, ISymbol?, IEnumerable<NewStatement[]>> write, ImmutableArray<ITypeSymbol> around)
    {
        if (around.Contains(type, SymbolEqualityComparer.Default))
            yield break;
        var inside = around.Add(type);
        if (type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable)
        {
            foreach (var way in Ways(fault, name + ".Value", nullable.TypeArguments[0], symbol, write, inside))
                yield return [NewStatement.Block("if (" + name + " is not null)", way)];
            yield break;
        }

        var shape = fault.Source.Shapes.OfMarked(type);
        var disposesLease = shape.Parts.Any(part => fault.Source.Contracts.IsLease(part.Shape.Type)) && LeaseSignatures.DisposalsOf(type).Any();
        switch (disposesLease ? ShapeKind.Copy : shape.Kind)
        {
            case ShapeKind.Copy:
                foreach (var statements in write(name, type, symbol))
                    yield return statements;
                break;
            case ShapeKind.Collection when shape.Inner is { } inner && TypeShapes.SequenceElement(type) is { } element:
                var each = NewNames.For(inner.Type, fault.Acquisition);
                var (elements, elementType) = ValueOfPair(element) is { } value ? (name + ".Values", value) : (name, element);
                foreach (var way in Ways(fault, each, elementType, null, write, inside))
                {
                    // An array is not full yet when an exception interrupts the code that fills it.
                    var body = type is IArrayTypeSymbol { ElementType.IsReferenceType: true } && IsFilledHere(fault, symbol) ? [NewStatement.Block("if (" + each + " is not null)", way)] : way;
                    yield return [NewStatement.Block("foreach (var " + each + " in " + elements + ")", body)];
                }

                break;
            case ShapeKind.Tuple:
                var parts = shape.Parts.Where(static part => part.Shape.HasCopies)
                    .Select(part => Ways(fault, name + "." + part.Name, part.Shape.Type, symbol, write, inside).FirstOrDefault())
                    .ToArray();
                if (parts.Length != 0 && parts.All(static part => part is not null))
                    yield return [.. parts.SelectMany(static part => part!)];
                break;
        }
    }

    private static ITypeSymbol? ValueOfPair(ITypeSymbol element) => element is INamedTypeSymbol { MetadataName: "KeyValuePair`2", TypeArguments: [_, var value] } ? value : null;

    /// <summary>Whether the member or its class creates the array with empty elements.</summary>
    private static bool IsFilledHere(Fault fault, ISymbol? array) =>
        array?.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(fault.CancellationToken) is VariableDeclaratorSyntax { Initializer.Value: ArrayCreationExpressionSyntax { Initializer: null } };
}
