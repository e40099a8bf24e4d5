using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Linq;
using System.Runtime.CompilerServices;
using System.Threading;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Control-flow graphs of one compilation's bodies, each built once.</summary>
internal sealed class Graphs(Compilation compilation)
{
    private readonly ConcurrentDictionary<SyntaxNode, BodyGraph?> _bySyntax = new();
    private readonly ConcurrentDictionary<ISymbol, BodyGraph?> _byFunction = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<SyntaxTree, SemanticModel> _models = new();
    private readonly ConcurrentDictionary<ControlFlowGraph, ILookup<CaptureId, IOperation>> _captures = new();
    private readonly ConcurrentDictionary<ControlFlowGraph, HashSet<CaptureId>> _chosen = new();
    private readonly ConcurrentDictionary<ControlFlowGraph, HashSet<CaptureId>> _written = new();
    private readonly ConcurrentDictionary<ControlFlowGraph, HashSet<CaptureId>> _targets = new();
    private readonly ConcurrentDictionary<ISymbol, bool> _setInMembers = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, bool> _statistics = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<(SyntaxTree File, string Name), bool> _askedForNull = new();
    private readonly ConcurrentDictionary<SyntaxTree, bool> _asksForTypes = new();
    private readonly ConcurrentDictionary<ISymbol, HashSet<string>> _namesReached = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<IMethodSymbol, HashSet<string>> _disposed = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, bool> _selecting = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, bool> _fatal = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, bool> _throwing = new(SymbolEqualityComparer.Default);

    /// <summary>The graph of a body that stands alone: a member's, an accessor's, an initialiser's; null where it has errors or none.</summary>
    public BodyGraph? Of(SyntaxNode body, CancellationToken cancellationToken)
    {
        if (_bySyntax.TryGetValue(body, out var known))
            return known;
        BodyGraph? graph = null;
        var operation = ModelOf(body.SyntaxTree).GetOperation(body, cancellationToken);

        // What a primary constructor passes to its base is all that its body has.
        while (body is PrimaryConstructorBaseTypeSyntax && operation?.Parent is { } outer)
            operation = outer;
        if (operation is not null && IsWellFormed(operation))
        {
            var flow = operation switch
            {
                IMethodBodyOperation method => ControlFlowGraph.Create(method, cancellationToken),
                IConstructorBodyOperation constructor => ControlFlowGraph.Create(constructor, cancellationToken),
                IFieldInitializerOperation field => ControlFlowGraph.Create(field, cancellationToken),
                IPropertyInitializerOperation property => ControlFlowGraph.Create(property, cancellationToken),
                IParameterInitializerOperation parameter => ControlFlowGraph.Create(parameter, cancellationToken),
                IBlockOperation { Parent: null } block => ControlFlowGraph.Create(block, cancellationToken),
                _ => null,
            };
            graph = flow is null ? null : new BodyGraph(flow, IsFatal);
        }

        return _bySyntax.GetOrAdd(body, graph);
    }

    /// <summary>The graph of a method, accessor, local function or registered lambda; null where it has no body in source.</summary>
    public BodyGraph? Of(IMethodSymbol method, CancellationToken cancellationToken)
    {
        method = method.PartialImplementationPart ?? method;
        if (_byFunction.TryGetValue(method.OriginalDefinition, out var known))
            return known;
        BodyGraph? graph = null;
        if (method.MethodKind == MethodKind.LocalFunction)
        {
            graph = OfLocalFunction(method, cancellationToken);
        }
        else if (method.MethodKind == MethodKind.LambdaMethod)
        {
            return null;
        }
        else
        {
            var syntax = method.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(cancellationToken);
            graph = syntax is null ? null : BodyOf(syntax) is { } body ? Of(body, cancellationToken) : null;
        }

        return _byFunction.GetOrAdd(method.OriginalDefinition, graph);
    }

