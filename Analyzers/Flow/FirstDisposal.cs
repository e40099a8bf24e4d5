using System.Collections.Generic;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What the fields of an object are when it is disposed for the first time, where nobody but its disposal changes them: such a field guards against a second time,
/// <c>if (_calls++ > 0) return;</c>, <c>if (_timer == null) return; _timer = null;</c>.
/// </summary>
internal sealed class FirstDisposal(AnalysisContext context, INamedTypeSymbol type, IMethodSymbol disposing, Identities identities)
{
    private readonly HashSet<string> _disposal = DisposalOf(context, type, disposing);

    /// <summary>The disposal and what it calls, but what only sets a flag, <c>void Mark() => _closed = true;</c>, for other members as well.</summary>
    private static HashSet<string> DisposalOf(AnalysisContext context, INamedTypeSymbol type, IMethodSymbol disposing)
    {
        var disposal = CalledMembers.From(new[] { disposing }, type, context.CancellationToken);
        disposal.Add(disposing.Name);
        var methods = type.GetMembers().OfType<IMethodSymbol>().Where(method => method.MethodKind == MethodKind.Ordinary).ToArray();
        disposal.ExceptWith(methods.Where(method => method.DeclaredAccessibility == Accessibility.Private && disposal.Contains(method.Name) && CalledMembers.From(new[] { method }, type, context.CancellationToken).All(IsAtomic))
            .Select(mark => mark.Name).Where(mark => methods.Any(other => !disposal.Contains(other.Name) && CalledMembers.From(new[] { other }, type, context.CancellationToken).Contains(mark))).ToArray());
        return disposal;

        static bool IsAtomic(string called) => called is "Exchange" or "CompareExchange" or "Read" or "Write";
    }

    /// <summary>Puts into the state what is known.</summary>
    /// <returns>Whether there is anything.</returns>
    public bool Begin(State state)
    {
        var isKnown = false;
        foreach (var field in CalledMembers.SourceTypes(type).SelectMany(t => t.GetMembers()).OfType<IFieldSymbol>().Where(f => f is { IsStatic: false, IsConst: false }))
        {
            if (field.Type.Name == nameof(CancellationTokenSource) && field.Type.GetMembers(nameof(CancellationTokenSource.IsCancellationRequested)) is [var asked] && !IsCancelledBefore(field.Name))
            {
                state.Learn(new TermValue(TermKind.Member, asked, Start(state, field)), Fact.Nothing with { Truth = false });
                isKnown = true;
            }

            var member = field.AssociatedSymbol ?? field;
            if (context.Contracts.For(member).Owns is not null)
                continue;
            var writes = CalledMembers.SourceTypes(type).SelectMany(t => Writes.Of(t, member.Name, context.CancellationToken)).Where(write => write.Kind != WriteKind.Declared).Select(write => write.Node).ToArray();
            if (BitsOfDisposal(member, writes) is not 0 and var bits)
            {
                state.Learn(new TermValue(TermKind.Operator, BinaryOperatorKind.And, new TermValue(TermKind.Member, member, Value.This), new ConstantValue(bits)), Fact.Nothing with { Exactly = Value.Zero, Minimum = 0, Maximum = 0 });
                isKnown = true;
                continue;
            }

            if (writes.Length == 0 || !writes.All(write => IsOfDisposal(write) || IsOfConstructor(write) || IsCountedUp(write)) || !writes.Any(IsOfDisposal))
                continue;
            var variable = Variable.Of(Value.This, member);
            if (IsCountedDown(field, writes))
            {
                state.Set(variable, Value.One);
                isKnown = true;
                continue;
            }

            var firsts = writes.Where(IsOfConstructor).OfType<AssignmentExpressionSyntax>().Select(write => write.Right).Append(Evaluator.InitializerOf(member, context.CancellationToken)).ToArray();
            if (firsts.All(first => first is null))
            {
                state.Set(variable, DefaultOf(field.Type));
            }
            else if (firsts.OfType<LiteralExpressionSyntax>().FirstOrDefault() is { } literal && firsts.All(first => first is null || first.IsEquivalentTo(literal)))
            {
                if (Constant(literal) is not { } constant)
                    continue;
                state.Set(variable, constant);
            }
            else if (field.Type.IsReferenceType && firsts.OfType<ExpressionSyntax>().All(first => first is not LiteralExpressionSyntax))
            {
                Start(state, member);
            }
            else
            {
                continue;
            }

            isKnown = true;
        }

        return isKnown;
    }

