using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What computes the number that is to be reported, <c>trace.Add(batch.Sum(r => r.Size))</c>, fails no more than reading a size does, unless it runs code that may.
/// </summary>
internal sealed partial class Evaluator
{
    private bool OnlyComputes(IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        if (!AnyCallMayFail || !IsSystem(method.ContainingType) || !Computations.Includes(method) ||
            (method.ContainingType.Name == "Convert" && arguments.Any(argument => IsOverflowExpected(argument.Operation.Syntax))))
        {
            return false;
        }

        var values = arguments.Select(argument => argument.Value).Prepend(receiver ?? Value.Null).ToArray();
        return (IsDeferred(method) || values.Any(IsOfSizes) || !(Context.Options.AllExceptions || (Computations.Collects(method) && !Context.Shapes.Of(method.ReturnType).HasCopies))) &&
               !RunsWhatMayFail(values[0]) && arguments.All(argument => !RunsWhatMayFail(argument, method) && (IsDeferred(method) || !IsOfOthers(argument)));
    }

    /// <summary>A number of bytes, or a query that reads such numbers or reports them: <c>batches.Select(b => b.TotalBytes)</c>.</summary>
    private bool IsOfSizes(Value value) =>
        value.Contains(part => part is AmountValue || (part is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } && (Discharges(Contracts.For(function)) || ReadsSize(function))));

    private bool ReadsSize(IMethodSymbol function) =>
        Context.Graphs.Of(function, Context.CancellationToken) is { } body && VariableUses.OperationsIn(body.Graph).Any(read => read switch
        {
            IPropertyReferenceOperation { Property: var property } => Contracts.For(property).Bytes is not null,
            IInvocationOperation { TargetMethod: var method } => Discharges(Contracts.For(method)),
            _ => false,
        });

    /// <summary>The call runs nothing that could fail before what it is given is kept, reported or computed from.</summary>
    private bool IsSafe(IInvocationOperation call, IMethodSymbol method, Value? receiver, Passed[] arguments) =>
        NeverFails(method) || IsThrowIf(method) || OnlyStarts(call, method, arguments) || IsStepOfIterator(receiver) || RunsOnlyFollowed(method, receiver, arguments) || OnlyHolds(method, receiver ?? arguments.FirstOrDefault().Value) || OnlyComputes(method, receiver, arguments) || FailsOnlyEmpty(call, method, receiver, arguments);

    /// <summary><c>batches.ForEach(batch => …)</c> fails where its lambda does, as the loop would that it stands for.</summary>
    private bool RunsOnlyFollowed(IMethodSymbol method, Value? receiver, Passed[] arguments) =>
        method is { Name: "ForEach", ContainingType.Name: "List" or "Array" } or { Name: "ForEach", ContainingType.Name: "Parallel", Parameters.Length: 2 } && IsSystem(method.ContainingType) && S.Object<ContainerObject>(receiver ?? arguments[0].Value) is { } elements && elements.AllItems.Any(item => CopiesIn(item).Count > 0) &&
        arguments[arguments.Length - 1].Value is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol { MethodKind: MethodKind.LambdaMethod } };

    /// <summary><c>Task.Run(() => …)</c> runs its lambda, unless a token holds it back, and <c>Task.WhenAll(batches.Select(ApplyAsync))</c> starts one for each copy; what these throw is their tasks'.
    /// Where the work may leave all copies as they are, the start is a call like any other.</summary>
    private bool OnlyStarts(IOperation call, IMethodSymbol method, Passed[] arguments) =>
        IsSystem(method.ContainingType) && (method.ContainingType.Name, method.Name, arguments) switch
        {
            ("Task", "Run", [var work]) => IsOwnCode(work.Value) && AnyCallMayFail && !MayLeaveAllAlone(work.Value, call),
            ("Task", "WhenAll", [{ Value: TermValue { Kind: TermKind.Projection, Arguments: [var all, var work] } }]) => IsKnownWork(work) && CopiesIn(all).Count > 0,
            ("Enumerable", "Select", [var all, var work]) => IsKnownWork(work.Value) && IsTask(method.TypeArguments[1]) && CopiesIn(all.Value).Count > 0,
            _ => false,
        };

    private bool MayLeaveAllAlone(Value work, IOperation at) => MayHappen(() =>
    {
        var before = S.Clone();
        InvokeClosure(work, [], at);
        return !HasTreatedAny(before);
    });

    private bool IsKnownWork(Value work) => IsOwnCode(work) || (work is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol named } && Discharges(Contracts.For(named)));

    private static bool IsOwnCode(Value work) => work is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } && IsPrivate(function);

    private bool NeverFails(IMethodSymbol method) =>
        IsSystem(method.ContainingType) && (Computations.SaysHow(method) || (!Context.Options.AllExceptions && Computations.Moves(method)));

    /// <summary>The call fails where the collection is empty, and so has nothing that could be lost.</summary>
    private bool FailsOnlyEmpty(IInvocationOperation call, IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        var source = receiver ?? arguments.OrderBy(a => a.Ordinal).FirstOrDefault().Value;
        if (source is TermValue { Kind: TermKind.Projection } projected)
            source = projected[0];
        if (Context.Options.AllExceptions || !IsSystem(method.ContainingType) || !Computations.NeedsElement(method) || source is not ReferenceValue || arguments.Any(argument => RunsWhatMayFail(argument, method) || IsOfOthers(argument)))
            return false;
        if (S.Object<ContainerObject>(source) is { Acquires: not null })
            return false;
        if (S.Object<ContainerObject>(source) is { } container && (container.IsEmpty == false || (container.IsExact && container.AllItems.Any())))
            return true;
        var outer = S;
        S = S.Clone();
        Assumptions.BecomeEmpty(S, source);
        MayThrow(call);
        S = outer;
        return true;
    }

    /// <summary>A query that does nothing before somebody goes through its result.</summary>
    private static bool IsDeferred(IMethodSymbol method) =>
        method.ReturnType.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_IEnumerable_T || method.ReturnType.Name == "IOrderedEnumerable";

    private bool IsOfOthers(Passed argument) =>
        argument.Operation is IArgumentOperation { Value.Syntax: ExpressionSyntax sequence } && IsMadeByOthers(argument.Value, sequence);

    /// <summary>A delegate of which nothing is known, or one that calls something that may fail.</summary>
    private bool RunsWhatMayFail(Passed argument, IMethodSymbol method) =>
        (method.Parameters[argument.Ordinal].Type.TypeKind == TypeKind.Delegate && !IsDelegate(argument.Value)) || RunsWhatMayFail(argument.Value);

    private bool RunsWhatMayFail(Value value)
    {
        return value.Contains(part => part is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } && !CannotFail(function, new HashSet<ISymbol>(SymbolEqualityComparer.Default)));

        bool CannotFail(IMethodSymbol called, HashSet<ISymbol> seen) =>
            Discharges(Contracts.For(called)) || (IsSystem(called.ContainingType)
                ? Computations.Includes(called) || NeverFails(called)
                : !seen.Add(called.OriginalDefinition) || (IsPrivate(called) && Context.Graphs.Of(called, Context.CancellationToken) is { Throws: false } body && body.Callees.All(next => CannotFail(next, seen))));
    }

    /// <summary>There is nothing behind <c>new Usage { Bytes = size }</c> that could fail: no constructor, and nothing that is computed as the object begins.</summary>
    private static bool RunsNothing(IMethodSymbol constructor) =>
        constructor is { IsImplicitlyDeclared: true, Parameters.IsEmpty: true, ContainingType: { DeclaringSyntaxReferences.IsEmpty: false } type } &&
        (type.IsValueType || type.BaseType is { SpecialType: SpecialType.System_Object } || type.BaseType?.InstanceConstructors.Any(RunsNothing) == true) &&
        !type.DeclaringSyntaxReferences.SelectMany(declared => (declared.GetSyntax() as TypeDeclarationSyntax)?.Members ?? default)
            .Any(member => member is PropertyDeclarationSyntax { Initializer: not null } || (member as FieldDeclarationSyntax)?.Declaration.Variables.Any(v => v.Initializer is not null) == true);
}
