using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Builds statements. Their order matters only to <see cref="Variables"/>.</summary>
internal sealed class StatementBuilder(MemberBuilder member, GraphWriter writer, Variables variables)
{
    /// <summary>What the enclosing <c>foreach</c> loops keep alive during an <c>await</c> in the body.</summary>
    private readonly Stack<Node?[]> _enumerated = [];

    /// <summary>False for an expression, and for a statement that only runs its children in order.</summary>
    public bool TryBuild(IOperation operation)
    {
        switch (operation)
        {
            case IVariableDeclaratorOperation declarator:
                // A struct without an initializer can be filled field by field, and so can an exception that is caught.
                var isFilledLater = declarator.Symbol.Type.IsValueType || declarator.Parent is ICatchClauseOperation;
                var blank = isFilledLater ? writer.Value(declarator.Symbol.Type, Allocation.New) : null;
                member.Places.Assign(
                    declarator,
                    declarator.Initializer is { } start ? member.Evaluate(start.Value) : blank
                );
                break;
            case IExpressionStatementOperation { Operation: not IAssignmentOperation } statement:
                member.Tasks.Drop(member.Evaluate(statement.Operation));
                break;
            case IReturnOperation { Kind: OperationKind.YieldReturn } next:
                Yield(member.Evaluate(next.ReturnedValue));
                HoldVariables(next, SinkKind.Yield, task: null);
                break;
            case IReturnOperation exit:
                writer.Link(member.Evaluate(exit.ReturnedValue), member.Result);
                break;
            case IThrowOperation thrown:
                writer.Link(
                    member.Evaluate(thrown.Exception),
                    writer.Sink(SinkKind.Unchecked, "they are thrown in an exception")
                );
                break;
            case IForEachLoopOperation loop:
                Iterate(loop);
                break;
            case ISwitchOperation choice:
                Switch(choice);
                break;

            case IUsingOperation scope:
                Using(scope.Resources);
                member.Evaluate(scope.Body);
                break;
            case IUsingDeclarationOperation scope:
                Using(scope.DeclarationGroup);
                break;
            case ILocalFunctionOperation local:
                member.LocalFunction(local);
                break;
            default:
                return false;
        }

        return true;
    }

    public void Suspend(IAwaitOperation operation, Node? task)
    {
        // The solver keeps one way to each node, so the task and the variables have a sink each.
        writer.Link(task, writer.Sink(SinkKind.Await, task: task), EdgeKind.Load, AccessSlot.Captured);
        HoldVariables(operation, SinkKind.Await, task);
    }

    /// <summary>Returns the sink for all that the function keeps alive while it waits.</summary>
    private Node HoldVariables(IOperation operation, SinkKind kind, Node? task)
    {
        var wait = writer.Sink(kind, task: task);
        writer.LinkAll(_enumerated.SelectMany(kept => kept).Where(value => value?.Function == writer.Function), wait);

        // A lazy sequence may be the one that the loop waits for, which has no element yet.
        foreach (var live in variables.LiveAfter(operation))
            writer.Link(live, wait, isPossible: operation is IForEachLoopOperation && live?.Shape.IsLazy == true);
        return wait;
    }

    /// <summary>An <c>await foreach</c> waits for the call that makes its sequence, which may keep its arguments until the loop ends.</summary>
    private void AwaitElements(IForEachLoopOperation loop, Node? sequence)
    {
        while (sequence?.ResultOf is var (wrapper, _) && wrapper.Method.HasTag(ModelTag.Forwards))
            sequence = wrapper.Arguments[wrapper.Self];
        var wait = HoldVariables(loop, SinkKind.Await, sequence);
        var arguments = sequence?.ResultOf?.Call.Arguments.Skip(1) ?? [];
        foreach (var argument in arguments.Where(one => one?.Shape.IsLazy == false))
            writer.Link(argument, wait, isPossible: true);
    }

    /// <summary>An iterator keeps its arguments, as a query keeps its lambda.</summary>
    private void Yield(Node? element)
    {
        if (writer.Link(element, member.Result) is not { } sequence)
            return;
        if (sequence.Shape.IsBuffer)
            ElementCopies.Add(writer, element, sequence, EdgeKind.View);
        foreach (var argument in sequence.Shape.IsQuery ? writer.Function.Inputs.Skip(1) : [])
            writer.Link(argument, sequence, EdgeKind.Capture, isPossible: true);
    }

    private void Iterate(IForEachLoopOperation loop)
    {
        var collection = member.Evaluate(ExpressionBuilder.WithoutConversions(loop.Collection));
        var info = loop.SemanticModel.GetForEachStatementInfo((CommonForEachStatementSyntax)loop.Syntax);
        if (loop.IsAsynchronous)
            AwaitElements(loop, collection);
        writer.Syntax = loop.Collection.Syntax;
        var elements = member.Calls.EnumerateCache(collection)
            ?? member.Calls.Unwrap(collection, info.GetEnumeratorMethod, info.CurrentProperty?.GetMethod);
        var element = member.Places.ElementOf(elements, info.ElementType);
        member.Places.Assign(
            loop.LoopControlVariable,
            member.Calls.Convert(element, info.ElementConversion.MethodSymbol)
        );

        _enumerated.Push(collection?.Shape.IsLazy == true ? ArgumentsOfIterator(collection) : [collection]);
        member.Evaluate(loop.Body);
        _enumerated.Pop();
    }

    /// <summary>A lazy sequence has only its current element, and what its iterator was given.</summary>
    private static Node?[] ArgumentsOfIterator(Node sequence) =>
        sequence.ResultOf?.Call is { Method.DeclaringSyntaxReferences: [var declaration] } call
        && declaration.GetSyntax().IsIterator
            ? [.. call.Arguments.Skip(1).Where(argument => argument?.Shape.IsLazy == false)]
            : [];

    private void Switch(ISwitchOperation choice)
    {
        var value = member.Evaluate(choice.Value);
        foreach (var section in choice.Cases)
        {
            foreach (var clause in section.Clauses.OfType<IPatternCaseClauseOperation>())
            {
                member.Places.Match(clause.Pattern, value);
                member.Evaluate(clause.Guard);
            }

            member.Expressions.EvaluateAll(section.Body);
        }
    }

    private void Using(IOperation resources)
    {
        var value = member.Evaluate(resources);
        var disposed = resources is IVariableDeclarationGroupOperation group
            ? group.GetDeclaredVariables().Select(local => variables.Read(local))
            : [value];
        foreach (var resource in disposed.OfType<Node>())
            member.Calls.Dispose(resource);
    }
}
