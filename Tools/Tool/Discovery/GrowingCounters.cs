using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Discovery;

/// <summary>Recognizes a counter without a subtraction: its collection loses elements only all at once, and the number is then set to zero.</summary>
internal sealed class GrowingCounters(SolutionCode code, ISymbol number)
{
    /// <summary>The collection that the number follows. Null if there is none.</summary>
    /// <param name="amount">What the number rises by.</param>
    public ISymbol? CollectionFor(SyntaxNode amount)
    {
        var bodies = number
            .ContainingType.GetMembers()
            .OfType<IMethodSymbol>()
            .Where(method => method.MethodKind is not (MethodKind.Constructor or MethodKind.StaticConstructor))
            .Select(code.BodyOf)
            .ToList();
        var adding = bodies.Where(body => body.Any(step => step.Syntax == amount)).SelectMany(body => body).ToList();
        var resetting = bodies.Where(body => body.Any(SetsToZero)).SelectMany(body => body).ToList();
        return SolutionCode
            .FieldsOf(number.ContainingType)
            .Where(field => code.Shapes.Of(field.Type).HasCollection)
            .Select(field => field.Symbol)
            .FirstOrDefault(collection =>
                adding.Exists(step => OperationOn(collection, step) is { Inserts: true })
                && resetting.Exists(step => Empties(collection, step))
                && !bodies.SelectMany(body => body).Any(step => RemovesSome(collection, step))
            );
    }

    private static bool Empties(ISymbol collection, IOperation step) =>
        OperationOn(collection, step) is { Empties: true }
        || (step is ISimpleAssignmentOperation replacement && Is(collection, replacement.Target));

    /// <summary>A number that does not fall there is a statistic.</summary>
    private static bool RemovesSome(ISymbol collection, IOperation step) =>
        OperationOn(collection, step) is { Effect: CollectionEffect.Remove, Empties: false };

    private static CollectionOperation? OperationOn(ISymbol collection, IOperation step) =>
        ReadThrough.UseOf(step) is var (receiver, method) && Is(collection, receiver) ? method?.Operation() : null;

    private static bool Is(ISymbol variable, IOperation? value) =>
        SymbolEqualityComparer.Default.Equals(OutputOrigins.VariableOf(value), variable);

    private static bool IsZero(IOperation value) => value.ConstantValue.Value is 0 or 0L or 0U or 0UL;

    private bool SetsToZero(IOperation step) =>
        step switch
        {
            ISimpleAssignmentOperation assignment => Is(number, assignment.Target) && IsZero(assignment.Value),

            // Interlocked.Exchange(ref _bytes, 0);
            IInvocationOperation { Arguments: [{ Parameter.RefKind: RefKind.Ref } target, var value] } => Is(
                number,
                target.Value
            ) && IsZero(value.Value),
            _ => false,
        };
}
