using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Delegates: what they capture, and what an invocation does.</summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// A delegate of a lambda or local function. Variables that there is a new one of each time round the loop, or each time the method is
    /// called, are captured with what they hold: the delegate of an earlier round still means the earlier round's copy.
    /// </summary>
    private TermValue Closure(IMethodSymbol function)
    {
        if (Context.Graphs.Of(function, Context.CancellationToken) is null || function.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(Context.CancellationToken) is not { } syntax)
            return new TermValue(TermKind.Closure, function);
        var captured = UsedBy(function).Where(symbol => IsFresh(symbol, syntax) || _kept.Contains(symbol, SymbolEqualityComparer.Default))
            .Select(symbol => (Value)new TermValue(TermKind.Captured, symbol, S.Get(Variable.Of(symbol)) ?? Value.Null)).ToImmutableArray();
        if (!captured.Any(value => value.Contains(part => part is ReferenceValue or AmountValue or TermValue { Kind: TermKind.Closure })))
            captured = ImmutableArray<Value>.Empty;
        return new TermValue(TermKind.Closure, function, BodiesFrom(function).Any(part => part.Body.UsesThis) ? captured.Insert(0, ThisValue()) : captured);
    }

    /// <summary>What is settled where the root makes its lambdas.</summary>
    public LambdaSurroundings Surroundings { get; } = new();

    /// <summary>What each lambda captures and nothing writes after it is made: the source tells, whatever the state.</summary>
    private readonly Dictionary<IMethodSymbol, ISymbol[]> _unchanged = new(SymbolEqualityComparer.Default);

    private void NoteSurroundings(IMethodSymbol lambda)
    {
        if (Frame.Caller is null && !S.IsDead && !OnlyBorrows)
            Surroundings.Note(lambda, _unchanged.TryGetValue(lambda, out var known) ? known : _unchanged[lambda] = [.. UsedBy(lambda).Where(IsUnchanged)], S);

        bool IsUnchanged(ISymbol variable) => variable is IParameterSymbol { ContainingSymbol: IMethodSymbol { MethodKind: not MethodKind.Constructor } } or ILocalSymbol { IsRef: false } &&
            SyntaxOf(variable, Context.CancellationToken) is { } declaration &&
            (declaration.FirstAncestorOrSelf<MemberDeclarationSyntax>(static member => member is not GlobalStatementSyntax) ?? declaration.SyntaxTree.GetRoot(Context.CancellationToken)) is var member &&
            Writes.In(member, variable.Name).All(write => IsOver(write, declaration, member));

        // Before the lambda is made, and never again.
        bool IsOver(Write write, SyntaxNode declaration, SyntaxNode member) =>
            write.Kind != WriteKind.ByReference && write.Node.Span.End <= lambda.Locations[0].SourceSpan.Start && FunctionOf(write.Node) == FunctionOf(declaration) && !Loops.IsInLoop(write.Node) &&
            !member.DescendantNodes().OfType<LabeledStatementSyntax>().Any(label => label.SpanStart <= write.Node.SpanStart) && FunctionOf(lambda.DeclaringSyntaxReferences[0].GetSyntax(Context.CancellationToken)) == FunctionOf(declaration);
    }

    /// <summary>There is a new variable whenever the function's place is reached, and nothing writes it later.</summary>
    private bool IsFresh(ISymbol symbol, SyntaxNode function)
    {
        if (symbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(Context.CancellationToken) is not { } declaration)
            return false;
        var (owner, loop) = (FunctionOf(declaration), LoopOf(function));
        return owner == FunctionOf(function) && loop == (declaration is CommonForEachStatementSyntax ? declaration : LoopOf(declaration)) &&
               (loop is not null || Frame.Caller is not null) &&
               !Frame.Body.WritesOf(symbol).Any(write => write.SpanStart > function.SpanStart || FunctionOf(write) != owner);
    }

    /// <summary>The innermost loop that reaches the node again and again, within the function that holds it.</summary>
    private static SyntaxNode? LoopOf(SyntaxNode node)
    {
        for (var (inner, outer) = (node, node.Parent); outer is not null && !IsFunction(outer); (inner, outer) = (outer, outer.Parent))
        {
            // What a `for` declares is one variable for all rounds.
            if (outer is WhileStatementSyntax or DoStatementSyntax || (outer is ForStatementSyntax loop && inner == loop.Statement) ||
                (outer is CommonForEachStatementSyntax each && inner != each.Expression))
            {
                return outer;
            }
        }

        return null;
    }

    private static SyntaxNode FunctionOf(SyntaxNode node) => node.Ancestors().First(IsFunction);

    private static bool IsFunction(SyntaxNode node) =>
        node is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax or BaseMethodDeclarationSyntax or AccessorDeclarationSyntax or MemberDeclarationSyntax;

    /// <summary>Variables of code that has been left, as the delegates that are running keep them: what these make of delegates keeps them too.</summary>
    private ImmutableArray<ISymbol> _kept = ImmutableArray<ISymbol>.Empty;

    /// <summary>The function finds in its variables what they held when the delegate was made.</summary>
    private Value? WithCaptured(TermValue closure, Func<Value?> invoke)
    {
        var (outer, kept, mark) = (new List<(Variable Variable, Variable? Held)>(), _kept, _held);
        foreach (var captured in closure.Arguments.OfType<TermValue>().Where(a => a.Kind == TermKind.Captured))
        {
            var variable = Variable.Of((ISymbol)captured.Data!);
            _kept = _kept.Add((ISymbol)captured.Data!);
            // A variable that still is this round's stays as it is, for what the function finds out of what it holds.
            if (captured[0].Equals(S.Get(variable)))
                continue;
            outer.Add((variable, S.Get(variable) is { } ofThisRound ? Hold(ofThisRound) : null));
            S.Set(variable, captured[0]);
        }

        var result = invoke();
        _kept = kept;
        foreach (var (variable, held) in outer)
        {
            if (held is { } aside && S.Get(aside) is { } value)
                S.Set(variable, value);
            else
                S.Remove(variable);
        }

        Drop(mark);
        return result;
    }

    /// <summary>A function called a delegate that stands in a variable of the code around it.</summary>
    private static bool IsCapturedDelegate(Frame callee)
    {
        var symbol = callee.Call is IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke, Instance: { } called }
            ? called switch
            {
                ILocalReferenceOperation local => local.Local,
                IParameterReferenceOperation parameter => parameter.Parameter,
                _ => (ISymbol?)null,
            }
            : null;
        return symbol is not null && callee.Caller is { Caller: not null, Method: { MethodKind: MethodKind.LambdaMethod or MethodKind.LocalFunction } function } && !SymbolEqualityComparer.Default.Equals(symbol.ContainingSymbol, function);
    }

    /// <summary>A delegate, or several in one of which some may be unknown: the others run all the same.</summary>
    private static bool IsDelegate(Value value) =>
        value is TermValue { Kind: TermKind.Closure } || (value is TermValue { Kind: TermKind.Several } several && several.Arguments.Any(IsDelegate));

    private Value CombineDelegates(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (kind == BinaryOperatorKind.Add && left is not ConstantValue && right is TermValue { Kind: TermKind.Several, Arguments: [var first, var second] })
            return CombineDelegates(kind, CombineDelegates(kind, left, first, at), second, at);
        if (kind == BinaryOperatorKind.Add)
        {
            left = TakenTogether(left);
            var both = new TermValue(TermKind.Several, null, left, right);
            return left is ConstantValue ? right : right is ConstantValue ? left : both.IsTooDeep ? GivenUp(both, at) : both;
        }

        if (kind != BinaryOperatorKind.Subtract)
            return Unknown(at);
        return left.Equals(right) ? Value.Null
            : left is not TermValue { Kind: TermKind.Several } several ? left
            : several[1].Equals(right) ? several[0]
            : CombineDelegates(BinaryOperatorKind.Add, CombineDelegates(kind, several[0], right, at), several[1], at);
    }

    /// <summary>Delegates that are too many within one another to be followed: nothing is said of the copies that they keep.</summary>
    private Value GivenUp(Value delegates, IOperation at)
    {
        foreach (var copy in CopiesOfDelegates(delegates).Where(copy => copy.IsPending).Distinct())
            Move(new ReferenceValue(copy.Id), copy.Missing, at.Syntax.GetLocation());
        return Unknown(at);
    }

    /// <summary>Delegates that a loop adds, <c>undo += () => trace.Report(batch);</c>: those of earlier rounds are one that stands for many, as their copies are.</summary>
    private Value TakenTogether(Value delegates)
    {
        if (delegates is not TermValue { Kind: TermKind.Several, Arguments: [var earlier, var last] } several)
            return delegates;
        var before = TakenTogether(earlier);
        return IsOfMany(last) && IsAmong(before) ? before : before.Equals(earlier) ? several : new TermValue(TermKind.Several, null, before, last);

        bool IsAmong(Value among) => among.Equals(last) || (among is TermValue { Kind: TermKind.Several } others && others.Arguments.Any(IsAmong));
    }

    /// <summary>A delegate in a variable will come to the object: others that the place made are not meant.</summary>
    private bool IsInDelegate(int id) => S.Variables.Any(variable => IsDelegate(variable.Value) && ObjectsIn(variable.Value).Contains(id));

    /// <summary>One of these delegates was made for each of the objects that it mentions.</summary>
    private bool IsOfMany(Value function) => IsClosure(function) && ObjectsIn(function).Exists(id => S.Object(id) is CopyObject { IsMany: true });

    /// <summary>An event of the own type, or of a private one, is a variable with a delegate; what others subscribe to theirs runs when they like.</summary>
    private Value Subscribe(IEventAssignmentOperation subscription)
    {
        var (old, handler) = EvaluateBoth(subscription.EventReference, subscription.HandlerValue);
        if (subscription.Adds)
            NoteRunLater(handler, subscription);
        KeepHandler(subscription, handler);
        if (subscription is { Adds: true, EventReference: IEventReferenceOperation { Event: var raised } } && !IsPrivate(raised))
            GiveAway(handler);
        if (!S.IsDead && subscription.EventReference is IEventReferenceOperation { Event: { } changed } reference && (IsPrivate(changed) || SymbolEqualityComparer.Default.Equals(changed.ContainingType, Frame.Method?.ContainingType)))
            AssignMember(reference.Instance is null ? null : Evaluate(reference.Instance), changed, changed.Type, CombineDelegates(subscription.Adds ? BinaryOperatorKind.Add : BinaryOperatorKind.Subtract, old, handler, subscription), subscription);
        return Value.Null;
    }

    /// <summary>Follows the delegate's code, where it is known which it is.</summary>
    private Value? InvokeClosure(Value closure, Value[] arguments, IOperation? at, ImmutableArray<IArgumentOperation> operations = default)
    {
        var result = RunClosure(closure, arguments, at, operations);
        return result is TermValue { Kind: TermKind.Task } task && closure is TermValue { Arguments: [.., TermValue { Kind: TermKind.Awaited }] } && (at ?? _currentOperation) is { } call ? ResultOf(task, call) : result;
    }

    private Value? RunClosure(Value closure, Value[] arguments, IOperation? at, ImmutableArray<IArgumentOperation> operations)
    {
        if (closure is TermValue { Kind: TermKind.Several } several && IsDelegate(several))
        {
            Value? last = null;
            var together = TakenTogether(several);
            foreach (var next in together is TermValue { Kind: TermKind.Several } others ? others.Arguments : ImmutableArray.Create(together))
                last = IsOfMany(next) ? ForEveryOne(next, one => InvokeClosure(one, arguments, at, operations) ?? Value.Null) : InvokeClosure(next, arguments, at, operations) ?? last;
            return last;
        }

        if (closure is not TermValue { Kind: TermKind.Closure, Data: IMethodSymbol method } term)
            return null;
        var receiver = term.Arguments.Length > 0 && term[0] is not TermValue { Kind: TermKind.Captured or TermKind.Made or TermKind.Results or TermKind.Awaited } ? term[0] : null;
        if (method.IsExtensionMethod && receiver is not null)
            (method, arguments, receiver) = (method.GetConstructedReducedFrom() ?? method, [receiver, .. arguments], null);
        method = OwnOf(receiver, method) ?? method;
        var call = at ?? _currentOperation;
        if (call is null)
            return null;
        if (Contracts.For(method) != MemberContract.None)
        {
            var passed = arguments.Select((value, i) => new Passed(i, value, call)).Take(method.Parameters.Length).ToArray();
            return CallByContract(method, call, receiver, passed, method.ReturnType, operations);
        }

        if (DisposeMarkedOwner(method, receiver, call) is { } disposed)
            return disposed;
        if (!IsFollowed(method, receiver))
        {
            Use(receiver, call);
            foreach (var argument in IsSystem(method.ContainingType) ? [] : arguments)
                Use(argument, call);
            if (CallByName(method, receiver, arguments, call) is { } answer)
                return answer;
            ForgetFilledThrough(term);
            return null;
        }

        arguments = WithOthers(Bound(term, method, arguments), method, call);
        for (var i = 0; i < arguments.Length && i < method.Parameters.Length; i++)
            arguments[i] = AsPair(arguments[i], method.Parameters[i].Type);
        var made = term.Arguments.OfType<TermValue>().FirstOrDefault(a => a.Kind == TermKind.Made)?.Data as Making;
        var isRunByOthers = call is not (IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke } or IFunctionPointerInvocationOperation);
        if (isRunByOthers && IsMethodGroup(term) && Context.Shapes.Of(method.ReturnType).HasCopies)
            made = new Making(call.Syntax, method);
        var keepsLocation = made is null && isRunByOthers;
        return WithResults(term, arguments, () => WithCaptured(term, Invoke));

        Value? Invoke() => Inline(method, call, receiver, arguments.ToImmutableArray(), operations, keepsLocation, made);
    }

    /// <summary>What whoever runs a delegate passes besides the element, its index or a token, is another value each time.</summary>
    private Value[] WithOthers(Value[] arguments, IMethodSymbol function, IOperation at) =>
        arguments.Concat(function.Parameters.Skip(arguments.Length).Select(parameter => (arguments is [var element] && IsNumeric(parameter.Type) ? RoundOf(element) : null) ?? Unknown(at, parameter.Name))).ToArray();

    private static readonly string[] s_pair = { "Key", "Value" };

    /// <summary>An element of a dictionary comes with its key, one of a priority queue with its priority.</summary>
    private Value AsPair(Value value, ITypeSymbol type) =>
        type is INamedTypeSymbol { IsTupleType: true, TupleElements: [var first, var second] } &&
        (S.Object<CopyObject>(value) is { } copy ? SymbolEqualityComparer.Default.Equals(copy.Site.Type, first.Type)
            : first.Name == "Element" && second.Name == "Priority" && value is TermValue { Kind: TermKind.Tuple, Data: string[] parts } && !parts.Contains("Item1"))
            ? new TermValue(TermKind.Tuple, new[] { "Item1", "Item2" }, value, new TermValue(TermKind.Member, "priority", value))
            : type is INamedTypeSymbol { MetadataName: "KeyValuePair`2" } && IsCopyKey(value) && IsByCopies(type)
            ? new TermValue(TermKind.Tuple, s_pair, value, new UnknownValue(Ids.Of(null, value, "under copy")))
            : type is INamedTypeSymbol { MetadataName: "KeyValuePair`2" or "DictionaryEntry" } && IsElement(value)
            ? new TermValue(TermKind.Tuple, s_pair, new TermValue(TermKind.KeyOf, null, value), value)
            : value;

    /// <summary>Something that a dictionary holds, and not the pair of it and its key.</summary>
    private static bool IsElement(Value value) => value switch
    {
        ReferenceValue or AmountValue => true,
        TermValue { Kind: TermKind.Tuple, Data: string[] names } => !names.SequenceEqual(s_pair),
        TermValue term => term.Kind is TermKind.Task or TermKind.Closure or TermKind.Iterator or TermKind.Slice,
        _ => false,
    };
}
