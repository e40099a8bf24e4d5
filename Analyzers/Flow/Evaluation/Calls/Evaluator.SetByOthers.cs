using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Flags, numbers and texts of the code here that others set through a delegate which they were given: <c>stop.Register(() => live = false)</c>. From then on each
/// call may run it, and what the variable was found to be may hold no more.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Owns the variables that tell what others may set, each with what they set it to.</summary>
    private const string SetByOthers = "set by others";

    /// <summary>Something that is not null, as opposed to any value.</summary>
    private static readonly ConstantValue s_something = new("something");

    /// <summary>More than before: <c>errors++</c>.</summary>
    private static readonly ConstantValue s_more = new("more");

    private static readonly ConstantValue s_anything = new("anything");

    /// <summary>How methods are called that keep a delegate, to call it when there is reason to.</summary>
    private static readonly string[] s_forLater =
        ["Add", "Attach", "Begin", "Defer", "Enqueue", "Handle", "Listen", "Observe", "On", "Post", "Queue", "Register", "Schedule", "Set", "Start", "Subscribe", "Use", "Watch", "When"];

    /// <summary>Which parameters keep the delegate that they are passed, as far as somebody asked.</summary>
    private readonly Dictionary<ISymbol, bool> _keepsDelegate = new(SymbolEqualityComparer.Default);

    /// <summary>Some delegate was given away: there may be a variable that others set.</summary>
    private bool _hasGivenAway;

    /// <summary>Code that is not followed runs: it may call what it is passed, and what others were given before.</summary>
    private void LetOthersRun(IMethodSymbol method, Passed[] arguments, IOperation at)
    {
        if (!_hasGivenAway && !arguments.Any(argument => IsClosure(argument.Value)))
            return;
        var delegates = arguments.Where(argument => IsClosure(argument.Value)).ToLookup(argument => Keeps(method, argument.Ordinal) || IsDelegateForLater(at), argument => argument.Value);
        foreach (var kept in delegates[true])
            GiveAway(kept);
        if (delegates[false].Any())
            LetCall(delegates[false], at);
        else
            LetOthersSet(at);
    }

    /// <summary>The delegates are called as often as others like, and not again once the call is over.</summary>
    private void LetCall(IEnumerable<Value> called, IOperation at)
    {
        var given = GivenAway().ToArray();
        foreach (var function in called)
        {
            ThrowThrough(function, at);
            GiveAway(function);
        }

        LetOthersSet(at);
        foreach (var (variable, _) in GivenAway().ToArray())
            S.Remove(variable);
        foreach (var (variable, written) in given)
            S.Set(variable, written);
    }

    /// <summary>The variables that others may set, as <see cref="SetByOthers"/> has them.</summary>
    private IEnumerable<(Variable Variable, Value Written)> GivenAway() => S.Variables.Where(v => SetByOthers.Equals(v.Key.Owner)).Select(v => (v.Key, v.Value));

    /// <summary>
    /// Whether the delegate may run once the call is over. Where the code is here it tells: one that is only called is not kept. Elsewhere the declaration does:
    /// what is registered can be taken back, or is named so.
    /// </summary>
    private bool Keeps(IMethodSymbol method, int ordinal)
    {
        if (method.OriginalDefinition.Parameters.ElementAtOrDefault(ordinal) is not { } parameter)
            return false;
        if (!_keepsDelegate.TryGetValue(parameter, out var keeps))
            _keepsDelegate.Add(parameter, keeps = IsKept(method.OriginalDefinition, parameter));
        return keeps;
    }

    /// <summary><c>subscribe(() => live = false)</c>, where <c>subscribe</c> is itself a delegate.</summary>
    private static bool IsDelegateForLater(IOperation call)
    {
        var name = call is IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke, Instance: { } called }
            ? called switch
            {
                ILocalReferenceOperation local => local.Local.Name,
                IParameterReferenceOperation parameter => parameter.Parameter.Name,
                IMemberReferenceOperation member => member.Member.Name.TrimStart('_'),
                _ => string.Empty,
            }
            : string.Empty;
        return name.Length > 0 && IsNamedForLater(char.ToUpperInvariant(name[0]) + name.Substring(1));
    }

    private bool IsKept(IMethodSymbol method, IParameterSymbol parameter)
    {
        if (SyntaxOf(method, Context.CancellationToken) is BaseMethodDeclarationSyntax source && (source.Body ?? (SyntaxNode?)source.ExpressionBody) is { } body)
        {
            return body.DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == parameter.Name).Select(name => name.Used).Any(name => name.Parent switch
            {
                ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } => IsNamedForLater(CalledMembers.NameOf(call.Expression)),
                ArgumentSyntax => true,
                AssignmentExpressionSyntax assignment => assignment.Right == name,
                _ => false,
            });
        }

        return method.MethodKind == MethodKind.Constructor || IsNamedForLater(method.Name) ||
               (method.ReturnType is { Name: not "Task" } returned && returned.AllInterfaces.Append(returned).Any(type => type.SpecialType == SpecialType.System_IDisposable));
    }

    private static bool IsNamedForLater(string? method) =>
        method is not null && s_forLater.Any(word => BeginsWith(method, word));

    private static bool BeginsWith(string name, string word) => name.StartsWith(word, StringComparison.Ordinal) && !(name.Length > word.Length && char.IsLower(name[word.Length]));

    /// <summary>Code that is not followed has the delegate from here on.</summary>
    private void GiveAway(Value value)
    {
        ForgetFilledThrough(value);
        if (S.IsDead || value is not TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function })
            return;
        if (function.MethodKind is MethodKind.LambdaMethod or MethodKind.LocalFunction)
            NoteRunByOthers(function);
        var bodies = BodiesFrom(function.OriginalDefinition, throughPrivateCode: true).ToArray();

        // Whether it ran, and discharged what it captured, is told by the same flag.
        if (bodies.Any(part => part.Body.Callees.Any(MayDischarge)))
            return;
        foreach (var (inner, body) in bodies)
        {
            foreach (var symbol in body.Variables.Where(symbol => !IsIn(symbol, function) && !IsIn(symbol, inner) && IsSimple(symbol)).Concat(body.WrittenMembers.Where(IsPlainState)))
                LetSet(symbol, body.WritesOf(symbol));
        }
    }

    /// <summary>A member that holds no copies, and says nothing of what an owned field holds.</summary>
    private bool IsPlainState(ISymbol member) =>
        !Frame.Root.IsOwnerRun && !Context.Shapes.Of(member.HeldType()).HasCopies && Contracts.For(member) == MemberContract.None && CountedIn(member) is null && !FilledBy(member).Any();

    /// <summary>From here on others may come to these writes.</summary>
    private void LetSet(ISymbol symbol, IEnumerable<SyntaxNode> writes, string since = SetByOthers)
    {
        var variable = new Variable(since, symbol);
        foreach (var written in writes.Select(WrittenAt))
        {
            _hasGivenAway = true;
            S.Set(variable, S.Get(variable) is { } known ? Either(known, written) : written);
        }
    }

    private bool MayDischarge(IMethodSymbol callee) =>
        Contracts.For(callee) != MemberContract.None || (IsPrivate(callee) && SyntaxOf(callee, Context.CancellationToken) is { } body && Contracts.MayMatter(body));

    private static bool IsSimple(ISymbol variable) => variable is ILocalSymbol { IsRef: false } or IParameterSymbol { RefKind: RefKind.None };

    private static ConstantValue Either(Value one, ConstantValue other) =>
        one.Equals(other) ? other : one is ConstantValue known && !IsAny(known) && !IsAny(other) ? s_something : s_anything;

    private static bool IsAny(ConstantValue written) => written.IsNull || written.Equals(s_anything);

    private static ConstantValue WrittenAt(SyntaxNode target) => target.Parent switch
    {
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } assignment when assignment.Left == target => assignment.Right.Kind() switch
        {
            SyntaxKind.TrueLiteralExpression => Value.True,
            SyntaxKind.FalseLiteralExpression => Value.False,
            SyntaxKind.NullLiteralExpression or SyntaxKind.DefaultLiteralExpression or SyntaxKind.DefaultExpression => Value.Null,
            _ => s_something,
        },
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.OrAssignmentExpression } => Value.True,
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.AndAssignmentExpression } => Value.False,
        ArgumentSyntax argument when FlagWrites.Exchanged(argument)?.Kind() is SyntaxKind.TrueLiteralExpression => Value.True,
        { Increment.IsUp: true } => s_more,
        _ => s_anything,
    };

    /// <summary>Others may have run by now what they were given.</summary>
    private void LetOthersSet(IOperation at)
    {
        if (S.IsDead || !_hasGivenAway)
            return;
        foreach (var (given, written) in GivenAway().ToArray())
        {
            var symbol = (ISymbol)given.Member!;
            var isMember = symbol is IFieldSymbol or IPropertySymbol;
            foreach (var place in isMember ? S.Variables.Keys.Where(place => place.Owner is not string && IsSame(place.Member, symbol)).ToArray() : [Variable.Of(symbol)])
            {
                if (S.Get(place) is TermValue { Kind: TermKind.Tuple } tuple && tuple.Arguments.All(Assumptions.IsPlain))
                    S.Set(place, Unknown(at, symbol.Name));
                else if (S.Get(place) is { } held && Assumptions.IsPlain(held) && IsKnown(place, held) && !IsSetTo(held, written))
                    S.Set(place, After(held, written, at, symbol));
            }

            if (isMember)
                ForgetFound(found => IsSame(found.Data, symbol) && !IsSetTo(found, written));
        }

        static bool IsSame(object? one, ISymbol other) => one is ISymbol member && SymbolEqualityComparer.Default.Equals(member.OriginalDefinition, other);
    }

    /// <summary>Something was found out about the value, or something else holds it too.</summary>
    private bool IsKnown(Variable variable, Value held) =>
        held is not UnknownValue || S.Facts.Keys.Any(key => key.Contains(held.Equals)) || S.Variables.Any(other => !other.Key.Equals(variable) && other.Value.Contains(held.Equals));

    private bool IsSetTo(Value held, Value written) =>
        written is ConstantValue { Content: bool or null } constant && Assumptions.Decide(S, constant.IsNull ? IsNull(held) : Equality(held, constant)) == true;

    private UnknownValue After(Value held, Value written, IOperation at, ISymbol variable)
    {
        var fact = Fact.Nothing;
        if (written.Equals(s_more))
            fact = fact with { Minimum = Assumptions.Bounds(S, held).Minimum };
        if (written is ConstantValue known && !IsAny(known) && Assumptions.DecideNull(S, held) == false)
            fact = fact with { IsNull = false };
        var value = (UnknownValue)Unknown(at, variable.Name);
        if (!fact.SaysNothing)
            S.Learn(value, fact);
        return value;
    }
}
