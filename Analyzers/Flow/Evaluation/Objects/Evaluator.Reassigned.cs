using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the code assigned to a member, and others may have changed since: <c>context.Status = 0; await next(context); if (context.Status == 404) …</c></summary>
internal sealed partial class Evaluator
{
    /// <summary>Code that is not followed has the object, and may set its members.</summary>
    private void ForgetAssignedIn(IParameterSymbol parameter, Value passed)
    {
        if (S.Object<InstanceObject>(passed) is not null && MaySetMembers(parameter))
        {
            // What was given to the object, `new Query { Results = results }`, others fill through it.
            foreach (var held in S.Variables.Where(v => passed.Equals(v.Key.Instance) && S.Object<ContainerObject>(v.Value) is not null).Select(v => v.Value).ToArray())
                ForgetFilled(held);
        }

        if (passed is not (ReferenceValue or UnknownValue or TermValue) || S.Variables.Where(v => passed.Equals(v.Key.Instance) && v.Value is ConstantValue && IsSettable(v.Key.Member)).Select(v => v.Key).ToArray() is not { Length: > 0 } set || !MaySetMembers(parameter))
            return;
        foreach (var assigned in set.Where(place => !Context.Shapes.Of(((ISymbol)place.Member!).HeldType()).HasCopies))
            S.Set(assigned, new UnknownValue(Ids.Of(null, assigned, "changed")));
    }

    /// <summary>What is passed as any object, <c>Console.WriteLine(options)</c>, is only looked at; so it is where the source of the method says so.</summary>
    private bool MaySetMembers(IParameterSymbol parameter) =>
        parameter.Type.IsReferenceType && parameter.Type.SpecialType == SpecialType.None && parameter.OriginalDefinition.Type is not ITypeParameterSymbol { TypeParameterKind: TypeParameterKind.Method } && MayChangeInside(parameter);

    /// <summary>The code behind the parameter is not here, or changes what it is passed.</summary>
    private bool MayChangeInside(IParameterSymbol parameter)
    {
        var declared = parameter.OriginalDefinition;
        return declared.ContainingSymbol is IMethodSymbol { IsAbstract: true } or IMethodSymbol { MethodKind: MethodKind.DelegateInvoke } || declared.DeclaringSyntaxReferences.IsEmpty || IsChanged(declared);
    }

    /// <summary>
    /// A member is written, of this object or one that may be another's too. What a local has of its old value stays known: <c>var room = _count &lt; 10; if (room) _count++; if (room) …</c>
    /// </summary>
    private void ForgetAskedOf(Value? instance, ISymbol member, Value written)
    {
        var old = AsFound(instance, member);
        var isKept = S.Variables.Any(variable => variable.Key is { Owner: ILocalSymbol, Member: null } && variable.Value.Contains(old.Equals));
        S.Forget(key => key.Contains(part => part is TermValue { Kind: TermKind.Member, Data: ISymbol data } && SymbolEqualityComparer.Default.Equals(data.OriginalDefinition, member.OriginalDefinition) && !(isKept && part.Equals(old))) &&
                        !IsOfGuard(key, written));
    }

    private static bool IsSettable(object? member) => member is IFieldSymbol { IsReadOnly: false } or IPropertySymbol { SetMethod.IsInitOnly: false };

    /// <summary>A flag of this object that was set here, <c>_stopped = false; await …</c>, and that another member sets otherwise.</summary>
    private void ForgetAssignedMeanwhile(SyntaxNode at, bool isCalledBack)
    {
        if (Frame.Root.IsOwnerRun)
            return;
        foreach (var (place, held) in S.Variables.Where(v => Value.This.Equals(v.Key.Instance) && v.Value is ConstantValue { IsNull: false } && IsSettable(v.Key.Member)).Select(v => (v.Key, v.Value)).ToArray())
        {
            if (place.Member is not ISymbol member || !IsFlag(member.HeldType()) || !(isCalledBack && IsSetByAnybody(member) || IsSetElsewhere(member, held, at)))
                continue;
            if (member.HeldType().TypeKind == TypeKind.Enum && TellsDisposal(member, held))
                S.Set(FlaggedBefore(member), Value.True);
            ForgetFlag(place, member);
        }

        foreach (var place in S.Variables.Where(v => Value.This.Equals(v.Key.Instance) && Assumptions.IsPlain(v.Value) && IsSettable(v.Key.Member) && Contracts.For(v.Key.Member as ISymbol).Owns is null && IsComparedAfter(at, (ISymbol)v.Key.Member!)).Select(v => v.Key).ToArray())
            S.Set(place, new UnknownValue(Ids.Of(null, place, "meanwhile")));
    }

    /// <summary>Of each place that waits, what the code behind it compares with a variable. Each path asks again.</summary>
    private readonly Dictionary<SyntaxNode, HashSet<string>> _comparedAfter = new();

    /// <summary>Code that asks whether it is still the latest, <c>var mine = ++_latest; await …; if (mine != _latest) return;</c>, expects to run again meanwhile.</summary>
    private bool IsComparedAfter(SyntaxNode wait, ISymbol member)
    {
        if (!_comparedAfter.TryGetValue(wait, out var names))
            _comparedAfter.Add(wait, names = new HashSet<string>(ComparedAfter(wait)));
        return names.Contains(member.Name);
    }

    private static IEnumerable<string> ComparedAfter(SyntaxNode wait)
    {
        return wait.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<BinaryExpressionSyntax>()
            .Where(asked => asked.SpanStart > wait.SpanStart && asked.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression)
            .SelectMany(asked => new[] { NameBeside(asked.Left, asked.Right), NameBeside(asked.Right, asked.Left) }).OfType<string>() ?? Enumerable.Empty<string>();

        static string? NameBeside(ExpressionSyntax one, ExpressionSyntax other) =>
            other is IdentifierNameSyntax && MemberNames.WrittenIn(one is InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: var read }] } ? read : one) is { } name && MemberNames.WrittenIn(other) != name ? name : null;
    }

    private static bool IsSetByAnybody(ISymbol member) =>
        member.ContainingType.DeclaredAccessibility == Accessibility.Public && (member is IPropertySymbol { SetMethod: { } setter } ? setter : member).DeclaredAccessibility == Accessibility.Public;

    private bool IsSetElsewhere(ISymbol member, Value held, SyntaxNode at)
    {
        var here = at.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        return Writes.Of(member.ContainingType, member.Name, Context.CancellationToken).Any(write =>
            write.Kind != WriteKind.Declared && write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not ConstructorDeclarationSyntax and var around && around != here &&
            !(write.Value.IsKind(SyntaxKind.TrueLiteralExpression) && held.Equals(Value.True)) && !(write.Value.IsKind(SyntaxKind.FalseLiteralExpression) && held.Equals(Value.False)));
    }
}
