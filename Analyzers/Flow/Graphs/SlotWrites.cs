using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// How loops write the slots of arrays, told by the syntax: an index that a loop carries on is any number to the analysis.
/// </summary>
internal static class SlotWrites
{
    /// <summary>
    /// Whether a loop fills the new array by its counter, <c>slots[i] = …</c> in <c>for (var i = …)</c> or <c>slots[n++] = …</c>: round by round, so that its slots are not told apart.
    /// An array of two slots has few enough rounds to tell them apart, where it does not grow.
    /// </summary>
    public static bool AreFilledByCounter(SyntaxNode creation, bool isOfMany)
    {
        if (creation.Parent is AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: var rows } } } made && made.FirstAncestorOrSelf<BlockSyntax>() is { } around)
            return Locals.NamesIn(around, rows).Any(row => row.Parent is ElementAccessExpressionSyntax { Parent: ElementAccessExpressionSyntax slot } && IsWrittenByCounter(slot, around));
        if (Locals.Given(creation) is not { Identifier.ValueText: var name } declarator || declarator.FirstAncestorOrSelf<BlockSyntax>() is not { } block)
            return false;
        var uses = Locals.NamesIn(block, name).ToArray();
        if (!isOfMany && !uses.Any(slots => slots.Parent != creation.Parent && IsReplaced(slots)))
            return false;
        return uses.Any(slots => IsWrittenByCounter(slots, block) || IsFilledByReference(slots) || (slots.Parent is ArgumentSyntax argument && IsFilledBy(argument, block)));
    }

    /// <summary>Each round of a loop stores under another number, <c>sizes[i] = …</c> or <c>sizes.Add(i, …)</c>: the code names none of the places.</summary>
    public static bool IsUnderCounter(SyntaxNode store) =>
        (store switch
        {
            AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: var index }] } } => index,
            InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: var key }, _] } => key,
            _ => null,
        }) is { } place && IsCounted(place, store.Ancestors().Where(Loops.IsLoop).ToArray());

    /// <summary>Each slot of the new array is a variable of its own, <c>done[1]</c>, <c>done[^1]</c>: nothing writes one by another way.</summary>
    public static bool AreNamedByConstants(SyntaxNode creation) =>
        Locals.Given(creation) is { Identifier.ValueText: var name } declarator && declarator.FirstAncestorOrSelf<BlockSyntax>() is { } block && Locals.NamesIn(block, name).All(use => use.Parent switch
        {
            ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: var index }] } => index is LiteralExpressionSyntax or PrefixUnaryExpressionSyntax { Operand: LiteralExpressionSyntax },
            MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Any" or "All" or "Length" } => true,
            _ => false,
        });

    /// <summary>The new array only counts, <c>counts[kind]++</c>: which slot has which number is not worth a state.</summary>
    public static bool OnlyCount(SyntaxNode creation)
    {
        if (Locals.Given(creation) is not { Identifier.ValueText: var name } declarator || declarator.FirstAncestorOrSelf<BlockSyntax>() is not { } block)
            return false;
        var steps = Locals.NamesIn(block, name).Select(slots => slots.Parent).OfType<ElementAccessExpressionSyntax>().Select(slot => slot.Parent)
            .Where(use => use is PostfixUnaryExpressionSyntax or PrefixUnaryExpressionSyntax or AssignmentExpressionSyntax).ToArray();
        return steps.Length > 0 && steps.All(step => Loops.IsInLoop(step!) && step!.Increment?.By == 1);
    }

    /// <summary>The code takes the array's elements by the local.</summary>
    public static bool Indexes(ILocalSymbol counter, ILocalSymbol array) =>
        array.DeclaringSyntaxReferences is [var declaration] && declaration.GetSyntax().FirstAncestorOrSelf<BlockSyntax>() is { } block &&
        Locals.NamesIn(block, array.Name).Any(slots => slots.Parent is ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: var index }] } &&
            index.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == counter.Name));

    /// <summary>Another, larger array may take its place.</summary>
    private static bool IsReplaced(IdentifierNameSyntax slots) =>
        slots.Parent is ArgumentSyntax { RefKindKeyword.RawKind: (int)SyntaxKind.RefKeyword } || (slots.Parent is AssignmentExpressionSyntax assignment && assignment.Left == slots);

    private static bool IsWrittenByCounter(IdentifierNameSyntax slots, SyntaxNode within) =>
        slots.Parent is ElementAccessExpressionSyntax slot && IsWrittenByCounter(slot, within);

    private static bool IsWrittenByCounter(ElementAccessExpressionSyntax slot, SyntaxNode within) =>
        slot is { ArgumentList.Arguments: [{ Expression: var index }], Parent: { } write } &&
        (write is ArgumentSyntax { RefKindKeyword.RawKind: (int)SyntaxKind.OutKeyword } || (write as AssignmentExpressionSyntax)?.Left == slot) && IsCounted(index, write.Ancestors().TakeWhile(n => n != within.Parent).Where(IsRepeated).ToArray());

    /// <summary><c>foreach (ref var slot in slots.AsSpan()) slot = …</c></summary>
    private static bool IsFilledByReference(IdentifierNameSyntax slots) =>
        slots.Ancestors().OfType<ForEachStatementSyntax>().FirstOrDefault(loop => loop.Expression.Span.Contains(slots.Span)) is { Type: RefTypeSyntax } filling &&
        Locals.NamesIn(filling.Statement, filling.Identifier.ValueText).Any(slot => slot.Parent is AssignmentExpressionSyntax write && write.Left == slot);

    /// <summary>A method of the same type, called in a loop, stores into the array under a counter.</summary>
    private static bool IsFilledBy(ArgumentSyntax argument, SyntaxNode block)
    {
        if (argument.Parent is not ArgumentListSyntax { Parent: InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: var called } } call } list ||
            !call.Ancestors().TakeWhile(n => n != block).Any(IsRepeated) || call.FirstAncestorOrSelf<TypeDeclarationSyntax>() is not { } type)
        {
            return false;
        }

        return type.Members.OfType<MethodDeclarationSyntax>().Any(method => method.Identifier.ValueText == called && method.ParameterList.Parameters.Count > list.Arguments.IndexOf(argument) &&
            Locals.NamesIn(method, method.ParameterList.Parameters[list.Arguments.IndexOf(argument)].Identifier.ValueText).Any(slots => IsWrittenByCounter(slots, method)));
    }

    private static bool IsCounted(ExpressionSyntax index, SyntaxNode[] loops) => index switch
    {
        PostfixUnaryExpressionSyntax => loops.Length > 0,
        IdentifierNameSyntax { Identifier.ValueText: var counter } => loops.Any(loop =>
            loop is ForStatementSyntax { Declaration.Variables: var counted } && counted.Any(v => v.Identifier.ValueText == counter) ||
            loop is ForEachStatementSyntax { Expression: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Range" } } } range && range.Identifier.ValueText == counter ||
            Writes.In(loop, counter).Any(write => write.Node.Increment is { IsUp: true })),
        _ => false,
    };

    /// <summary>
    /// Whether the assignment may come again to a slot that an earlier round of its loop has filled: round and round, under an index that a remainder or a mask keeps within the
    /// array, or that is set back to zero, without a look at what stands there.
    /// </summary>
    public static bool MayComeRound(SyntaxNode assignment)
    {
        if (assignment is not AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax { Expression: IdentifierNameSyntax slots, ArgumentList.Arguments: [{ Expression: var index }] } })
            return false;
        var loop = assignment.Ancestors().FirstOrDefault(Loops.IsLoop);
        if (loop is null)
            return false;

        // Who looks at the slots in the loop may empty them in time.
        if (Locals.NamesIn(loop, slots.Identifier.ValueText).Any(n => n != slots && n.Parent is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Length" }))
            return false;
        return CounterSteps.IsWrapped(index) || IsWrappedBefore(index, loop) || (CounterOf(index) is { } counter &&
            Locals.NamesIn(loop, counter.Identifier.ValueText).Any(n => n.Parent is AssignmentExpressionSyntax step && step.Left == n && (CounterSteps.Wraps(step) || IsZero(step.Right))));
    }

    /// <summary><c>var slot = n % last.Length; last[slot] = …</c></summary>
    private static bool IsWrappedBefore(ExpressionSyntax index, SyntaxNode loop) => loop.Contains(index.Meant) && CounterSteps.IsWrapped(index.Meant);

    /// <summary>The loop around the call also puts something into the collection that the call asks.</summary>
    public static bool GrowsAround(SyntaxNode call) =>
        call is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: var asked } } } &&
        call.Ancestors().FirstOrDefault(Loops.IsLoop) is { } loop &&
        Locals.NamesIn(loop, asked).Any(n => n.Parent is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add" or "TryAdd" } or ElementAccessExpressionSyntax { Parent: AssignmentExpressionSyntax });

    private static IdentifierNameSyntax? CounterOf(ExpressionSyntax index) =>
        (index is PostfixUnaryExpressionSyntax step ? step.Operand : index) as IdentifierNameSyntax;

    /// <summary><c>head = 0</c>, or <c>head = head + 1 == size ? 0 : head + 1</c>.</summary>
    private static bool IsZero(ExpressionSyntax value) => value switch
    {
        ConditionalExpressionSyntax either => IsZero(either.WhenTrue) || IsZero(either.WhenFalse),
        LiteralExpressionSyntax literal => literal.Token.Value is 0 or 0L,
        _ => false,
    };

    /// <summary>What may run again and again: loops, and what they may call.</summary>
    private static bool IsRepeated(SyntaxNode node) => Loops.IsLoop(node) || node is LocalFunctionStatementSyntax or LambdaExpressionSyntax or MethodDeclarationSyntax;
}
