using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Counting;

/// <summary>The statements that count one change. They give its key and its element a name where these have none.</summary>
internal sealed class ChangeUpdates(
    Fault fault,
    CollectionChange change,
    Account account,
    ElementSize size,
    Func<string, string> newName
)
{
    public Surroundings Code { get; } = new(fault, change.Node);

    public void Add(AddTiming timing)
    {
        if (timing == AddTiming.Earlier && !change.MayFail)
            return;
        if (change.Form == ChangeForm.InsertRange)
        {
            var each = newName("added");
            Code.OnSuccess = Block(
                $"foreach (var {each} in {Named(change.Value!, "items")})",
                account.Add(SizeOf(each))
            );
            return;
        }

        if (change.Form == ChangeForm.AssignIfNull)
        {
            var store = $"{change.Receiver}";
            Code.Before.Add(
                Block(
                    $"if ({store} is null)",
                    Line($"{store} = {OneLine.Of(change.Value!)};"),
                    account.Add(SizeOf(store))
                )
            );
            Code.Replace(change.Node, store);
            return;
        }

        var amount = SizeOf(Element());
        if (timing == AddTiming.OnSuccess && (change.MayFail || change.Removes))
        {
            Code.OnSuccess = account.Add(amount);
            return;
        }

        if (timing != AddTiming.Earlier)
            Code.Before.Add(account.Add(amount));
        if (change.MayFail)
            Code.OnFailure = account.Subtract(amount);
    }

    /// <param name="mayReset">Whether the account counts nothing but this collection.</param>
    public void Subtract(bool mayReset)
    {
        switch (change.Form)
        {
            case ChangeForm.RemoveWhere:
                SubtractInPredicate((SimpleLambdaExpressionSyntax)change.Value!);
                break;
            case ChangeForm.Clear when mayReset && account is CounterAccount counter:
                Code.OnSuccess = counter.Reset();
                break;
            case ChangeForm.Remove:
                Code.OnSuccess = Subtraction(Removed());
                break;
            case ChangeForm.Take:
                SubtractResult();
                break;
            case ChangeForm.Drain:
                Code.OnSuccess = Subtraction($"{change.Value}");
                break;
            default:
                // The new element is computed first. If that throws, the old one stays.
                if (change.Inserts && !Repetition.IsSafe(fault, change.Value!))
                    _ = Element();
                var subtraction = SubtractionInAdvance();
                Code.Before.Add(subtraction);
                break;
        }
    }

    /// <summary>A second run of the predicate could select other elements, for example if it reads a clock.</summary>
    private void SubtractInPredicate(SimpleLambdaExpressionSyntax predicate)
    {
        var layout = fault.Source.Layout;
        var body = Block(
            $"{predicate.Parameter} =>",
            Block($"if ({predicate.Body})", Subtraction(predicate.Parameter.Identifier.Text), Line("return true;")),
            Line("return false;")
        );
        Code.Replace(
            predicate,
            string.Join(layout.EndOfLine, body.Lines(layout.IndentAt(predicate.SpanStart), layout)).TrimStart()
        );
    }

    /// <summary>For a change that does not tell what it removes.</summary>
    private NewStatement SubtractionInAdvance()
    {
        var (store, old) = (change.Receiver, newName("old"));
        return change.Form switch
        {
            ChangeForm.Clear => Block(
                $"foreach (var {old} in {store})",
                account.Subtract(size.For($"{old}.Key", change.HasKeys ? $"{old}.Value" : old))
            ),
            ChangeForm.RemoveRange => Block(
                $"foreach (var {old} in {store}.GetRange({Key()}, {Named(change.Value!, "count")}))",
                Subtraction(old)
            ),
            ChangeForm.RemoveFirst => Block($"if ({store}.First is {{ }} {old})", Subtraction($"{old}.Value")),
            ChangeForm.RemoveLast => Block($"if ({store}.Last is {{ }} {old})", Subtraction($"{old}.Value")),
            ChangeForm.Assign when change.ValueType.IsReferenceType && !size.AllowsNull => Block(
                $"if ({store} is not null)",
                Subtraction($"{store}")
            ),
            ChangeForm.Assign => Subtraction($"{store}"),
            ChangeForm.Replace when change.HasKeys => Block(
                $"if ({store}.TryGetValue({Key()}, out var {old}))",
                Subtraction(old)
            ),
            _ => SubtractionAt(change.Operands[0]),
        };
    }

    /// <summary>The subtraction comes before the change, so an index such as <c>_items.Count - 1</c> can be repeated.</summary>
    private NewStatement SubtractionAt(ExpressionSyntax position)
    {
        var isRepeatable = Repetition.IsSafe(fault, position) && !MayChangeMeanwhile(position);
        var (key, element) = CollectionAccess.ElementAt(change, isRepeatable ? $"{position}" : Named(position, "key"));
        return key is null ? Subtraction(element!) : account.Subtract(size.For(key, element!));
    }

    private void SubtractResult()
    {
        if (Code.Variable is { } variable)
            Code.OnSuccess = Subtraction(variable);
        else
        {
            var removed = Code.Name(change.Node, () => newName("removed"));
            Code.Before.Add(Subtraction(removed));
        }
    }

    /// <summary>The element that a successful call has removed. A dictionary is asked for it with an <c>out</c> argument.</summary>
    private string Removed()
    {
        var isOut = change.Value?.Parent is ArgumentSyntax { RefKindKeyword.RawKind: not 0 };
        if (change.Value is not null && !isOut)
            return Element();
        var name = (change.Value as DeclarationExpressionSyntax)?.Designation.ToString() ?? change.Value?.ToString();
        if (name is null or "_" && size.Uses(ElementSize.Value) > 0)
        {
            name = newName("removed");
            if (change.Value is { } discard)
                Code.Replace(discard, $"var {name}");
            else
                Code.AppendArgument($"out var {name}");
        }

        // The compiler does not know what a result in a variable says about the argument.
        var isUnproven =
            !Code.IsTestedInPlace
            && change.ValueType is { IsReferenceType: true, NullableAnnotation: NullableAnnotation.NotAnnotated };
        return name + (isUnproven ? "!" : "");
    }

    private string Element()
    {
        var isCopy =
            change.Value == fault.Value
            || (change is { Inserts: true, Value: InvocationExpressionSyntax } && PlainSizes.Has(change.ValueType));
        var element = Named(change.Value!, isCopy ? "copy" : "item");
        return change.IsOfNode ? element + ".Value" : element;
    }

    private string Key() => Named(change.Key!, "key");

    private string Named(ExpressionSyntax code, string stem)
    {
        if (IsStable(code))
            return code.ToString();
        NameOperandsBefore(code);
        return Code.Name(code, () => newName(stem));
    }

    /// <summary>An operand that moves in front of its statement takes the earlier ones with it, so that they keep their order.</summary>
    private void NameOperandsBefore(ExpressionSyntax moved)
    {
        foreach (var earlier in change.Operands.Where(operand => operand.Span.End <= moved.SpanStart))
            _ = Named(earlier, "key");
    }

    /// <summary>Whether an expression can be repeated before and after the change, with the same value and type.</summary>
    private bool IsStable(ExpressionSyntax code) =>
        code
            is IdentifierNameSyntax
                or MemberAccessExpressionSyntax
                or ElementAccessExpressionSyntax
                or LiteralExpressionSyntax
        && Repetition.IsSafe(fault, code)
        && !code.DescendantTokens().Any(token => token.ValueText == change.Store.Name)
        && !MayChangeMeanwhile(code);

    /// <summary><c>_items[_next] = TakeNext();</c> reads its key before the call that changes it.</summary>
    private bool MayChangeMeanwhile(ExpressionSyntax code)
    {
        var runsOtherCode =
            change.Node is AwaitExpressionSyntax
            || change.Operands.Exists(other =>
                other.SpanStart >= code.Span.End
                && (Assignments.MayBeWritten(other) || !Repetition.IsSafe(fault, other))
            );
        return runsOtherCode && Repetition.MayChange(fault, code, change.Node);
    }

    private string SizeOf(string element) =>
        size.For(change.Key is not null && size.Uses(ElementSize.Key) > 0 ? Key() : null, element);

    private NewStatement Subtraction(string element) => account.Subtract(SizeOf(element));
}

/// <summary>When the size of an inserted element is added. If that is before the insertion, a failure takes it back.</summary>
internal enum AddTiming
{
    OnSuccess,
    BeforeAttempt,

    /// <summary>Other code has added it.</summary>
    Earlier,
}
