using System.Collections.Generic;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Variables that are null until something is put into them: <c>if (previous == null) …; previous = line;</c> tells the first turn of a loop, as <c>line</c> is never null.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Of expressions that such variables were set to, whether the compiler knows that they are not null.</summary>
    private readonly Dictionary<SyntaxNode, bool> _isNeverNull = new();

    /// <summary>What the variable was set to is there, if its type says so.</summary>
    private void NoteSet(ISimpleAssignmentOperation assignment, Value value)
    {
        if (S.IsDead || SetBy(assignment) is not { } set || Assumptions.DecideNull(S, value) is not null || !(assignment.Syntax.IsKind(SyntaxKind.CoalesceAssignmentExpression) || IsAskedForNull(assignment.Target)))
            return;
        LearnIfNeverNull(set, value);
    }

    /// <summary>Private code whose result may be null, <c>string? Put(…)</c>, returns something that is not: <c>return error.Message;</c></summary>
    private void NoteReturned(IOperation returned, Value value)
    {
        if (Frame is { Caller: not null, Method.ReturnType: { } type } && (TypeShapes.TaskResult(type) ?? type) is { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated } &&
            (Assumptions.IsPlain(value) || S.Object<CopyObject>(value) is { Site.IsElement: true }) && Assumptions.DecideNull(S, value) is null && returned.Syntax is ExpressionSyntax written)
        {
            LearnIfNeverNull(written, value);
        }
    }

    /// <summary>One side of a choice is what a call gives that is never null: <c>spills ? File.OpenRead(path) : null</c>, <c>trace?.ReportAsync(batch)</c>.</summary>
    private void NoteChosen(IOperation side, Value value)
    {
        if (side is IInvocationOperation { TargetMethod.OriginalDefinition.ReturnType: { IsReferenceType: true, NullableAnnotation: NullableAnnotation.NotAnnotated } and not ITypeParameterSymbol, Syntax.Parent: ConditionalExpressionSyntax or SwitchExpressionArmSyntax or ConditionalAccessExpressionSyntax } &&
            !S.IsDead && value is UnknownValue)
        {
            AsThere(value);
        }
    }

    private void LearnIfNeverNull(ExpressionSyntax written, Value value)
    {
        if (!_isNeverNull.TryGetValue(written, out var isNeverNull))
            _isNeverNull.Add(written, isNeverNull = Context.Graphs.ModelOf(written.SyntaxTree).GetTypeInfo(written, Context.CancellationToken).Nullability.FlowState == NullableFlowState.NotNull);
        if (isNeverNull && value is ReferenceValue)
            MarkNotNull(value);
        else if (isNeverNull)
            LearnThere(value);
    }

    /// <summary>A text that was put together is never null.</summary>
    private Value AsThere(Value text)
    {
        if (Assumptions.DecideNull(S, text) is null)
            S.Learn(text, S.FactOf(text) with { IsNull = false });
        return text;
    }

    /// <summary>The expression that such a variable is set to, or that a loop over nodes begins with: <c>for (var node = first; node != null; node = node.Next)</c></summary>
    private ExpressionSyntax? SetBy(ISimpleAssignmentOperation assignment) => assignment.Syntax switch
    {
        AssignmentExpressionSyntax { Parent: ExpressionStatementSyntax, Right: var set } when BeginsAsNull(assignment.Target) => set,
        VariableDeclaratorSyntax { Parent.Parent: ForStatementSyntax, Initializer.Value: var first } when assignment.Target.Type?.IsReferenceType == true => first,
        _ => null,
    };

    /// <summary>Its declaration says that null is one of its values: <c>string? previous</c>, not <c>var previous</c>.</summary>
    private bool BeginsAsNull(IOperation target) => target switch
    {
        IFlowCaptureReferenceOperation held => Context.Graphs.CapturedBy(Frame.Graph, held.Id) is { } variable && BeginsAsNull(variable),
        ILocalReferenceOperation { Local: { Type: { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated } } local } =>
            SyntaxOf(local, Context.CancellationToken)?.Parent is VariableDeclarationSyntax { Type: NullableTypeSyntax },
        IFieldReferenceOperation { Field.Type: { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated } } => true,
        IPropertyReferenceOperation { Property: { IsIndexer: false, Type: { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated } } } => true,
        _ => false,
    };
}
