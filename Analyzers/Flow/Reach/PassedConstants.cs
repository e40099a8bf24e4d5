using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// The callers of private code are all known: where they say with a constant, or with something that is never null, which way it goes, it goes no other way.
/// </summary>
internal sealed class PassedConstants(AnalysisContext context)
{
    private const int MaximumWays = 6;

    private static readonly ImmutableArray<PassedConstant> s_anything = ImmutableArray<PassedConstant>.Empty;

    /// <summary>The states in which the method may begin.</summary>
    public IReadOnlyList<State> Entries(IMethodSymbol? method, State entry)
    {
        if (method is null || !method.Parameters.Any(Decides) || !HasKnownCallers(method))
            return new[] { entry };
        var ways = new List<ImmutableArray<PassedConstant>>();
        foreach (var name in MentionsOf(method))
        {
            if (CallOf(name) is not { } syntax || context.Graphs.ModelOf(name.SyntaxTree).GetOperation(syntax, context.CancellationToken) is not IInvocationOperation call)
                return new[] { entry };
            if (call.Arguments.Where(a => a.Parameter is { } p && Decides(p)).All(IsPassedOn))
                continue;
            var way = call.Arguments.SelectMany(ConstantsOf).ToImmutableArray();
            if (way.IsEmpty)
                return new[] { entry };
            if (!ways.Any(known => known.SequenceEqual(way)))
                ways.Add(way);
        }

        return ways.Count is 0 or > MaximumWays ? new[] { entry } : ways.Select(way => Begin(entry, way)).ToArray();
    }

    /// <summary>
    /// Whether all who run the method are followed into it: what it takes out of an owned field, <c>if (_page is null) Load();</c>, they know better.
    /// </summary>
    public bool AreAllFollowed(IMethodSymbol method)
    {
        if (method is { MethodKind: MethodKind.PropertySet, AssociatedSymbol: IPropertySymbol { IsIndexer: false, DeclaredAccessibility: Accessibility.Private, ExplicitInterfaceImplementations.IsEmpty: true } property })
            return context.Contracts.For(property) == MemberContract.None && MentionsOf(property).ToArray() is { Length: > 0 } uses && !uses.Any(IsInLambda);
        if (!HasKnownCallers(method) || method.DeclaringSyntaxReferences is not [var reference])
            return false;
        var mentions = MentionsOf(method).Where(name => name.SyntaxTree != reference.SyntaxTree || !reference.Span.Contains(name.Span)).ToArray();
        return mentions.Length > 0 && mentions.All(name => CallOf(name) is not null && !IsInLambda(name));

        static bool IsInLambda(SyntaxNode name) => name.Ancestors().OfType<AnonymousFunctionExpressionSyntax>().Any();
    }

    /// <summary><c>_pump = PumpAsync();</c> goes on when others have filled what its caller knew to be empty.</summary>
    public bool GoesOnAlone(IMethodSymbol method) => method.IsAsync && MentionsOf(method).Any(name => CallOf(name) is { } call && IsLeftRunning(call));

    private bool IsLeftRunning(InvocationExpressionSyntax call)
    {
        for (var node = call.Used.Parent; node is not null; node = node.Parent)
        {
            switch (node)
            {
                case AssignmentExpressionSyntax assignment:
                    return context.Graphs.ModelOf(node.SyntaxTree).GetSymbolInfo(assignment.Left, context.CancellationToken).Symbol is not ILocalSymbol;
                case ArrowExpressionClauseSyntax:
                    return node.Parent is ConstructorDeclarationSyntax or MethodDeclarationSyntax { ReturnType: PredefinedTypeSyntax };
                case AwaitExpressionSyntax or MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Wait" or "Result" or "GetAwaiter" } or InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "WaitAll" } }:
                    return false;
                case StatementSyntax:
                    return node is ExpressionStatementSyntax;
            }
        }

        return false;
    }

    /// <summary>Whether the method only runs where it is handed to somebody, <c>Task.Run(Pump)</c>, or not at all.</summary>
    public bool IsNeverCalled(IMethodSymbol method) => HasKnownCallers(method) && MentionsOf(method).All(name => CallOf(name) is null && !IsPassedToPrivate(name));

    /// <summary>Where the method is not called but meant: <c>_timer = new Timer(Flush, …);</c></summary>
    public IEnumerable<SimpleNameSyntax> HandedOverAt(IMethodSymbol method) => HasKnownCallers(method) ? MentionsOf(method).Where(name => CallOf(name) is null && !UseOf(name).Parent.IsKind(SyntaxKind.SubtractAssignmentExpression)) : Enumerable.Empty<SimpleNameSyntax>();