    /// <summary>Remembers where a lambda stands, so that it can be followed when it is invoked.</summary>
    public BodyGraph? Register(ControlFlowGraph parent, IFlowAnonymousFunctionOperation function) =>
        _byFunction.GetOrAdd(function.Symbol, _ => new BodyGraph(parent.GetAnonymousFunctionControlFlowGraph(function), IsFatal));

    /// <summary>The operation whose place a flow capture stands for, where there is exactly one.</summary>
    public IOperation? CapturedBy(ControlFlowGraph graph, CaptureId id)
    {
        var captures = _captures.GetOrAdd(graph, g => g.Blocks
            .SelectMany(b => b.Operations)
            .OfType<IFlowCaptureOperation>()
            .ToLookup(c => c.Id, c => c.Value));
        var found = captures[id].Take(2).ToArray();
        return found.Length == 1 ? found[0] : null;
    }

    /// <summary>The capture is one of several places that a <c>ref</c> chooses between: <c>ref flag ? ref head : ref tail</c>.</summary>
    public bool IsCapturedByReference(ControlFlowGraph graph, CaptureId id) =>
        _chosen.GetOrAdd(graph, FindChosen).Contains(id);

    /// <summary>The capture is a place that waits for its new value: the element in <c>slots[n++] = isLate ? late : early</c> is not read.</summary>
    public bool IsOnlyWritten(ControlFlowGraph graph, CaptureId id) =>
        _written.GetOrAdd(graph, FindWritten).Contains(id);

    /// <summary>The capture is a place that is read and written: <c>slot ??= …</c>.</summary>
    public bool IsWritten(ControlFlowGraph graph, CaptureId id) =>
        _targets.GetOrAdd(graph, FindTargets).Contains(id);

    private static HashSet<CaptureId> FindTargets(ControlFlowGraph graph) =>
        new(graph.Blocks.SelectMany(BodyGraph.OperationsOf).SelectMany(o => o.DescendantsAndSelf()).OfType<IFlowCaptureReferenceOperation>()
            .Where(r => r.Parent is IAssignmentOperation assignment && assignment.Target == r).Select(r => r.Id));

    private static HashSet<CaptureId> FindWritten(ControlFlowGraph graph) =>
        new(graph.Blocks.SelectMany(BodyGraph.OperationsOf).SelectMany(o => o.DescendantsAndSelf()).OfType<IFlowCaptureReferenceOperation>()
            .GroupBy(r => r.Id).Where(g => g.All(r => r.Parent is ISimpleAssignmentOperation { IsRef: false } assignment && assignment.Target == r)).Select(g => g.Key));

    private static HashSet<CaptureId> FindChosen(ControlFlowGraph graph)
    {
        var operations = graph.Blocks.SelectMany(BodyGraph.OperationsOf).ToArray();
        var several = new HashSet<CaptureId>(operations.OfType<IFlowCaptureOperation>().GroupBy(c => c.Id).Where(g => g.Count() > 1).Select(g => g.Key));
        if (several.Count > 0)
        {
            several.IntersectWith(operations.SelectMany(o => o.DescendantsAndSelf()).OfType<IFlowCaptureReferenceOperation>()
                .Where(r => r.Parent is ISimpleAssignmentOperation assignment && (assignment.IsRef || assignment.Target == r) ||
                            r.Parent is IArgumentOperation { Parameter.RefKind: RefKind.Ref or RefKind.Out })
                .Select(r => r.Id)
                .Concat(operations.OfType<IFlowCaptureOperation>().Where(c => c.Value.Syntax.Parent is RefExpressionSyntax).Select(c => c.Id)));
        }

        return several;
    }

