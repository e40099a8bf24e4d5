using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Finds the cases that a union variable can still have where it is read. After <c>if (result is Page) return;</c> it is no page.</summary>
internal sealed class UnionCases(GraphWriter writer)
{
    /// <summary>Each read costs a search of its member. After this many, a read keeps all cases.</summary>
    private const int MaxReads = 100;

    private int _reads;

    /// <summary>The value without the cases that cannot get here. Any other value stays as it is.</summary>
    public Node? Narrow(Node? value, IOperation read)
    {
        var (function, variable) = (writer.Function, Definitions.VariableOf(read)!);
        if (read.Type?.WithoutNullable() is not { } union || !union.IsUnion)
            return value;
        if (function.Code.Definitions.MayChange(variable) || ++_reads > MaxReads)
            return value;

        var cases = Unions.CasesOf(union);
        var left = cases.Where(one => !function.Skips(read.Syntax, test => Outcome(test, one))).ToList();
        return left.Count == cases.Length
            ? value
            : writer.LinkAll(left.Select(one => writer.Link(value, writer.Value(one))), writer.Value(read.Type));

        bool? Outcome(IOperation test, ITypeSymbol content) =>
            test is IIsPatternOperation match
            && SymbolFacts.Same(Definitions.VariableOf(function.Code.Bare(match.Value)), variable)
                ? Matches(match.Pattern, content, union)
                : null;
    }

    private static bool? Matches(IPatternOperation pattern, ITypeSymbol content, ITypeSymbol union) =>
        pattern switch
        {
            INegatedPatternOperation not => !Matches(not.Pattern, content, union),
            IBinaryPatternOperation { OperatorKind: BinaryOperatorKind.Or } either => Matches(
                either.LeftPattern,
                content,
                union
            ) | Matches(either.RightPattern, content, union),
            ITypePatternOperation
            or IDeclarationPatternOperation when SymbolFacts.Same(pattern.NarrowedType, content) => true,
            _ when Unions.IsCase(pattern.NarrowedType, union) && AreDisjoint(pattern.NarrowedType, content) => false,
            _ => null,
        };

    private static bool AreDisjoint(ITypeSymbol first, ITypeSymbol second) =>
        Excludes(first, second) && Excludes(second, first);

    private static bool Excludes(ITypeSymbol type, ITypeSymbol other) =>
        type.TypeKind is not (TypeKind.Interface or TypeKind.TypeParameter)
        && !type.SelfAndBases().Contains(other, SymbolEqualityComparer.Default);
}