    /// <summary><c>Locked(Flush)</c> calls it by way of private code, which is followed.</summary>
    private bool IsPassedToPrivate(SimpleNameSyntax name) =>
        UseOf(name).Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } && context.Graphs.ModelOf(name.SyntaxTree).GetSymbolInfo(call, context.CancellationToken).Symbol is IMethodSymbol called && Evaluator.IsPrivate(called);

    /// <summary>The members that call the method, or that call the private code that does.</summary>
    /// <returns>Nothing where one of them is unknown.</returns>
    public IReadOnlyCollection<IMethodSymbol> CallersOf(IMethodSymbol method)
    {
        var (callers, seen, pending) = (new List<IMethodSymbol>(), new HashSet<ISymbol>(SymbolEqualityComparer.Default) { method }, new Stack<IMethodSymbol>());
        pending.Push(method);
        while (pending.Count > 0)
        {
            foreach (var name in MentionsOf(pending.Pop()).ToArray())
            {
                if (MemberAround(name) is not { } caller)
                    return System.Array.Empty<IMethodSymbol>();
                if (!seen.Add(caller))
                    continue;
                if (context.Contracts.For(caller) == MemberContract.None && AreAllFollowed(caller))
                    pending.Push(caller);
                else
                    callers.Add(caller);
            }
        }

        return callers;
    }

    private IMethodSymbol? MemberAround(SyntaxNode node)
    {
        var symbol = context.Graphs.ModelOf(node.SyntaxTree).GetEnclosingSymbol(node.SpanStart, context.CancellationToken);
        while (symbol is IMethodSymbol { MethodKind: MethodKind.LocalFunction or MethodKind.LambdaMethod })
            symbol = symbol.ContainingSymbol;
        return symbol as IMethodSymbol;
    }

    private IEnumerable<SimpleNameSyntax> MentionsOf(ISymbol member) =>
        ScopeOf(member).SelectMany(scope => scope.DescendantNodes()).OfType<SimpleNameSyntax>().Where(name => name.Identifier.ValueText == member.Name &&
            SymbolEqualityComparer.Default.Equals(context.Graphs.ModelOf(name.SyntaxTree).GetSymbolInfo(name, context.CancellationToken).Symbol?.OriginalDefinition, member.OriginalDefinition));

    private static State Begin(State entry, ImmutableArray<PassedConstant> way)
    {
        var state = entry.Clone();
        foreach (var (parameter, member, constant) in way)
        {
            var variable = Variable.Of(parameter.OriginalDefinition);
            if (state.Get(variable) is not { } value)
                continue;
            if (member is not null)
            {
                state.Set(Variable.Of(value, member), constant!);
                continue;
            }

            // What an owned parameter stands for is not there to be discharged where null is passed.
            if (constant is null or ConstantValue { IsNull: true })
                state = Assumptions.Assume(state, new TermValue(TermKind.IsNull, null, value), outcome: constant is not null).FirstOrDefault() ?? state;
            if (constant is not null)
                state.Set(variable, constant);
        }

        return state;
    }

    /// <summary>Flags, members of an enumeration, what may be null, and records of such.</summary>
    private static bool Decides(IParameterSymbol parameter) =>
        parameter.RefKind == RefKind.None && (IsFlag(parameter.Type) || parameter.Type is { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated } or { IsRecord: true });

    private static bool IsFlag(ITypeSymbol type) => type.SpecialType == SpecialType.System_Boolean || type.TypeKind == TypeKind.Enum;

    private static bool HasKnownCallers(IMethodSymbol method) =>
        method.MethodKind is MethodKind.Ordinary or MethodKind.LocalFunction && !method.IsVirtual && !method.IsOverride && !method.IsAbstract && Evaluator.IsPrivate(method) &&
        !method.ContainingType.AllInterfaces.SelectMany(i => i.GetMembers(method.Name)).Any();

    private IEnumerable<SyntaxNode> ScopeOf(ISymbol member)
    {
        ISymbol scope = member.ContainingType;
        while (scope.ContainingType is { } outer)
            scope = outer;
        return scope.DeclaringSyntaxReferences.Select(reference => reference.GetSyntax(context.CancellationToken)).Select(node => scope is INamedTypeSymbol { IsFileLocal: true } ? node.SyntaxTree.GetRoot(context.CancellationToken) : node).Distinct();
    }

    private static InvocationExpressionSyntax? CallOf(SimpleNameSyntax name)
    {
        var called = UseOf(name);
        return called.Parent is InvocationExpressionSyntax call && call.Expression == called ? call : null;
    }

    /// <summary>With what it is a member of: <c>this.Flush</c>.</summary>
    private static SyntaxNode UseOf(SimpleNameSyntax name) => name.Parent is MemberAccessExpressionSyntax or MemberBindingExpressionSyntax ? name.Parent : name;

    /// <summary>A call of itself that hands on what it was passed shows nothing new.</summary>
    private static bool IsPassedOn(IArgumentOperation argument) =>
        argument.Value is IParameterReferenceOperation same && SymbolEqualityComparer.Default.Equals(same.Parameter, argument.Parameter?.OriginalDefinition);

    private IEnumerable<PassedConstant> ConstantsOf(IArgumentOperation argument)
    {
        if (argument.Parameter is not { } parameter || !Decides(parameter))
            yield break;
        var value = argument.Value;
        while (value is IConversionOperation { OperatorMethod: null, IsTryCast: false } conversion && !value.ConstantValue.HasValue)
            value = conversion.Operand;
        if (value.ConstantValue is { HasValue: true } constant)
            yield return new PassedConstant(parameter, null, Evaluator.Constant(constant.Value));
        else if (value is IObjectCreationOperation { Constructor: { } constructor } record && parameter.Type.IsRecord)
        {
            foreach (var part in record.Arguments.Where(part => part.Value.ConstantValue.HasValue && IsFlag(part.Parameter!.Type)))
            {
                if (constructor.ContainingType.GetMembers(part.Parameter!.Name).OfType<IPropertySymbol>().FirstOrDefault() is { } property)
                    yield return new PassedConstant(parameter, property, Evaluator.Constant(part.Value.ConstantValue.Value));
            }
        }
        else if (parameter.Type.IsReferenceType && context.Graphs.ModelOf(value.Syntax.SyntaxTree).GetTypeInfo(value.Syntax, context.CancellationToken).Nullability.FlowState == NullableFlowState.NotNull)
            yield return new PassedConstant(parameter, null, null);
    }
}
