using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.StoredAmounts;

/// <summary>The repairs of a <see cref="StoredAmount"/> that is not the size of its whole copy.</summary>
internal sealed class StoredAmountFix(Fault fault, StoredAmount amount)
{
    private readonly Purity _purity = new(fault.Source, fault.CancellationToken);

    /// <summary>The whole size counts shared payload twice, so it is the second choice. It needs a review if other code would see it too.</summary>
    public IEnumerable<FixProposal> Proposals(string key)
    {
        var (byCopy, bySize, reader) = (ReportCopy().ToList(), StoreWholeSize().ToList(), amount.OtherReader);
        if (byCopy is [] && (bySize is [] || reader is not null))
        {
            var obstacle = reader is null
                ? "is computed where the fix cannot replace it"
                : $"has another use in '{OneLine.Of(reader.Code.Parent!)}'";
            fault.Refuse(
                $"other code may subtract the amount, which {obstacle}. Report the copy and remove each subtraction, or store the whole size."
            );
        }

        yield return new($"Count all of {fault.CopyName}", key, reader is null ? [.. byCopy, .. bySize] : byCopy);
        if (reader is not null)
            yield return new($"Store the whole size of {fault.CopyName}", key + "Size", bySize) { NeedsReview = true };
    }

    /// <summary>Reports the copy in place of the addition, and removes each subtraction. The release of the copy then ends the count.</summary>
    private IEnumerable<SourceEdit> ReportCopy()
    {
        var seesAllUpdates = !amount.MayBeSubtractedElsewhere && amount.HasOwnUpdates;
        if (!fault.HasReleaseHalf || !seesAllUpdates || amount.Additions is not [var addition])
            yield break;
        if (CallWith(addition) is not { Parent: ExpressionStatementSyntax statement } call)
            yield break;

        var replaced = WithGuard(statement);
        foreach (var report in ReportersBeside(call).SelectMany(reporter => CopiesAt(addition).Select(reporter.Call)))
        {
            var edit = new SourceEdit(fault.Source) { MustNotLeak = true };
            edit.DropComments(replaced).ReplaceStatement(replaced, NewStatement.Line(report.Text));
            if (TryRemoveSubtractions(edit, replaced))
                yield return edit;
        }
    }

    /// <summary>The methods of the same trace that take the whole copy.</summary>
    private IEnumerable<Reporter> ReportersBeside(InvocationExpressionSyntax addition) =>
        addition.Expression is MemberAccessExpressionSyntax { Expression: var trace } && fault.TypeOf(trace) is { } type
            ? new ReporterSearch(fault, addition.SpanStart)
                .MembersOf(trace.ToString(), type, amount.CopyType, rank: 0)
                .Where(reporter => reporter is { TakesAmount: false, Portion: MemoryPortion.All })
            : [];

    /// <summary>Puts the size of the whole copy in place of the amount. Each subtraction then still gets what was added.</summary>
    private IEnumerable<SourceEdit> StoreWholeSize()
    {
        var (first, copy) = amount.Origins[0];
        if (!amount.Origins.TrueForAll(IsReplaceable))
            yield break;

        List<SyntaxNode> replaced = [.. amount.Origins.Select(origin => origin.Number.Code)];
        foreach (
            var size in Amounts.Of(
                copy.ToString(),
                amount.CopyType,
                MemoryPortion.All,
                fault.Source.Model,
                fault.Source.Contracts,
                first.Code.SpanStart
            )
        )
        {
            var edit = new SourceEdit(fault.Source);
            foreach (var code in replaced)
                edit.DropComments(code.FirstAncestorOrSelf<StatementSyntax>() ?? code)
                    .Replace(code, code.Parent is ExpressionSyntax ? Expressions.AsOperand(size) : size);
            yield return DeadCode.Remove(
                edit,
                fault.Source,
                Bodies.Member(first.Code),
                [],
                replaced,
                fault.CancellationToken
            );
        }
    }

    /// <summary>Different expressions would each be a part of the amount, and the whole size in each would be too much.</summary>
    private bool IsReplaceable(Origin origin) =>
        origin.HasSameText(amount.Origins[0])
        && origin.Number.File == fault.Source
        && _purity.IsPure(origin.Number.Code);