    /// <summary>A private helper that ends the process, <c>static void Die() => Environment.Exit(3);</c>, whichever way it goes.</summary>
    public bool IsFatal(IMethodSymbol method)
    {
        return Evaluator.IsPrivate(method) && _fatal.GetOrAdd(method.OriginalDefinition, _ => Ends(method.OriginalDefinition, 3));

        bool Ends(IMethodSymbol helper, int depth) =>
            helper is { IsAsync: false, IsVirtual: false, IsAbstract: false, IsOverride: false, DeclaringSyntaxReferences.Length: 1 } && Evaluator.IsPrivate(helper) &&
            depth > 0 && NamesReachedFrom(helper) is var names && (names.Contains("FailFast") || names.Contains("Exit")) &&
            Of(helper, CancellationToken.None) is { IsIterator: false } body && body.AlwaysComesTo(next => BodyGraph.EndsProcess(next) || Ends(next.OriginalDefinition, depth - 1));
    }

    /// <summary>The method, or private code that it calls, has a <c>throw</c>.</summary>
    public bool MayThrow(IMethodSymbol method, CancellationToken cancellationToken)
    {
        return _throwing.GetOrAdd(method.OriginalDefinition, _ => Throws(method, new HashSet<ISymbol>(SymbolEqualityComparer.Default)));

        bool Throws(IMethodSymbol called, HashSet<ISymbol> seen) =>
            seen.Add(called.OriginalDefinition) && Of(called, cancellationToken) is { } body &&
            (body.Throws || body.Callees.Any(next => Evaluator.IsPrivate(next) && Throws(next, seen)));
    }

    /// <summary>The names in the method, and in the members of its type that it leads to.</summary>
    public HashSet<string> NamesReachedFrom(IMethodSymbol method) => _namesReached.GetOrAdd(method, _ => CalledMembers.NamesIn([method], method.ContainingType, CancellationToken.None));

    /// <inheritdoc cref="CalledMembers.DisposedBy"/>
    public HashSet<string> DisposedBy(IMethodSymbol disposal) => _disposed.GetOrAdd(disposal, CalledMembers.DisposedBy);

