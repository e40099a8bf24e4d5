using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What an object is told once and never changes decides both whether an owned field is filled and whether the disposal looks at it: <c>if (_keeps) _page = cache.Take();</c>,
/// <c>if (_keeps) trace.Report(_page);</c>. On the other way there is nothing in the field.
/// </summary>
internal sealed class OwnerSettings(AnalysisContext context, INamedTypeSymbol type)
{
    private readonly Dictionary<ISymbol, bool> _settled = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, List<State>?> _fills = new(SymbolEqualityComparer.Default);
    private Dictionary<ISymbol, Value>? _begun;

    /// <summary>Puts into the state what stands for the parameters of a primary constructor, and for the settings that are computed from them: <c>readonly bool _keeps = keeps;</c>.</summary>
    /// <returns>Whether there is anything.</returns>
    public bool Begin(State state)
    {
        foreach (var begun in _begun ??= FindBegun())
            state.Set(Variable.Of(Value.This, begun.Key), begun.Value);
        return _begun.Count > 0;
    }

    /// <summary>Wherever the type fills the field, a setting is another one than on this way out of the disposal.</summary>
    public bool LeaveEmpty(ISymbol owned, State exit)
    {
        var asked = exit.Facts.Where(fact => IsOfSettings(fact.Key)).ToArray();
        if (asked.Length == 0)
            return false;
        if (!_fills.TryGetValue(owned, out var fills))
            _fills.Add(owned, fills = FindFills(owned));
        return fills is { Count: > 0 } && fills.All(fill => asked.Any(fact => Contradicts(fill, fact.Key, fact.Value)));
    }

    private static bool Contradicts(State fill, Value asked, Fact fact)
    {
        var value = asked.Rewrite(part => part is TermValue { Kind: TermKind.Member, Data: ISymbol member, Arguments: [var instance] } && Value.This.Equals(instance) ? fill.Get(Variable.Of(Value.This, member)) : null);
        return fact.Truth is { } truth && Assumptions.Decide(fill, value) == !truth ||
               fact.IsNull is { } isNull && Assumptions.DecideNull(fill, value) == !isNull ||
               fact.Exactly is { } exactly && IsEqual(exactly) == false ||
               fact.Excluded.Any(excluded => IsEqual(excluded) == true) ||
               Assumptions.Bounds(fill, value) is var (minimum, maximum) && (minimum > fact.Maximum || maximum < fact.Minimum);

        bool? IsEqual(Value other) => Assumptions.Decide(fill, new TermValue(TermKind.Equal, null, value, other));
    }

    private bool IsOfSettings(Value value) =>
        Assumptions.IsPlain(value) && value.Contains(part => part is TermValue { Kind: TermKind.Member }) &&
        !value.Contains(part => part is UnknownValue || part is TermValue { Kind: TermKind.Member or TermKind.Derived or TermKind.Operator, Data: ISymbol member } && !IsSettled(member));

    private bool IsSettled(ISymbol member)
    {
        if (!_settled.TryGetValue(member, out var isSettled))
            _settled.Add(member, isSettled = FindSettled(member));
        return isSettled;
    }

    /// <summary>Nothing writes the member once its object is made.</summary>
    private bool FindSettled(ISymbol member)
    {
        if (member is IParameterSymbol)
            return !Writes.Of(type, member.Name, context.CancellationToken).Any();
        var isOwn = CalledMembers.SourceTypes(type).Contains(member.ContainingType, SymbolEqualityComparer.Default);
        return member switch
        {
            { IsStatic: true } => false,
            IFieldSymbol field => field.IsReadOnly || isOwn && field.DeclaredAccessibility == Accessibility.Private && !IsWritten(member),
            IPropertySymbol { BackingField: null } => false,
            IPropertySymbol { SetMethod: null or { IsInitOnly: true } } => true,
            IPropertySymbol { SetMethod: { } setter } => isOwn ? setter.DeclaredAccessibility == Accessibility.Private && !IsWritten(member) : !IsWrittenThrough(member.Name),
            _ => false,
        };
    }

    private bool IsWritten(ISymbol member) =>
        IsWrittenThrough(member.Name) || Writes.Of(member.ContainingType, member.Name, context.CancellationToken).Any(write => write.Kind != WriteKind.Declared && write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not ConstructorDeclarationSyntax);

    /// <summary><c>_options.Keeps = false;</c></summary>
    private bool IsWrittenThrough(string name) => AccessesTo(name).Any(Writes.IsTarget);

    private IEnumerable<MemberAccessExpressionSyntax> AccessesTo(string name) => type.DeclaringSyntaxReferences.SelectMany(reference => reference.GetSyntax(context.CancellationToken).DescendantNodes())
        .OfType<MemberAccessExpressionSyntax>().Where(access => access.Expression is not ThisExpressionSyntax && access.Name.Identifier.ValueText == name);

    private bool IsPrimary(IMethodSymbol method) => method.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(context.CancellationToken) is TypeDeclarationSyntax;

