using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Follows what leaves a field through the variables of the function that removes it. Where in doubt, a variable has it.</summary>
internal sealed class RemovedElement
{
    private readonly Fault _fault;
    private readonly CollectionChange _removal;
    private readonly SyntaxNode _function;

    public RemovedElement(Fault fault, CollectionChange removal)
    {
        (_fault, _removal, _function) = (fault, removal, Bodies.Around(removal.Node));
        var uses = removal.Removes ? Sources().ToList() : [];
        for (var i = 0; i < uses.Count; i++)
        {
            foreach (var variable in ReceiversOf(uses[i]).Where(Variables.Add))
                uses.AddRange(Expressions.UsesOf(fault, variable));
        }

        uses.RemoveAll(use => use.SpanStart < removal.Node.SpanStart);
        var otherCounts = uses.FindAll(StartsAnotherCount);
        LateUses = uses.FindAll(use =>
            (TaskWith(use) is not null || FollowsAwait(use)) && !otherCounts.Exists(count => IsOnEachPathTo(use, count))
        );
    }

    public HashSet<ISymbol> Variables { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The uses that keep the element alive in a task, or across an <c>await</c>.</summary>
    public List<ExpressionSyntax> LateUses { get; }

    /// <summary>The tasks that have the element, and that neither an <c>await</c> nor a variable gets.</summary>
    public IEnumerable<ExpressionSyntax> UnawaitedTasks =>
        LateUses
            .Where(use => !ReceiversOf(use).Any() && ValuesWith(use).Last().Parent is not AwaitExpressionSyntax)
            .Select(TaskWith)
            .OfType<ExpressionSyntax>()
            .Distinct();

    /// <summary>A removal that does not give its element may follow a read of it, as in <c>var batch = _items.ToArray(); _items.Clear();</c></summary>
    private IEnumerable<ExpressionSyntax> Sources() =>
        _removal switch
        {
            { Form: ChangeForm.Drain } or { Form: ChangeForm.Take, Node.Parent: not ExpressionStatementSyntax } =>
            [
                _removal.Node,
            ],
            { Form: ChangeForm.Remove, Value: { } element } when VariableOf(element) is { } variable =>
                Expressions.UsesOf(_fault, variable),
            _ => Expressions
                .UsesOf(_fault, _removal.Store)
                .Where(read => _function.Contains(read) && read.SpanStart < _removal.Node.SpanStart),
        };

    /// <summary>The use and the code around it, up to a number or the result of an <c>await</c>.</summary>
    private IEnumerable<SyntaxNode> ValuesWith(ExpressionSyntax use) =>
        use.Ancestors()
            .TakeWhile(outer => outer != _function && (Bodies.Around(outer) != _function || MayHaveElement(outer)))
            .Prepend(use);

    private bool MayHaveElement(SyntaxNode code) =>
        code is not (StatementSyntax or AwaitExpressionSyntax)
        && !(code is ExpressionSyntax value && _fault.TypeOf(value) is { } type && PlainTypes.IsScalar(type));

    private IEnumerable<ISymbol> ReceiversOf(ExpressionSyntax use) =>
        ValuesWith(use)
            .SelectMany(value =>
                value.Parent switch
                {
                    VariableDeclaratorSyntax or ForEachStatementSyntax => [value.Parent],
                    ForEachVariableStatementSyntax loop => loop.Variable.DescendantNodes(),
                    IsPatternExpressionSyntax test => test.Pattern.DescendantNodes(),
                    AssignmentExpressionSyntax store when store.Right == value => store.Left.DescendantNodesAndSelf(),
                    InvocationExpressionSyntax call => OutputsOf(call),
                    _ => [],
                }
            )
            .Select(VariableOf)
            .OfType<ISymbol>();

    private IEnumerable<SyntaxNode> OutputsOf(InvocationExpressionSyntax call) =>
        call
            .ArgumentList.Arguments.Select(argument => argument.Expression)
            .Where(Expressions.IsWritten)
            .Concat(CopyScope.LocalCollectionOf(_fault, call) is null ? [] : call.Expression.ChildNodes());

    private ISymbol? VariableOf(SyntaxNode code)
    {
        var symbol = code is ExpressionSyntax name
            ? _fault.SymbolOf(name)
            : _fault.Source.Model.GetDeclaredSymbol(code, _fault.CancellationToken);
        var isNumber = symbol is ILocalSymbol local && PlainTypes.IsScalar(local.Type);
        return symbol is not null && !isNumber && Expressions.IsVariable(_fault, symbol) ? symbol : null;
    }

    /// <summary>A task that is made from its result only returns the element.</summary>
    private ExpressionSyntax? TaskWith(ExpressionSyntax use) =>
        ValuesWith(use)
            .OfType<ExpressionSyntax>()
            .LastOrDefault(value =>
                value is InvocationExpressionSyntax or IdentifierNameSyntax
                && _fault.TypeOf(value).IsTask()
                && (_fault.SymbolOf(value) as IMethodSymbol)?.HasTag("completed") != true
            );

    private bool FollowsAwait(ExpressionSyntax use) =>
        use.SpanStart > _removal.Node.Span.End
        && _function
            .DescendantTokens(TextSpan.FromBounds(_removal.Node.Span.End, use.SpanStart))
            .Any(token =>
                token.IsKind(SyntaxKind.AwaitKeyword) && (token.Parent as AwaitExpressionSyntax)?.Contains(use) != true
            );

    /// <summary>Whether code lies between the removal and a use, and not in a branch of its own.</summary>
    private bool IsOnEachPathTo(ExpressionSyntax use, ExpressionSyntax code) =>
        code.SpanStart <= use.SpanStart
        && !code.Ancestors()
            .TakeWhile(outer => !outer.Contains(use) && !outer.Contains(_removal.Node))
            .Any(outer =>
                outer
                    is StatementSyntax { Parent: IfStatementSyntax }
                        or ElseClauseSyntax
                        or SwitchSectionSyntax
                        or CatchClauseSyntax
            );

    /// <summary>Whether the element goes into a field, or gets a count here or in the method that it is passed to.</summary>
    private bool StartsAnotherCount(ExpressionSyntax use) =>
        _fault.Changes.Exists(change => change.Inserts && change.Value == use)
        || AccountUpdate.IsInAddedAmount(_fault, use)
        || (
            _fault.Source.Model.GetOperation(use.Parent!, _fault.CancellationToken)
                is IArgumentOperation { Parameter: { } parameter }
            && Expressions.UsesOf(_fault, parameter).Any(inner => AccountUpdate.IsInAddedAmount(_fault, inner))
        );
}
