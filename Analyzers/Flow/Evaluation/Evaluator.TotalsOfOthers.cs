using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Totals in a member of an object that was there before the call, <c>_stats.Bytes += batch.TotalBytes; trace.Add(_stats.Bytes);</c>: they go on as those in a member of one's own do.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, bool> _raisedOnly = new(SymbolEqualityComparer.Default);

    private bool IsRunningTotal(MemberAccessExpressionSyntax total, SyntaxNode number) =>
        SymbolOf(total) is { IsStatic: false, ContainingType.IsReferenceType: true } and (IFieldSymbol or IPropertySymbol) and var member && Contracts.For(member) == MemberContract.None &&
        (IsLasting(HolderOf(total.Expression), Frame) || IsOfCaller(total, number)) && IsRaisedOnly(member);

    /// <summary>The collection that an object was found in, <c>var peer = peers[id];</c>, <c>foreach (var peer in peers)</c>: it lasts as long. Any other object itself.</summary>
    private ExpressionSyntax HolderOf(ExpressionSyntax owner) => (owner.Meant, SymbolOf(owner) is ILocalSymbol local ? SyntaxOf(local, Context.CancellationToken) : null) switch
    {
        (ElementAccessExpressionSyntax element, _) => element.Expression,
        (_, ForEachStatementSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Values" } values }) => values.Expression,
        (_, ForEachStatementSyntax loop) => loop.Expression,
        _ => owner,
    };

    /// <summary>The object is the same one in each call.</summary>
    private bool IsLasting(ExpressionSyntax owner, Frame frame) => SymbolOf(owner) switch
    {
        IFieldSymbol field => (field.IsReadOnly || field.DeclaredAccessibility == Accessibility.Private) && IsNeverReplaced(field) && IsHolderLasting(field, owner, frame),
        IPropertySymbol { SetMethod: null or { DeclaredAccessibility: Accessibility.Private } } property => property.BackingField is not null && IsNeverReplaced(property) && IsHolderLasting(property, owner, frame),
        ILocalSymbol local => SyntaxOf(local, Context.CancellationToken) is VariableDeclaratorSyntax { Initializer.Value: { } value } &&
            !Writes.In(value.FirstAncestorOrSelf<MemberDeclarationSyntax>()!, local.Name).Any() && IsLasting(value, frame),
        IParameterSymbol parameter when SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, frame.Method) =>
            frame.Caller is { } caller ? ArgumentOf(frame, parameter) is { } passed && IsLasting(passed, caller) : IsPrivate(frame.Method!) && ArgumentsFor(parameter) is { Length: > 0 } all && all.All(argument => IsLasting(argument, frame)),
        IParameterSymbol { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } constructor } parameter =>
            IsOwnInstance(frame) && !Writes.Of(constructor.ContainingType, parameter.Name, Context.CancellationToken).Any(),
        _ => false,
    };

    private static ExpressionSyntax? ArgumentOf(Frame frame, IParameterSymbol parameter) =>
        (frame.Call as IInvocationOperation)?.Arguments.FirstOrDefault(argument => SymbolEqualityComparer.Default.Equals(argument.Parameter?.OriginalDefinition, parameter))?.Value.Syntax as ExpressionSyntax;

    /// <summary>What the calls in the type, but for those of the method itself, pass a private method by position.</summary>
    private ExpressionSyntax[] ArgumentsFor(IParameterSymbol parameter) =>
        parameter.ContainingType.DeclaringSyntaxReferences.SelectMany(part => part.GetSyntax(Context.CancellationToken).DescendantNodes().OfType<InvocationExpressionSyntax>())
            .Where(call => MemberNames.WrittenIn(call.Expression) == parameter.ContainingSymbol.Name && call.ArgumentList.Arguments.Count > parameter.Ordinal && !parameter.ContainingSymbol.DeclaringSyntaxReferences.Any(own => own.SyntaxTree == call.SyntaxTree && own.Span.Contains(call.Span)))
            .Select(call => call.ArgumentList.Arguments[parameter.Ordinal].Expression).ToArray();

    private bool IsHolderLasting(ISymbol member, ExpressionSyntax name, Frame frame) =>
        member.IsStatic || (name is MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax and var holder } ? IsLasting(holder, frame) : IsOwnInstance(frame));

    private bool IsOwnInstance(Frame frame) => S.Get(new Variable(frame, "this")) is null or TermValue { Kind: TermKind.This };

    /// <summary>Only constructors and the declaration set it.</summary>
    private bool IsNeverReplaced(ISymbol member) => WritesOf(member).All(write => write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>() is ConstructorDeclarationSyntax);

    /// <summary>
    /// The callers pass the object, and one copy is added to what it had: <c>void Load(Stats stats) { … stats.Bytes += batch.TotalBytes; trace.Add(stats.Bytes); }</c> Where several are, it may be a new one that is filled here.
    /// </summary>
    private bool IsOfCaller(MemberAccessExpressionSyntax total, SyntaxNode number)
    {
        if (Frame is not { Caller: null, Method: { DeclaredAccessibility: not Accessibility.Private, MethodKind: MethodKind.Ordinary } method } ||
            SymbolOf(HolderOf(total.Expression)) is not IParameterSymbol parameter || !SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, method) || SyntaxOf(method, Context.CancellationToken) is not { } body)
        {
            return false;
        }

        return body.DescendantNodes().OfType<AssignmentExpressionSyntax>().Where(write => write.Left.IsSameAs(total)).ToArray() is [var addition] &&
            addition.Ancestors().Where(around => around is CommonForEachStatementSyntax || Loops.ConditionOf(around) is not null).All(loop => loop.Contains(number));
    }

    /// <summary>
    /// A method of the object has added the size, <c>_stats.Seen(batch.TotalBytes); trace.Add(_stats.Bytes);</c>: the total was meant for the bytes of the copy, where these are never reported.
    /// </summary>
    private void NoteTotalOfCall(SyntaxNode number)
    {
        if ((number as ExpressionSyntax)?.Meant is not MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax and var owner } total || !IsAddedByCall() || !IsRunningTotal(total, number))
            return;
        foreach (var copy in S.Copies.Where(c => c.IsPending && !c.IsBorrowed && c.Whole == 0))
            Verdict.Note(Verdict.Of(copy.Site).OthersAmounts, number.GetLocation(), S.Path, MemoryPortion.All, "it still counts the copies of earlier calls");

        bool IsAddedByCall() => number.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<InvocationExpressionSyntax>().Any(call =>
            call is { Expression: MemberAccessExpressionSyntax { Expression: var receiver }, ArgumentList.Arguments.Count: > 0 } && receiver.IsSameAs(owner) &&
            SymbolOf(call) is IMethodSymbol method && SyntaxOf(method, Context.CancellationToken) is { } body && Writes.In(body, total.Name.Identifier.ValueText).Any()) == true;
    }

    /// <summary>Wherever the compilation writes the member of an object, it adds to what was there. What a new object begins with is another thing.</summary>
    private bool IsRaisedOnly(ISymbol member)
    {
        if (!_raisedOnly.TryGetValue(member, out var isRaisedOnly))
        {
            var writes = Context.Compilation.SyntaxTrees.SelectMany(tree => NamesIn(tree, member.Name)).Select(TargetOf).Where(IsWritten).ToLookup(IsRaised);
            _raisedOnly.Add(member, isRaisedOnly = writes[true].Any(IsMember) && !writes[false].Any(IsMember));
        }

        return isRaisedOnly;

        bool IsMember(ExpressionSyntax target) => SymbolEqualityComparer.Default.Equals(SymbolOf(target)?.OriginalDefinition, member.OriginalDefinition);
    }

    private IEnumerable<IdentifierNameSyntax> NamesIn(SyntaxTree tree, string name)
    {
        var mentions = new List<Mention>();
        MentionScanner.Scan(tree.GetText(Context.CancellationToken), new NameTable(new[] { new KeyValuePair<string, MentionRole>(name, MentionRole.Bytes) }), mentions);
        return mentions.Count == 0
            ? Enumerable.Empty<IdentifierNameSyntax>()
            : mentions.Select(mention => tree.GetRoot(Context.CancellationToken).FindToken(mention.Position).Parent).OfType<IdentifierNameSyntax>().Where(found => found.Identifier.ValueText == name);
    }

    private static ExpressionSyntax TargetOf(IdentifierNameSyntax name) => name.Parent is MemberAccessExpressionSyntax access && access.Name == name ? access : name;

    private static bool IsWritten(ExpressionSyntax target) => target.Parent switch
    {
        AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax } => false,
        ArgumentSyntax { Parent: TupleExpressionSyntax { Parent: AssignmentExpressionSyntax exchange } tuple } => exchange.Left == tuple,
        _ => Writes.IsTarget(target),
    };

    /// <summary>What the member is set to is a sum that has it in it.</summary>
    private static bool IsRaised(ExpressionSyntax target) => target.Parent switch
    {
        { Increment: { IsUp: true, Amount: not null } } => true,
        ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } => IsAtomicAddition(call),
        _ => false,
    };

    private ISymbol? SymbolOf(ExpressionSyntax name) => Context.Graphs.ModelOf(name.SyntaxTree).GetSymbolInfo(name, Context.CancellationToken).Symbol;
}
