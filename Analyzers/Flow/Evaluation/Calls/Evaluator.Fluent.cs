using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Calls that follow one another, <c>builder.Append(id).Append(' ')</c>: each is made on what the one before has returned.</summary>
internal sealed partial class Evaluator
{
    /// <summary>An object of the framework returns itself; a slice, or a memory's view of it, is another value.</summary>
    private static bool ReturnsItself(IMethodSymbol method) =>
        method.ContainingType is { IsReferenceType: true } type && SymbolEqualityComparer.Default.Equals(method.ReturnType, type) && IsSystem(type) && TypeShapes.TaskResult(type) is null;

    /// <summary>The call does what any call does to its receiver and to what it is passed, and comes out with the receiver.</summary>
    private Value Continued(IOperation at, IMethodSymbol method, Value receiver, Passed[] arguments, ImmutableArray<IArgumentOperation> operations)
    {
        CallUnknown(at, method, receiver, arguments, operations.IsDefault ? ImmutableArray<IArgumentOperation>.Empty : operations);
        if (Contracts.For(method).ChangesReceiver)
            Change(receiver);
        return S.IsDead ? Value.Null : receiver;
    }
}