    /// <summary>Of flags that are only set and taken back bit by bit, <c>_flags |= Flags.Disposed;</c>, those that nobody but the disposal sets.</summary>
    private long BitsOfDisposal(ISymbol member, SyntaxNode[] writes)
    {
        var (own, others) = (0L, 0L);
        foreach (var write in writes.Where(write => !write.IsKind(SyntaxKind.AndAssignmentExpression)))
        {
            if (write is not AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.OrAssignmentExpression, Right: var set } ||
                Evaluator.Constant(context.Graphs.ModelOf(set.SyntaxTree).GetConstantValue(set, context.CancellationToken).Value).Content is not long bits)
            {
                return 0;
            }

            (own, others) = IsOfDisposal(write) ? (own | bits, others) : (own, others | bits);
        }

        return Evaluator.InitializerOf(member, context.CancellationToken) is null ? own & ~others : 0;
    }

    /// <summary>The field holds something, whatever it is.</summary>
    private UnknownValue Start(State state, ISymbol member)
    {
        var there = new UnknownValue(identities.Of(null, member, "first"));
        state.Set(Variable.Of(Value.This, member), there);
        state.Learn(there, Fact.Nothing with { IsNull = false });
        return there;
    }

    private bool IsCancelledBefore(string source) => CalledMembers.SourceTypes(type).SelectMany(t => t.DeclaringSyntaxReferences)
        .SelectMany(r => r.GetSyntax(context.CancellationToken).DescendantNodes()).OfType<MemberAccessExpressionSyntax>()
        .Any(access => access.Name.Identifier.ValueText.StartsWith("Cancel", System.StringComparison.Ordinal) && MemberNames.WrittenIn(access.Expression) == source && !IsOfDisposal(access));

    /// <summary>What a flag without an initializer begins as.</summary>
    public static Value DefaultOf(ITypeSymbol type) => type switch
    {
        { SpecialType: SpecialType.System_Boolean } => Value.False,
        { IsReferenceType: true } or { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } => Value.Null,
        _ => Value.Zero,
    };

    private static ConstantValue? Constant(LiteralExpressionSyntax literal) => literal.Token.Value switch
    {
        int number => new ConstantValue((long)number),
        long number => new ConstantValue(number),
        bool flag => Value.Boolean(flag),
        null when literal.IsKind(SyntaxKind.NullLiteralExpression) => Value.Null,
        _ => null,
    };

    private bool IsOfDisposal(SyntaxNode write) => write.FirstAncestorOrSelf<MemberDeclarationSyntax>() is MethodDeclarationSyntax method && _disposal.Contains(method.Identifier.ValueText);

    private static bool IsOfConstructor(SyntaxNode write) => write.FirstAncestorOrSelf<MemberDeclarationSyntax>() is ConstructorDeclarationSyntax;

    /// <summary>So many may dispose, <c>_left = readers; … if (--_left > 0) return;</c>, and the last to go is the one that discharges.</summary>
    private bool IsCountedDown(IFieldSymbol field, SyntaxNode[] writes) =>
        field.Type.SpecialType is SpecialType.System_Int32 or SpecialType.System_Int64 && writes.Where(IsOfDisposal).All(IsStepDown) &&
        writes.Where(IsOfConstructor).OfType<AssignmentExpressionSyntax>().Select(write => write.Right).Append(Evaluator.InitializerOf(field, context.CancellationToken)).Any(first => first is not (null or LiteralExpressionSyntax { Token.Value: 0 or 0L }));

    private static bool IsStepDown(SyntaxNode write) =>
        write.Increment?.By == -1 ||
        write is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Decrement" } } };

    /// <summary>References are counted, and the last to go disposes: for it the count is what it was in the beginning.</summary>
    private static bool IsCountedUp(SyntaxNode write) =>
        write.Increment?.By == 1 ||
        write is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Increment" } } };
}