    private Dictionary<ISymbol, Value> FindBegun()
    {
        var begun = new Dictionary<ISymbol, Value>(SymbolEqualityComparer.Default);
        if (type.InstanceConstructors.FirstOrDefault(IsPrimary) is not { } constructor)
            return begun;
        foreach (var parameter in constructor.Parameters.Where(p => !context.Shapes.Of(p.Type).HasCopies && IsSettled(p)))
            begun.Add(parameter, new TermValue(TermKind.Member, parameter, Value.This));
        _begun = begun;
        foreach (var member in type.GetMembers().Where(m => m is IFieldSymbol { IsStatic: false, IsImplicitlyDeclared: false } or IPropertySymbol { IsStatic: false } && !IsSetAfterwards(m) && context.Contracts.For(m).Owns is null && IsSettled(m)).ToArray())
        {
            if (Evaluator.InitializerOf(member, context.CancellationToken) is { } first && first.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Any(name => constructor.Parameters.Any(p => p.Name == name.Identifier.ValueText)) &&
                RunOf(member, first.Parent!)?.Ask(ExitsOf) is [var made] && made.Get(Variable.Of(Value.This, member)) is { } value && IsOfSettings(value))
            {
                begun.Add(member, value);
            }
        }

        return begun;
    }

    /// <summary>The ways on which the type puts something into the field; null where others may do so, or it is done later.</summary>
    private List<State>? FindFills(ISymbol owned)
    {
        var isReadOnly = owned is IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null };
        var isCollection = context.Shapes.Of(owned.HeldType()).Kind == ShapeKind.Collection;
        if (owned.DeclaredAccessibility != Accessibility.Private && (!isReadOnly || isCollection) || AccessesTo(owned.Name).Any())
            return null;
        var fills = new List<State>();
        if (Evaluator.InitializerOf(owned, context.CancellationToken) is { } first && !Add(owned, first.Parent!))
            return null;
        var callers = new PassedConstants(context);
        foreach (var method in owned.ContainingType.GetMembers().OfType<IMethodSymbol>().Where(m => !IsPrimary(m)))
        {
            var mentions = CalledMembers.Reached(new[] { method }, type, context.CancellationToken).SelectMany(source => source.DescendantNodes()).OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == owned.Name).ToArray();
            if (mentions.Length == 0 || Evaluator.IsPrivate(method) && callers.AreAllFollowed(method))
                continue;
            if (mentions.Any(name => IsInFunction(name) && (isCollection || Writes.IsTarget(name.Qualified))) || method.DeclaringSyntaxReferences is not [var declared] || Graphs.BodyOf(declared.GetSyntax(context.CancellationToken)) is not { } body || !Add(method, body))
                return null;
        }

        return fills;

        bool Add(ISymbol member, SyntaxNode body)
        {
            if (RunOf(member, body) is not { } run || run.Ask(ExitsOf) is not { } exits)
                return false;
            fills.AddRange(exits.Where(exit => run.Evaluator.IsFilled(exit, owned)));
            return true;
        }
    }

    /// <summary>A delegate may run at any time.</summary>
    private static bool IsInFunction(SyntaxNode node) => node.FirstAncestorOrSelf<SyntaxNode>(outer => outer is AnonymousFunctionExpressionSyntax or MemberDeclarationSyntax) is AnonymousFunctionExpressionSyntax;

    private OwnerRun? RunOf(ISymbol member, SyntaxNode source) =>
        context.Graphs.Of(source, context.CancellationToken) is { IsIterator: false } body ? new OwnerRun(context, type, member, body) : null;

    private State[] ExitsOf(OwnerRun run)
    {
        var entry = run.Enter();
        Begin(entry);
        if (run.Frame.Method is { MethodKind: MethodKind.Constructor })
            BeginFlags(entry);
        var result = run.From(entry);
        foreach (var exit in result.Normal)
            exit.Variables.Keys.Where(variable => IsSetAfterwards(variable.Member)).ToList().ForEach(exit.Remove);
        return [.. result.Normal, .. run.Frame.Method is { MethodKind: not MethodKind.Constructor } ? result.Thrown.Select(thrown => thrown.State) : []];
    }

    /// <summary><c>new Reader(cache) { Keeps = true }</c>: what the constructor leaves there says nothing.</summary>
    private static bool IsSetAfterwards(object? member) => member is IPropertySymbol { SetMethod.IsInitOnly: true };

    /// <summary>What a constructor does not set is false.</summary>
    private void BeginFlags(State state)
    {
        foreach (var flag in type.GetMembers().OfType<IFieldSymbol>().Where(f => f is { IsStatic: false, Type.SpecialType: SpecialType.System_Boolean } && Evaluator.InitializerOf(f.AssociatedSymbol ?? f, context.CancellationToken) is null))
            state.Set(Variable.Of(Value.This, flag.AssociatedSymbol ?? flag), Value.False);
    }
}