    /// <summary>The call that has the number as an argument. Null if it is in another file, or changes a counter.</summary>
    private InvocationExpressionSyntax? CallWith(Number number) =>
        number.File == fault.Source
        && number.Code.Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call }
        && NumberUpdate.Of(call) is null
            ? call
            : null;

    /// <summary>The names that the copy may have at the addition. The check of the edit rejects a wrong one.</summary>
    private IEnumerable<string> CopiesAt(Number addition)
    {
        foreach (
            var origin in amount.Origins.Where(origin => Bodies.Member(origin.Copy) == Bodies.Member(addition.Code))
        )
            yield return origin.Copy.ToString();
        if (
            Bodies.Member(fault.Acquisition) == Bodies.Member(addition.Code)
            && ReportingStatements.NamedPlace(fault) is { } place
        )
            yield return place.Name;

        // 'work.Bytes' travels with 'work.Entries'.
        if (
            addition is { Code: MemberAccessExpressionSyntax { Expression: var task } }
            && fault.TypeOf(task) is { } type
        )
        {
            foreach (
                var member in type.GetMembers()
                    .Where(member =>
                        member is IFieldSymbol or IPropertySymbol
                        && member.CanBeReferencedByName
                        && SymbolFacts.Same(member.HeldType(), amount.CopyType)
                    )
            )
                yield return $"{task}.{member.Name}";
        }
    }

    /// <summary>In <c>if (bytes &gt; 0) trace.Add(bytes);</c> the test goes too, because a copy has bytes also where the amount is zero.</summary>
    private StatementSyntax WithGuard(StatementSyntax addition) =>
        (addition.Parent is BlockSyntax { Statements.Count: 1 } block ? block : addition).Parent
            is IfStatementSyntax { Else: null, Condition: BinaryExpressionSyntax test } guard
        && NumberFlow.IsZero(test.Right)
        && test.Left.IsEquivalentTo(amount.Additions[0].Code, topLevel: false)
            ? guard
            : addition;

    private bool TryRemoveSubtractions(SourceEdit edit, StatementSyntax addition)
    {
        List<StatementSyntax> removed = [];
        if (
            !amount.Subtractions.TrueForAll(subtraction =>
                CallWith(subtraction) is { } call && TryRemove(edit, call, removed)
            )
        )
            return false;
        foreach (var member in removed.Append(addition).Select(Bodies.Member).Distinct())
            DeadCode.Remove(
                edit,
                fault.Source,
                member,
                removed.Where(member.Contains),
                member.Contains(addition) ? [addition] : [],
                fault.CancellationToken,
                removesEmptyFinally: true
            );
        return true;
    }

    /// <summary>An argument with an effect, such as <c>_sizes.Dequeue()</c>, stays. A private helper that only subtracts goes, with its calls.</summary>
    private bool TryRemove(SourceEdit edit, InvocationExpressionSyntax call, List<StatementSyntax> removed)
    {
        var effects = call.ArgumentList.Arguments.Where(argument => !_purity.IsPure(argument)).ToList();
        if (effects is [] && MethodThatOnlyRuns(call) is { } helper)
            return TryRemoveHelper(edit, helper, removed);
        if (
            (call.Parent as ConditionalAccessExpressionSyntax ?? (ExpressionSyntax)call).Parent
            is not ExpressionStatementSyntax statement
        )
            return false;

        if (effects is [])
            removed.Add(statement);
        else
            edit.DropComments(statement)
                .ReplaceStatement(
                    statement,
                    [.. effects.Select(argument => NewStatement.Line($"_ = {argument.Expression};"))]
                );
        edit.Restated.Add(call);
        return true;
    }

    private static MethodDeclarationSyntax? MethodThatOnlyRuns(InvocationExpressionSyntax call) =>
        call.Parent switch
        {
            ArrowExpressionClauseSyntax body => body.Parent as MethodDeclarationSyntax,
            ExpressionStatementSyntax { Parent: BlockSyntax { Statements.Count: 1 } body } => body.Parent
                as MethodDeclarationSyntax,
            _ => null,
        };

    private bool TryRemoveHelper(SourceEdit edit, MethodDeclarationSyntax declaration, List<StatementSyntax> removed)
    {
        var helper = fault.Source.Model.GetDeclaredSymbol(declaration, fault.CancellationToken);
        if (
            helper
            is not { DeclaredAccessibility: Accessibility.Private, ContainingType.DeclaringSyntaxReferences: [_] }
        )
            return false;

        edit.DropComments(declaration).Replace(declaration.FullSpan, "");
        return Expressions.UsesOf(fault, helper).ToList() is [_, ..] uses
            && uses.TrueForAll(use => use.Parent is InvocationExpressionSyntax call && TryRemove(edit, call, removed));
    }
}
