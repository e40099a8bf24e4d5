using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// State that the code has only asked for, and that code from elsewhere may have changed when a call returns: <c>if (_stopped) return; Shown?.Invoke(name); if (_stopped) return;</c>,
/// <c>if (door.IsOpen) …; guard.Check(door); if (door.IsOpen) …</c>.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>How methods are called that only look at what they are passed.</summary>
    private static readonly string[] s_asking = ["Is", "Has", "Can", "Get", "Count", "Contains", "Find", "Matches"];

    /// <summary>What other members change in the fields of the object here, as far as somebody asked at some place.</summary>
    private readonly Dictionary<(string Member, SyntaxNode At), bool> _areChangedByOthers = new();

    /// <summary>A delegate may call any member of the object here, and so may who is passed the object; both may change what else they are passed.</summary>
    private void ForgetAsked(IMethodSymbol method, Passed[] arguments, IOperation at)
    {
        var isDelegate = method.MethodKind == MethodKind.DelegateInvoke;
        if (S.IsDead || Frame.Root.IsOwnerRun || !(isDelegate || method.IsAbstract || (method.DeclaringSyntaxReferences.IsEmpty && !IsSystem(method.ContainingType))) || OnlyTells(method) || OnlyAsks(method) || (isDelegate && IsForLogs(at.Syntax)))
            return;
        var changeable = new HashSet<Value>(arguments.Where(argument => argument.Operation is IArgumentOperation { Parameter: { } parameter } && parameter.Type.IsReferenceType && MayChange(parameter) && MaySetMembers(parameter)).Select(argument => argument.Value));
        var isCalledBack = isDelegate || changeable.Contains(Value.This);
        ForgetFound(found => (isCalledBack && IsOwnState(found, at.Syntax)) || (changeable.Contains(found[0]) && !Value.This.Equals(found[0]) && IsStateOf(found, at.Syntax)));
    }

    /// <summary>Who sleeps, <c>if (_ticks == 0) Thread.Sleep(50);</c>, lets a timer or another thread go on.</summary>
    private void ForgetAskedOverSleep(SyntaxNode at)
    {
        if (!Frame.Root.IsOwnerRun && !at.Ancestors().OfType<LockStatementSyntax>().Any())
            ForgetFound(found => found is { Data: ISymbol member, Arguments: [var owner] } && Value.This.Equals(owner) && IsSetMeanwhile(member) && IsOwnState(found, at));
    }

    /// <summary>What was found out about some members holds for what they were before.</summary>
    private void ForgetFound(Func<TermValue, bool> isOld)
    {
        var old = FoundMembers(isOld);
        foreach (var found in old)
            Renew(Ids.Of(null, found, "before"));
        if (old.Count > 0)
            S.Rewrite(value => value is TermValue found && old.Contains(found) ? new UnknownValue(Ids.Of(null, value, "before")) : null);
    }

    /// <summary>The members that conditions were on, or that variables hold something of.</summary>
    private HashSet<TermValue> FoundMembers(Func<TermValue, bool> isMeant)
    {
        var found = new HashSet<TermValue>();
        foreach (var known in S.Facts.Keys.Concat(S.Variables.Values))
        {
            known.Visit(part =>
            {
                if (part is TermValue { Kind: TermKind.Member, Arguments.Length: > 0 } member && isMeant(member))
                    found.Add(member);
            });
        }

        return found;
    }

    /// <summary>A delegate that answers, <c>Func&lt;int, bool&gt;</c>, is called for what it says.</summary>
    private static bool OnlyAsks(IMethodSymbol method) =>
        !method.ReturnsVoid && TypeShapes.TaskResult(method.ReturnType) is null && method.ReturnType.Name is not ("Task" or "ValueTask") &&
        (method.MethodKind == MethodKind.DelegateInvoke || s_asking.Any(word => BeginsWith(method.Name, word)));

    /// <summary><c>_log?.Invoke("done")</c></summary>
    private static bool IsForLogs(SyntaxNode call)
    {
        var called = call is InvocationExpressionSyntax { Expression: var invoked }
            ? invoked switch
            {
                MemberBindingExpressionSyntax => call.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()?.Expression,
                MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Invoke" } access => access.Expression,
                _ => invoked,
            }
            : null;
        return called is not null && CalledMembers.NameOf(called)?.TrimStart('_') is "log" or "Log" or "logger" or "write" or "writeLine" or "print" or "trace";
    }

    /// <summary>A field or property of the object here, or what it says of a collection or object in one, that other members change.</summary>
    private bool IsOwnState(TermValue found, SyntaxNode at) => found switch
    {
        { Data: ISymbol member, Arguments: [var owner] } when Value.This.Equals(owner) => IsWrittenByOthers(member, S.FactOf(found).Truth, at),
        { Data: var asked, Arguments: [TermValue { Kind: TermKind.Member, Data: ISymbol holder, Arguments: [var owner] }, ..] } when Value.This.Equals(owner) =>
            asked is Question or IPropertySymbol { Name: "Count" or "IsEmpty" } or IFieldSymbol { IsReadOnly: false } or IPropertySymbol { SetMethod.IsInitOnly: false } &&
            (IsChangedByOthers(holder, at) || (asked is ISymbol inner && IsSettable(inner) && IsGivenOut(holder) && IsWrittenByOthers(inner, S.FactOf(found).Truth, at))),
        _ => false,
    };

    /// <summary>What an object that is handed on says of itself, and may say otherwise afterwards.</summary>
    private bool IsStateOf(TermValue found, SyntaxNode at) => found switch
    {
        { Data: IPropertySymbol { Name: "Count" or "IsEmpty", ContainingType: { } type } } when IsSystem(type) => true,
        { Data: ISymbol member, Arguments.Length: 1 } => !IsSystem(member.ContainingType) && IsWrittenByOthers(member, S.FactOf(found).Truth, at),
        _ => false,
    };

    /// <summary>Code outside the type can write the member, or another member does. What is only ever set to what it is stays so.</summary>
    private bool IsWrittenByOthers(ISymbol member, bool? truth, SyntaxNode at)
    {
        if (member is IPropertySymbol { SetMethod: null, IsIndexer: false, BackingField: null } computed)
            return IsComputedFromState(computed, at);
        if (!IsSettable(member) || member.ContainingType is not { } type || Context.Shapes.Of(member.HeldType()).HasCopies || (IsNumeric(member.HeldType()) && member.Field is not null && CountedIn(member) is not null))
            return false;
        if ((member is IPropertySymbol { SetMethod: { } setter } ? setter : member).DeclaredAccessibility is Accessibility.Public or Accessibility.Internal or Accessibility.ProtectedOrInternal)
            return true;
        return Writes.Of(type, member.Name, Context.CancellationToken).Any(write => write.Kind != WriteKind.Declared && IsByOthers(write.Node, at) && !(truth is { } known && write.Value?.Kind() == (known ? SyntaxKind.TrueLiteralExpression : SyntaxKind.FalseLiteralExpression)));
    }

    /// <summary><c>public bool IsOpen => _state == State.Open;</c></summary>
    private bool IsComputedFromState(IPropertySymbol computed, SyntaxNode at) =>
        computed.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(Context.CancellationToken) is PropertyDeclarationSyntax source &&
        source.DescendantNodes().OfType<IdentifierNameSyntax>().SelectMany(name => computed.ContainingType.GetMembers(name.Identifier.ValueText)).Any(asked => IsSettable(asked) && IsWrittenByOthers(asked, truth: null, at));

    /// <summary>Another member adds to the collection, takes from it, or writes a member of the object.</summary>
    private bool IsChangedByOthers(ISymbol holder, SyntaxNode at)
    {
        if (!_areChangedByOthers.TryGetValue((holder.Name, at), out var areChanged))
        {
            areChanged = NamedInType(holder).Any(name => IsChangedAt(name) && IsByOthers(name, at));
            _areChangedByOthers.Add((holder.Name, at), areChanged);
        }

        return areChanged;
    }

    /// <summary><c>readonly Door _door = new(); public Door Door => _door;</c></summary>
    private bool IsGivenOut(ISymbol holder) =>
        Writes.Of(holder.ContainingType, holder.Name, Context.CancellationToken).Any(write => write.Value is BaseObjectCreationExpressionSyntax) &&
        (holder.DeclaredAccessibility == Accessibility.Public || holder.ContainingType.GetMembers().OfType<IPropertySymbol>().Any(property => property.DeclaredAccessibility == Accessibility.Public &&
            property.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(Context.CancellationToken) is PropertyDeclarationSyntax { Result: var returned } && MemberNames.WrittenIn(returned) == holder.Name));

    /// <summary>The place is in no constructor, nor in the member that is looked at, unless in a lambda there, nor in a private method that only this one calls.</summary>
    private bool IsByOthers(SyntaxNode place, SyntaxNode at)
    {
        var around = place.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        if (around is ConstructorDeclarationSyntax)
            return false;
        if (IsHere(around))
            return place.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>() is { } function && !function.Span.Contains(at.Span);
        return !(around is MethodDeclarationSyntax { ExplicitInterfaceSpecifier: null } method && method.Modifiers.All(modifier => modifier.Kind() is not (SyntaxKind.PublicKeyword or SyntaxKind.InternalKeyword or SyntaxKind.ProtectedKeyword)) &&
                 method.Parent!.DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == method.Identifier.ValueText).All(name => IsHere(name.FirstAncestorOrSelf<MemberDeclarationSyntax>())));

        bool IsHere(SyntaxNode? member) => member == at.FirstAncestorOrSelf<MemberDeclarationSyntax>() || member == Frame.Root.Graph.OriginalOperation.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>();
    }
}
