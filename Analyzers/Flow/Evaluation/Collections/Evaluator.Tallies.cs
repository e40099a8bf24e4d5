using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Objects that hold numbers and no copies, one for each key of a dictionary: <c>if (!stats.TryGetValue(entry.Term, out var stat)) stats[entry.Term] = stat = new Stat(); stat.Bytes += entry.Size;</c>
/// Of all of them one object is kept, whose numbers are the sums over all keys: whoever goes through the dictionary meets them once.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The tally that the dictionary holds already, where the code makes another for a key that it did not find, <c>new Stat(name)</c>, that does not begin with bytes.</summary>
    private ReferenceValue? KnownTally(IObjectCreationOperation creation, INamedTypeSymbol type, Passed[] arguments) =>
        creation.Syntax is BaseObjectCreationExpressionSyntax { Initializer: null } && IsTally(type) && IsForMissingKey(creation.Syntax) && arguments.All(a => a.Value is not AmountValue)
            ? S.Objects.Values.OfType<ContainerObject>().SelectMany(c => c.Present).OfType<ReferenceValue>().FirstOrDefault(item => IsTally(item, type))
            : null;

    private bool IsTally(ReferenceValue item, ITypeSymbol type) =>
        S.Object(item.Id) is InstanceObject { IsMany: false, Type: { } held } && SymbolEqualityComparer.Default.Equals(held, type);

    /// <summary>The tally is under another key of the dictionary already.</summary>
    private bool IsTallied(ContainerObject container, Value value) =>
        value is ReferenceValue item && S.Object(item.Id) is InstanceObject { Type: INamedTypeSymbol type } && container.Present.Contains(value) && IsTally(type);

    private static bool IsTally(INamedTypeSymbol type) =>
        type is { TypeKind: TypeKind.Class, BaseType.SpecialType: SpecialType.System_Object, DeclaringSyntaxReferences.IsEmpty: false } &&
        type.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsStatic).ToArray() is var fields &&
        fields.Any(field => IsNumeric(field.Type)) && fields.All(field => field.Type.TypeKind == TypeKind.Enum || field.Type.SpecialType is not (SpecialType.None or SpecialType.System_Object));

    private static bool IsForMissingKey(SyntaxNode creation) =>
        creation.Ancestors().TakeWhile(node => node is not MemberDeclarationSyntax).OfType<IfStatementSyntax>()
            .Any(condition => condition.Condition.DescendantTokens().Any(token => token.ValueText is "TryGetValue" or "ContainsKey"));

    /// <summary>What a loop counts beside the bytes or the copy under a key, <c>(old.Count + 1, old.Bytes + entry.Size)</c>, is another number each round: only from where on is known.</summary>
    private Value WithoutCounts(Value row, IOperation at)
    {
        if (row is not TermValue { Kind: TermKind.Tuple } || !(Rows.IsNumber(row) || CopiesIn(row).Count > 0) || !Loops.IsInLoop(at.Syntax))
            return row;
        var columns = at.Syntax is not AssignmentExpressionSyntax put ? default : put.Right switch
        {
            TupleExpressionSyntax pair => pair.Arguments,
            BaseObjectCreationExpressionSyntax { ArgumentList: { } passed } => passed.Arguments,
            _ => default,
        };
        var known = (TermValue)row;
        for (var i = 0; i < columns.Count && i < known.Arguments.Length; i++)
        {
            if (known[i] is AmountValue || columns[i].Expression is not BinaryExpressionSyntax || !Assumptions.IsPlain(known[i]))
                continue;
            var any = Unknown(at, "column " + i);
            S.Learn(any, Fact.Nothing with { Minimum = Assumptions.SideOfZero(Assumptions.Bounds(S, known[i]).Minimum, long.MaxValue).Minimum });
            known = new TermValue(known.Kind, known.Data, known.Arguments.SetItem(i, any));
        }

        return known;
    }
}
