using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Totals in a member that go on from call to call, <c>_total += batch.TotalBytes; trace.Add(_total);</c>: each call reports the copies of the earlier ones again. So it does where other code
/// takes off what was evicted.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, bool> _growing = new(SymbolEqualityComparer.Default);

    /// <summary>The number that is reported is such a total, or has one in it, and the member may be called again.</summary>
    private bool IsRunningTotal(SyntaxNode number) =>
        Frame.Root.Method is { MethodKind: not (MethodKind.Constructor or MethodKind.StaticConstructor), Name: not ("Main" or "Dispose" or "DisposeAsync") } &&
        TotalsWrittenIn(number).Any(total => total switch
        {
            ElementAccessExpressionSyntax slot => IsRunningTotal(slot),
            MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax } other => IsRunningTotal(other, number),
            _ => IsRunningTotal(total, number),
        });

    private bool IsRunningTotal(ExpressionSyntax total, SyntaxNode number) => Context.Graphs.ModelOf(number.SyntaxTree).GetSymbolInfo(total, Context.CancellationToken).Symbol switch
    {
        (IFieldSymbol { DeclaredAccessibility: Accessibility.Private } or IPropertySymbol { SetMethod.DeclaredAccessibility: Accessibility.Private }) and var member =>
            (member.IsStatic || ThisValue().Equals(Value.This)) && IsGrowing(member) && !IsTakenBack(member, number),
        _ => false,
    };

    private static IEnumerable<ExpressionSyntax> TotalsWrittenIn(SyntaxNode number) => (number as ExpressionSyntax)?.Meant switch
    {
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum => TotalsWrittenIn(sum.Left).Concat(TotalsWrittenIn(sum.Right)),
        { Increment: { IsUp: true } addition } => TotalsWrittenIn(addition.Target),
        InvocationExpressionSyntax call when IsAtomicAddition(call) => TotalsWrittenIn(call.ArgumentList.Arguments[0].Expression),
        InvocationExpressionSyntax { Expression: IdentifierNameSyntax helper } when ResultOf(helper)?.Meant is not (null or InvocationExpressionSyntax { Expression: IdentifierNameSyntax } or BinaryExpressionSyntax) and var result => TotalsWrittenIn(result),
        ExpressionSyntax name when name is MemberAccessExpressionSyntax or ElementAccessExpressionSyntax || MemberNames.WrittenIn(name) is not null => [name],
        _ => [],
    };

    /// <summary>What a method of the same declaration returns as it ends.</summary>
    private static ExpressionSyntax? ResultOf(IdentifierNameSyntax helper) =>
        helper.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Members.OfType<MethodDeclarationSyntax>().Where(method => method.Identifier.ValueText == helper.Identifier.ValueText).ToArray() is [var only]
            ? only.Result ?? (only.Body?.Statements.LastOrDefault() as ReturnStatementSyntax)?.Expression
            : null;

    /// <summary>Something is added to the member, and it is never set anew.</summary>
    private bool IsGrowing(ISymbol member)
    {
        if (!_growing.TryGetValue(member, out var isGrowing))
        {
            var writes = WritesOf(member);
            _growing.Add(member, isGrowing = writes.Any(write => IsAddition(write, member.Name)) && writes.All(write => IsAddition(write, member.Name) || TakenOff(write) is not null));
        }

        return isGrowing;
    }

    private Write[] WritesOf(ISymbol member) => Writes.Of(member.ContainingType, member.Name, Context.CancellationToken).Where(write => write.Kind != WriteKind.Declared).ToArray();

    /// <summary>
    /// What was reported may be taken off again, <c>_total -= size</c>, before the next call. The size of something else, <c>_total -= evicted.TotalBytes</c>, is not that, nor is what members take off that are
    /// not called here.
    /// </summary>
    private bool IsTakenBack(ISymbol member, SyntaxNode number)
    {
        var reporting = number.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        var writes = WritesOf(member);
        var added = writes.Select(write => write.Node.Increment?.Amount?.Text).ToArray();
        return writes.Any(write => TakenOff(write) is { } less && (MemberNames.WrittenIn(less) == member.Name || (IsReached(write.Node) && (less is not MemberAccessExpressionSyntax || added.Count(text => text == less.Text) > 1))));

        bool IsReached(SyntaxNode write) =>
            write.FirstAncestorOrSelf<MemberDeclarationSyntax>() is var taking && (taking == reporting || (taking is MethodDeclarationSyntax method && reporting?.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == method.Identifier.ValueText) == true));
    }

    /// <summary>What the code takes off the total; null where it does something else.</summary>
    private static ExpressionSyntax? TakenOff(Write write) => write switch
    {
        { Node.Increment: { IsUp: false, Amount: var less } } => less,
        { Kind: WriteKind.ByReference, Node.Parent.Parent: InvocationExpressionSyntax { ArgumentList.Arguments: [_, { Expression: PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.UnaryMinusExpression, Operand: var less } }] } call } when IsAtomic(call) => less,
        _ => null,
    };

    private static bool IsAddition(Write write, string total) => write switch
    {
        { Node.Increment: { } step } => step is { IsUp: true, Amount: not (null or PrefixUnaryExpressionSyntax) },
        { Node: AssignmentExpressionSyntax, Value: { } sum } => IsSum(sum.Meant, total),
        { Kind: WriteKind.ByReference, Node.Parent.Parent: InvocationExpressionSyntax call } => IsAtomicAddition(call),
        _ => false,
    };

    private static bool IsSum(ExpressionSyntax? value, string total) =>
        value is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum && (MemberNames.WrittenIn(sum.Left) == total || MemberNames.WrittenIn(sum.Right) == total);

    private static bool IsAtomicAddition(InvocationExpressionSyntax call) => IsAtomic(call) && call.ArgumentList.Arguments[1].Expression is not PrefixUnaryExpressionSyntax;

    private static bool IsAtomic(InvocationExpressionSyntax call) =>
        call is { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add", Expression: var type }, ArgumentList.Arguments.Count: 2 } &&
        type.ToString().EndsWith("Interlocked", System.StringComparison.Ordinal);
}
