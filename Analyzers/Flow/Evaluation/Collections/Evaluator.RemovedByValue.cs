using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Elements that an owned collection loses by a value from elsewhere, <c>public void Close(Lease lease) => _open.Remove(lease);</c>: where the member does nothing else with that value,
/// nobody discharges what was removed.
/// </summary>
internal sealed partial class Evaluator
{
    private void RemoveByValue(ContainerObject container, IInvocationOperation call)
    {
        if (container.Owner is null || Frame.Root.Method is not { } method || IsPrivate(method) || call.Arguments is not [{ Value: var passed }] || !IsOnlyRemovedUpTo(Frame, passed, call) || !_choices.Either())
            return;
        if (SomeItem(container, null, call) is { } removed && !S.IsDead && S.Object(container.Id) is ContainerObject now)
            RemoveItem(now, item => item.Equals(removed), call);
    }

    /// <summary><c>if (_pending.Remove(batch)) trace.Report(batch);</c>: where the answer is yes, what the member was passed is that element. Null where nobody asks.</summary>
    private ConstantValue? RemoveAsked(ContainerObject container, Value passed, IInvocationOperation call)
    {
        if (container.Owner is null || S.Object<CopyObject>(passed) is not { IsBorrowed: true, Site.Symbol: IParameterSymbol parameter } || call.Syntax.Parent is not (IfStatementSyntax or PrefixUnaryExpressionSyntax) ||
            IsPrivate(parameter.ContainingSymbol) || Contracts.For(parameter.ContainingSymbol) != MemberContract.None)
        {
            return null;
        }

        if (!_choices.Either() || SomeItem(container, null, call) is not { } removed || S.Object(container.Id) is not ContainerObject now)
            return Value.False;
        S.Rewrite(value => value.Equals(passed) ? removed : null);
        RemoveItem(S.Object(now.Id) as ContainerObject ?? now, item => item.Equals(removed), call);
        return Value.True;
    }

    /// <summary>So it is in the member, and in each that has called it on the way from the root.</summary>
    private bool IsOnlyRemovedUpTo(Frame frame, IOperation value, IInvocationOperation call) => IsOnlyRemoved(value, call) && (frame.Caller is null ||
        (frame.Call is IInvocationOperation { TargetMethod.MethodKind: MethodKind.Ordinary, Instance: IInstanceReferenceOperation } called &&
            (MeantBy(value) is IParameterReferenceOperation { Parameter.Ordinal: var place } ? called.Arguments.FirstOrDefault(argument => argument.Parameter?.Ordinal == place)?.Value : value) is { } passed &&
            IsOnlyRemovedUpTo(frame.Caller, passed, called)));

    /// <summary>The value is a parameter, or in a field of the object, that owes nothing; beside the removal the member only asks it something.</summary>
    private bool IsOnlyRemoved(IOperation value, IInvocationOperation call)
    {
        value = MeantBy(value);
        if (value is ITupleOperation row && row.Elements.FirstOrDefault(part => part.Type is { } type && Context.Shapes.Of(type).HasCopies) is { } held)
            value = held;
        ISymbol? from = value switch
        {
            IParameterReferenceOperation { Parameter: var parameter } => parameter,
            { Stored: { Instance: IInstanceReferenceOperation, Member: var field } } => field,
            _ => null,
        };
        if (from is null || Contracts.For(from) != MemberContract.None || call.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member)
            return false;
        if (from is not IParameterSymbol && member.DescendantNodes().OfType<InvocationExpressionSyntax>().Any(other => other != call.Syntax && other.Expression is IdentifierNameSyntax or MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax }))
            return false;
        var model = Context.Graphs.ModelOf(call.Syntax.SyntaxTree);
        return member.DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == from.Name && !call.Syntax.Span.Contains(name.Qualified.Used.Span)).Select(name => name.Qualified).All(IsQuestion);

        bool IsQuestion(ExpressionSyntax name) => name.Parent switch
        {
            BinaryExpressionSyntax compared => compared.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression,
            IsPatternExpressionSyntax { Pattern: var pattern } => !pattern.DescendantNodesAndSelf().OfType<VariableDesignationSyntax>().Any(),
            AssignmentExpressionSyntax assignment => assignment.Left == name,
            MemberAccessExpressionSyntax { Parent: not InvocationExpressionSyntax } read => read.Expression == name && model.GetSymbolInfo(read).Symbol is { } shown && Contracts.For(shown) == MemberContract.None,
            ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax { Expression: var asked } } => (asked as MemberAccessExpressionSyntax)?.Name.Identifier.ValueText is "Contains" or "IndexOf" or "ThrowIfNull" || asked is IdentifierNameSyntax { Identifier.ValueText: "nameof" },
            _ => false,
        };
    }
}
