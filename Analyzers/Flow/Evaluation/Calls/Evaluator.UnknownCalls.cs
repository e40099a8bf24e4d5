using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Calls to code that is not followed and has no contract: what they are passed may have been changed, and their answers may be others each time.</summary>
internal sealed partial class Evaluator
{
    private Value CallUnknown(
        IOperation at, IMethodSymbol method, Value? receiver, Passed[] arguments, ImmutableArray<IArgumentOperation> operations)
    {
        if (!at.IsImplicit || !IsDisposal(method))
            Use(receiver, at);
        PassOnRunning(method, receiver, arguments, at);
        ShowToOthers(receiver, arguments);
        ForgetUnsetFlags(method, receiver, arguments, at);
        var question = Question.Of(at);
        foreach (var argument in arguments)
        {
            foreach (var passed in argument.Operation is IArgumentOperation { Parameter.IsParams: true, Value.IsImplicit: true } && S.Object<ContainerObject>(argument.Value) is { IsExact: true } listed ? listed.AllItems : [argument.Value])
                Use(passed, argument.Operation);
            UseWithin(argument);
            NoteRunLater(argument.Value, argument.Operation, method);
            if (IsSystem(method.ContainingType) && TypeShapes.SequenceElement(method.ContainingType) is not null)
                LeaveToCallers(receiver, argument.Value);
            if (question is null && argument.Operation is IArgumentOperation { Parameter: var taking } && MayChange(taking))
                ForgetAnswersOf(argument.Value);

            // Unknown code may enumerate a sequence that it receives, and its elements are not ours then; the framework surely does, and so does code that shows it.
            if (TakesElements(method, argument.Ordinal) || (IsMadeOnDemand(argument.Value) && Enumerations.GoThrough(method, argument.Ordinal, Context.CancellationToken)))
                Enumerated(argument.Value, argument.Operation);
            ForgetPassed(argument);
        }

        if (method.MethodKind == MethodKind.DelegateInvoke)
            ForgetAssignedMeanwhile(at.Syntax, isCalledBack: true);
        if (question is null)
            ForgetAsked(method, arguments, at);
        if (question is null || arguments.Any(argument => IsClosure(argument.Value)))
            LetOthersRun(method, arguments, at);
        foreach (var argument in operations.Where(a => a.Parameter?.RefKind == RefKind.Out))
        {
            if (FoundUnderKey(question, receiver, arguments, argument) is { } found)
                Assign(argument.Value, found, argument);
            else
                WriteBack(argument);
        }

        if ((question is not null ? AnswerOf(question, receiver, arguments, at) : HasFirst(method, receiver)) is { } answer)
            return answer;
        if (receiver is not null)
            ForgetFilledBy(method, receiver);
        var isDone = IsDoneAsFound(method, receiver, arguments);
        if (receiver is not null and not ReferenceValue)
        {
            if (!OnlyLooks(method))
                ForgetMembersOf(receiver);
            NoteSize(method, receiver, arguments, at);
        }
        else if (S.Object<InstanceObject>(receiver) is not null && method.MethodKind != MethodKind.Constructor)
        {
            ForgetChangedBy(method, receiver!);
            if (MadeAs(receiver) is { IsReferenceType: true } made && IsSystem(made) && question is null)
                ForgetMembersOf(receiver!);
        }
        else if (method.Name is "Fill" or "Clear")
        {
            ForgetNumbersIn(receiver, at);
        }

        return isDone ?? MadeByFactory(at, method, arguments) ?? FailedAsPassed(at, method, arguments) ?? RunningOn(at, receiver, arguments) ?? ResultOfUnknown(at, at.Type ?? method.ReturnType, receiver, arguments);
    }

    /// <summary>Such as <c>string.Join</c>: what the framework is passed as a sequence, and whose elements it does not pass on in another, it goes through.</summary>
    private bool TakesElements(IMethodSymbol method, int ordinal) =>
        IsSystem(method.ContainingType) && ordinal < method.Parameters.Length && method.Name != "TryGetNonEnumeratedCount" &&
        method.OriginalDefinition.Parameters[ordinal].Type.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_IEnumerable_T &&
        (method.ReturnType.OriginalDefinition.SpecialType != SpecialType.System_Collections_Generic_IEnumerable_T || !Context.Shapes.Of(method.ReturnType).HasCopies);

    private void WriteBack(IArgumentOperation argument)
    {
        if (argument.Parameter is { RefKind: RefKind.Out } parameter)
            Assign(argument.Value, Borrow(parameter.Type, null, argument.Syntax, argument), argument);
    }

    private Value ResultOfUnknown(IOperation at, ITypeSymbol type, Value? receiver, Passed[] arguments)
    {
        if (type.SpecialType == SpecialType.System_Void)
            return Value.Null;
        if (at is IInvocationOperation { TargetMethod: { Parameters.IsEmpty: true } asked } && !IsSystem(asked.ContainingType) && ViewOfEntries(receiver, asked, type, at) is { } entries)
            return entries;
        if (TypeShapes.TaskResult(type) is { } result && Context.Shapes.Of(result).HasCopies)
            return new TermValue(TermKind.Task, null, Borrow(result, null, at.Syntax, at));
        var parts = arguments.Select(a => a.Value).ToList();
        if (receiver is not null)
            parts.Add(receiver);
        if (IsNumeric(type))
        {
            if (parts.OfType<AmountValue>().FirstOrDefault() is { } amount)
                return amount.With(AmountFaults.Lowered);
            var mentioned = parts.Where(p => MentionedCopies(p).Any()).ToImmutableArray();
            if (mentioned.Length > 0)
                return new TermValue(TermKind.Derived, Ids.Of(Frame, at.Syntax, "derived"), mentioned) is { IsTooDeep: false } derived ? derived : Unknown(at);
        }

        return Borrow(type, null, at.Syntax, at);
    }
}
