using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Switches that name all there is.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Where a switch expression throws because no arm matches: nobody wrote that path down.</summary>
    private static bool IsNoMatch(BasicBlock block) =>
        block is { FallThroughSuccessor.Semantics: ControlFlowBranchSemantics.Throw, BranchValue: IObjectCreationOperation { IsImplicit: true, Syntax: SwitchExpressionSyntax } };

    /// <summary>
    /// Whether the path leaves a switch without a default for want of a matching case, though the cases, with what was known before, leave no member of the
    /// enumeration, and no type of a closed hierarchy. A default that is written down is a path that somebody thought of.
    /// </summary>
    private bool IsPastEveryCase(IOperation condition, State state)
    {
        if (condition.Syntax.FirstAncestorOrSelf<SwitchLabelSyntax>() is not { Parent: SwitchSectionSyntax { Parent: SwitchStatementSyntax statement } section } label ||
            section != statement.Sections.Last() || label != section.Labels.Last() || statement.Sections.Any(s => s.Labels.Any(l => l is DefaultSwitchLabelSyntax)))
        {
            return false;
        }

        var tested = AskedIn(condition);
        if (tested is not (IFlowCaptureReferenceOperation or ILocalReferenceOperation or IParameterReferenceOperation) || tested.Type is not INamedTypeSymbol type)
            return false;
        var isPast = false;
        Within(state, () =>
        {
            isPast = IsNoneOf(Evaluate(tested), type);
        });
        return isPast;
    }

    private static IOperation? AskedIn(IOperation condition) => condition switch
    {
        IBinaryOperation { OperatorKind: BinaryOperatorKind.ConditionalAnd or BinaryOperatorKind.ConditionalOr } both => AskedIn(both.RightOperand),
        IBinaryOperation comparison => comparison.Subject,
        IIsPatternOperation match => match.Value,
        IIsTypeOperation test => test.ValueOperand,
        IInvocationOperation { TargetMethod.Name: "Equals", Instance: { } asked } => asked,
        _ => null,
    };

    /// <summary>The value is known to be no member of the enumeration, or of no type of the closed hierarchy.</summary>
    private bool IsNoneOf(Value value, INamedTypeSymbol type)
    {
        var ways = type.TypeKind == TypeKind.Enum ? MembersOf(type).Select(member => Equality(value, Constant(member.ConstantValue))) : KindsOf(type).Select(kind => IsType(value, kind, type, negated: false));
        return ways.DefaultIfEmpty(Value.True).All(way => Assumptions.Decide(S, way) == false);
    }

    private static IEnumerable<IFieldSymbol> MembersOf(INamedTypeSymbol enumeration) =>
        enumeration.GetAttributes().Any(a => a.AttributeClass?.Name == "FlagsAttribute")
            ? Enumerable.Empty<IFieldSymbol>()
            : enumeration.GetMembers().OfType<IFieldSymbol>().Where(member => member.HasConstantValue);

    /// <summary>The types that an object of an abstract type may have, where all of them must stand inside the type or beside it.</summary>
    private IEnumerable<INamedTypeSymbol> KindsOf(INamedTypeSymbol type)
    {
        if (!type.IsAbstract || type.TypeKind != TypeKind.Class)
            return Enumerable.Empty<INamedTypeSymbol>();
        var beside = type is { DeclaredAccessibility: Accessibility.Private, ContainingType: { } outer } ? outer.GetTypeMembers() : default;
        if (beside.IsDefault && type.InstanceConstructors.Any(constructor => constructor.DeclaredAccessibility != Accessibility.Private && !constructor.IsCopying()))
            return Enumerable.Empty<INamedTypeSymbol>();
        return type.GetTypeMembers().Concat(beside.IsDefault ? Enumerable.Empty<INamedTypeSymbol>() : beside).Where(kind => !kind.IsAbstract && IsDerived(kind, type));
    }
}