    /// <summary>The source of the member shows that it leaves entries out: <c>Uncached => Entries.Where(…)</c>. A prefix, <c>_slots[.._used]</c>, is all that there is.</summary>
    public bool Selects(IMethodSymbol getter) => _selecting.GetOrAdd(getter.OriginalDefinition, static member => member.DeclaringSyntaxReferences.SelectMany(source => source.GetSyntax().DescendantNodes()).Any(node =>
        (node is YieldStatementSyntax && node.Ancestors().Any(around => around is IfStatementSyntax)) ||
        node is WhereClauseSyntax or MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Where" or "FindAll" or "Skip" or "SkipWhile" or "TakeWhile" }));

    /// <summary>See <see cref="Statistics"/>.</summary>
    public bool IsStatistic(ISymbol member) => _statistics.GetOrAdd(member.OriginalDefinition, Statistics.Include);

    /// <summary>The type sets its field or property not only while an instance is made.</summary>
    public bool IsSetInMembers(ISymbol member) =>
        _setInMembers.GetOrAdd(member.OriginalDefinition, static set => set.ContainingType.DeclaringSyntaxReferences
            .SelectMany(type => type.GetSyntax().DescendantNodes())
            .Any(node => WrittenBy(node) is { } target && MemberNames.WrittenIn(target) == CapturedParameters.NameOf(set) && node.FirstAncestorOrSelf<SyntaxNode>(static outer => outer is ConstructorDeclarationSyntax or InitializerExpressionSyntax) is null));

    /// <summary>The file's code asks whether something of the name is null.</summary>
    public bool IsAskedForNull(SyntaxTree tree, string name, MemoryContracts contracts) =>
        _askedForNull.TryGetValue((tree, name), out var isAsked) ? isAsked : _askedForNull.GetOrAdd((tree, name), NullTests.Ask(tree.GetRoot(), name, contracts.MayMatter));

    /// <summary>Some code of the file asks of what type a value is.</summary>
    public bool AsksForTypes(SyntaxTree tree) => _asksForTypes.GetOrAdd(tree, static file => TypeTests.IsIn(file.GetRoot()));

    private static ExpressionSyntax? WrittenBy(SyntaxNode node) => node switch
    {
        AssignmentExpressionSyntax assignment => assignment.Left,
        PostfixUnaryExpressionSyntax { RawKind: not (int)SyntaxKind.SuppressNullableWarningExpression } step => step.Operand,
        PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PreIncrementExpression or (int)SyntaxKind.PreDecrementExpression } step => step.Operand,
        ArgumentSyntax { RefKindKeyword.RawKind: (int)SyntaxKind.RefKeyword or (int)SyntaxKind.OutKeyword } argument => argument.Expression,
        _ => null,
    };

    public SemanticModel ModelOf(SyntaxTree tree) =>
#pragma warning disable RS1030 // Callees stand in other files than the one being analysed; their models are made once for all of them.
        _models.GetOrAdd(tree, t => compilation.GetSemanticModel(t));
#pragma warning restore RS1030

    /// <summary>The node whose operation is the root of the member's body.</summary>
    public static SyntaxNode? BodyOf(SyntaxNode declaration) => declaration switch
    {
        BaseMethodDeclarationSyntax { Body: null, ExpressionBody: null } => null,
        BaseMethodDeclarationSyntax method => method,
        AccessorDeclarationSyntax { Body: null, ExpressionBody: null } => null,
        AccessorDeclarationSyntax accessor => accessor,
        ArrowExpressionClauseSyntax arrow => arrow,
        PropertyDeclarationSyntax { ExpressionBody: { } arrow } => arrow,
        IndexerDeclarationSyntax { ExpressionBody: { } arrow } => arrow,
        CompilationUnitSyntax unit => unit,
        _ => null,
    };

    /// <summary>The graph of the code that declares the function, also of a lambda that has not been come to yet.</summary>
    private BodyGraph? AroundOf(IMethodSymbol function, CancellationToken cancellationToken)
    {
        if (function.ContainingSymbol is not IMethodSymbol container)
            return null;
        if (Of(container, cancellationToken) is var known && (known is not null || container.MethodKind != MethodKind.LambdaMethod))
            return known;
        var outer = AroundOf(container, cancellationToken)?.Graph;
        var made = outer?.Blocks.SelectMany(BodyGraph.OperationsOf).SelectMany(operation => operation.DescendantsAndSelf()).OfType<IFlowAnonymousFunctionOperation>()
            .FirstOrDefault(lambda => SymbolEqualityComparer.Default.Equals(lambda.Symbol, container));
        return made is null ? null : Register(outer!, made);
    }

    private BodyGraph? OfLocalFunction(IMethodSymbol function, CancellationToken cancellationToken)
    {
        if (AroundOf(function, cancellationToken) is not { } parent)
            return null;
        var definition = function.OriginalDefinition;
        return parent.Graph.LocalFunctions.Contains(definition, SymbolEqualityComparer.Default)
            ? new BodyGraph(parent.Graph.GetLocalFunctionControlFlowGraph(definition, cancellationToken), IsFatal)
            : null;
    }

    /// <summary>
    /// Whether the compiler finds an error in the node. It binds the bodies once more for that, so this is asked only where something is to be said.
    /// </summary>
    public bool HasErrors(SyntaxNode node, CancellationToken cancellationToken)
    {
        var tree = node.SyntaxTree;
        foreach (var diagnostic in tree.GetDiagnostics(node).Concat(ModelOf(tree).GetMethodBodyDiagnostics(node.FullSpan, cancellationToken)))
        {
            if (diagnostic.Severity != DiagnosticSeverity.Error || diagnostic.DefaultSeverity != DiagnosticSeverity.Error)
                continue;
            if (node is not CompilationUnitSyntax || node.FindNode(diagnostic.Location.SourceSpan).FirstAncestorOrSelf<GlobalStatementSyntax>() is not null)
                return true;
        }

        return false;
    }

    /// <summary>Nothing in the body is missing or of an unknown type.</summary>
    private static bool IsWellFormed(IOperation body) =>
        body.DescendantsAndSelf().All(o => o is not IInvalidOperation && o.Type is not { TypeKind: TypeKind.Error });
}
