using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Builds statements. Control flow only decides which definitions reach a use.</summary>
internal sealed class StatementBuilder(MemberBuilder member, GraphWriter writer, Variables variables)
{
    /// <summary>The collections of the enclosing <c>foreach</c> loops, which stay alive during an <c>await</c> in the body.</summary>
    private readonly Stack<Node?> _enumerated = [];

    /// <summary>False for an expression, and for a statement that only runs its children in order.</summary>
    public bool TryBuild(IOperation operation)
    {
        switch (operation)
        {
            case IVariableDeclaratorOperation declarator:
                // A struct without an initializer can be filled field by field.
                var blank = declarator.Symbol.Type.IsValueType
                    ? writer.Value(declarator.Symbol.Type, Allocation.New)
                    : null;
                variables.Define(
                    declarator.Symbol,
                    declarator.Initializer is { } start ? member.Evaluate(start.Value) : blank
                );
                break;
            case IExpressionStatementOperation { Operation: not IAssignmentOperation } statement:
                Drop(member.Evaluate(statement.Operation));
                break;
            case IReturnOperation { Kind: OperationKind.YieldReturn } next:
                Yield(member.Evaluate(next.ReturnedValue));
                break;
            case IReturnOperation exit:
                writer.Link(member.Evaluate(exit.ReturnedValue), member.Result);
                variables.Reaching = Variables.None;
                break;
            case IThrowOperation thrown:
                writer.Link(
                    member.Evaluate(thrown.Exception),
                    writer.Sink(SinkKind.Unchecked, "they are thrown in an exception")
                );
                variables.Reaching = Variables.None;
                break;
            case IBranchOperation:
                variables.Reaching = Variables.None;
                break;
            case ILoopOperation loop:
                Loop(loop);
                break;
            case ISwitchOperation choice:
                Switch(choice);
                break;
            case ITryOperation attempt:
                Try(attempt);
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

    /// <summary>A task that is dropped goes on in the background.</summary>
    public void Drop(Node? value)
    {
        if (value is not null && value.Shape.Type.IsTask())
            writer.Link(writer.Link(value, writer.Untyped(), EdgeKind.Load, Slot.Captured), writer.Sink(SinkKind.Task));
    }

    public void Suspend(Node? task)
    {
        var wait = writer.Sink(SinkKind.Await);
        writer.Link(task, wait, EdgeKind.Load, Slot.Captured);
        writer.LinkAll(_enumerated.Where(collection => collection?.Function == writer.Function), wait);
        variables.Suspend(wait);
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

    private void Loop(ILoopOperation loop)
    {
        IEnumerable<IOperation> before = loop is IForLoopOperation counting ? counting.Before : [];
        foreach (var start in before)
            member.Evaluate(start);
        var collection = member.Evaluate(
            ExpressionBuilder.WithoutConversions((loop as IForEachLoopOperation)?.Collection)
        );
        variables.InRegion(loop.Syntax, anywhere =>
        {
            variables.Reaching = anywhere;
            if (loop is IForEachLoopOperation each)
                Iterate(each, collection);
            else
                member.Expressions.EvaluateAll(loop.ChildOperations.Except(before));
            var endsOnlyAfterBody =
                loop is IWhileLoopOperation { ConditionIsTop: false }
                && !loop.Descendants().OfType<IBranchOperation>().Any();
            if (!endsOnlyAfterBody)
                variables.Join(anywhere);
        });
    }

    private void Iterate(IForEachLoopOperation loop, Node? collection)
    {
        var info = loop.SemanticModel.GetForEachStatementInfo((CommonForEachStatementSyntax)loop.Syntax);
        writer.Syntax = loop.Collection.Syntax;
        var elements = collection;
        foreach (var step in new[] { info.GetEnumeratorMethod, info.CurrentProperty?.GetMethod })
        {
            if (step is not null && elements?.Shape.Kind is ShapeKind.Object or ShapeKind.Library)
                elements = member.Calls.Implicit(step, elements).Results[0];
        }

        member.Places.Assign(loop.LoopControlVariable, member.Places.ElementOf(elements, info.ElementType));

        // A lazy sequence has only its current element.
        _enumerated.Push(collection?.Shape.IsLazy == true ? null : collection);
        member.Evaluate(loop.Body);
        _enumerated.Pop();
    }

    private void Switch(ISwitchOperation choice)
    {
        var value = member.Evaluate(choice.Value);
        var start = variables.Reaching;
        variables.InRegion(choice.Syntax, anywhere =>
        {
            foreach (var section in choice.Cases)
            {
                variables.Reaching = start;
                foreach (var clause in section.Clauses.OfType<IPatternCaseClauseOperation>())
                {
                    member.Places.Match(clause.Pattern, value);
                    member.Evaluate(clause.Guard);
                }

                member.Expressions.EvaluateAll(section.Body);
            }

            variables.Reaching = anywhere;
        });
    }

    private void Try(ITryOperation attempt) => variables.InRegion(attempt.Syntax, anywhere =>
        {
            member.Evaluate(attempt.Body);
            foreach (var handler in attempt.Catches)
            {
                var others = variables.Reaching;
                variables.Reaching = anywhere;
                member.Evaluate(handler);
                variables.Join(others);
            }

            if (attempt.Finally is not null)
                variables.Join(anywhere);
            member.Evaluate(attempt.Finally);
        });

    private void Using(IOperation resources)
    {
        var value = member.Evaluate(resources);
        var disposed = resources is IVariableDeclarationGroupOperation group
            ? group.GetDeclaredVariables().Select(variables.Read)
            : [value];
        foreach (var resource in disposed.OfType<Node>())
            member.Calls.Dispose(resource);
    }
}
