using MemTrace.Analyzers.Common.Syntax;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Common;

/// <summary>Tells which <c>await</c> a cancellation can end, and which <c>catch</c> expects that. A cancellation is routine, unlike other exceptions.</summary>
internal static class Cancellations
{
    /// <summary>The value of <c>ConfigureAwaitOptions.SuppressThrowing</c>.</summary>
    private const int SuppressThrowing = 2;

    /// <summary>True if the call that makes a task or a sequence gets a token, false if that token is <c>None</c>, and null if it gets none.</summary>
    public static bool? CanCancel(IOperation awaited) =>
        Origin(awaited) switch
        {
            IInvocationOperation { TargetMethod.Name: "ConfigureAwait" } call when MaySuppressThrowing(call) => false,
            IInvocationOperation call when IsWrapper(call.TargetMethod) => call
                .ChildOperations.SelectMany(Parts)
                .Max(part => IsToken(part) ? IsLive(part) : CanCancel(part)),
            IInvocationOperation call => call.Arguments.SelectMany(Parts).Where(IsToken).Max(IsLive),
            _ => null,
        };

    /// <summary>Whether a <c>try</c> may catch each cancellation in its block.</summary>
    public static bool AreCaughtBy(ITryOperation attempt) =>
        attempt.Catches.Any(clause => MayBeCancellation(clause.ExceptionType) && !ExcludesCancellation(clause.Filter));

    /// <summary>These pass on the cancellation of their receiver or their arguments.</summary>
    private static bool IsWrapper(IMethodSymbol method) =>
        method.Name is "ConfigureAwait" or "AsTask" or "WaitAsync" or "WithCancellation" or "WhenAll"
        && IsSystem(method.ContainingType);

    private static bool MaySuppressThrowing(IInvocationOperation configure) =>
        configure.Arguments is [{ Value: { Type.Name: "ConfigureAwaitOptions" } options }]
        && (options.ConstantValue.Value is not int flags || (flags & SuppressThrowing) != 0);

    /// <summary>An argument, or the elements of a <c>params</c> argument.</summary>
    private static IEnumerable<IOperation> Parts(IOperation input) =>
        input switch
        {
            IArgumentOperation argument => Parts(argument.Value),
            IConversionOperation conversion => Parts(conversion.Operand),
            ICollectionExpressionOperation list => list.Elements,
            IArrayCreationOperation { Initializer: { } array } => array.ElementValues,
            _ => [input],
        };

    private static bool IsToken(IOperation value) => value.Type is { Name: "CancellationToken" } type && IsSystem(type);

    private static bool? IsLive(IOperation token) =>
        Origin(token)
            is not (
                IDefaultValueOperation
                or IPropertyReferenceOperation { Property: { IsStatic: true, Name: "None" } }
                or IObjectCreationOperation { Arguments: [] }
            );

    /// <summary>The value behind conversions, and behind a local that only names it.</summary>
    private static IOperation Origin(IOperation value) =>
        value switch
        {
            IConversionOperation conversion => Origin(conversion.Operand),
            ILocalReferenceOperation { Syntax: IdentifierNameSyntax name }
                when Locals.ValueOf(name) is { } assigned
                    && value.SemanticModel?.GetOperation(assigned) is { } origin => Origin(origin),
            _ => value,
        };

    /// <summary>A bare <c>catch</c> has the type <c>object</c>.</summary>
    private static bool MayBeCancellation(ITypeSymbol caught) =>
        caught.Name is "Object" or "Exception" or "SystemException" or "TaskCanceledException"
        || IsCancellation(caught);

    private static bool IsCancellation(ITypeSymbol type) => type.Name == nameof(OperationCanceledException);

    private static bool ExcludesCancellation(IOperation? filter) =>
        filter is IIsPatternOperation { Pattern: INegatedPatternOperation { Pattern.NarrowedType: var excluded } }
        && IsCancellation(excluded);
}
