using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Contracts;

/// <summary>Tells whether an <c>await</c> may wait for room for a count. The bytes cannot be counted before such a wait.</summary>
/// <remarks>
/// Such a wait follows a count that may have been refused: <c>while (!trace.TryReport(copy)) await Task.Delay(10);</c>
/// Or it reads the amount or the account of the count: <c>while (_bytes + size > Limit) await _freed.WaitAsync();</c>
/// </remarks>
/// <param name="operationsOf">All operations of a method. None if it has no source.</param>
/// <param name="contractOf">What the attributes say about a member.</param>
internal sealed class RoomWaits(
    Func<IMethodSymbol, IEnumerable<IOperation>> operationsOf,
    Func<ISymbol, MemberContract> contractOf
)
{
    /// <param name="member">All operations of the member that has the wait.</param>
    /// <param name="wait">The <c>await</c>.</param>
    /// <param name="count">The code that counts the bytes.</param>
    public bool MayBeFor(IReadOnlyList<IOperation> member, SyntaxNode wait, SyntaxNode count)
    {
        var cannotBeRefused = member.Any(step =>
            step.Syntax == count && step is IInvocationOperation { TargetMethod.ReturnsVoid: true }
        );
        if (
            count.SyntaxTree != wait.SyntaxTree
            || wait.Contains(count)
            || (count.SpanStart < wait.Span.End && !cannotBeRefused)
        )
            return true;

        // The tests and loops around the wait belong to it, unless they are around the count too. What follows it belongs to it only in a loop.
        var around = wait.AncestorsAndSelf().TakeWhile(outer => !outer.Contains(count)).ToList();
        var end = (around.FindLast(IsLoop) ?? wait).Span.End;
        var withTests = TextSpan.FromBounds(around[^1].SpanStart, end);
        return OperandsOf(withTests, member).Overlaps(OperandsOf(count.Span, member));

        bool IsLoop(SyntaxNode outer) => member.Any(step => step is ILoopOperation && step.Syntax == outer);
    }

    /// <summary>The numbers and accounts that some code reads: itself, through its locals, or in the fields of the classes that it calls.</summary>
    private HashSet<ISymbol> OperandsOf(TextSpan code, IReadOnlyList<IOperation> member)
    {
        var own = Graphs.Closure(member.Where(step => code.Contains(step.Syntax.Span)), step =>
            InitializerOf(step, member)
        );
        var inCallees = own.SelectMany(CalleeOf).SelectMany(WithHelpers).SelectMany(operationsOf).Where(ReadsState);
        return new(
            own.Concat(inCallees)
                .Where(IsOperand)
                .Select(step => step.Referenced()?.OriginalDefinition)
                .OfType<ISymbol>(),
            SymbolEqualityComparer.Default
        );
    }

    private static IEnumerable<IOperation> InitializerOf(IOperation step, IReadOnlyList<IOperation> member) =>
        step is ILocalReferenceOperation { Local: var local } && PlainTypes.IsScalar(local.Type)
            ? member
                .OfType<IVariableDeclaratorOperation>()
                .Where(declared => SymbolFacts.Same(declared.Symbol, local))
                .SelectMany(declared => declared.Descendants())
            : [];

    private List<IMethodSymbol> WithHelpers(IMethodSymbol callee) =>
        Graphs.Closure([callee], method =>
            operationsOf(method)
                .SelectMany(CalleeOf)
                .Where(helper => SymbolFacts.Same(helper.ContainingType, callee.ContainingType))
        );

    private bool IsOperand(IOperation value) =>
        value is { ConstantValue.HasValue: false, Type: { } type } && (NumericTypes.IsNumeric(type) || IsAccount(type));

    private bool IsAccount(ITypeSymbol type) =>
        !type.IsLibrary()
        && type.SelfAndBases()
            .SelectMany(part => part.GetMembers())
            .Select(contractOf)
            .Any(contract => contract is { Counts: true } or { Reports: true, ReportsReceiver: null });

    /// <summary>A parameter of a primary constructor is a field too.</summary>
    private static bool ReadsState(IOperation step) =>
        step
            is IMemberReferenceOperation { Instance: null or IInstanceReferenceOperation }
                or IParameterReferenceOperation
                {
                    Parameter.ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor }
                };

    private static IEnumerable<IMethodSymbol> CalleeOf(IOperation step) =>
        step switch
        {
            IInvocationOperation call => [call.TargetMethod.Definition()],
            IPropertyReferenceOperation { Property.GetMethod: { } getter } => [getter.Definition()],
            _ => [],
        };
}
