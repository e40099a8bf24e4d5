using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// The stages that an owner can be in, and what each of its members does in each: its typestate. They are found by running the constructors, and then every member that others can call
/// from every stage that is known, until no new one appears. So a flag means what the code makes it mean, however it is spelled.
/// </summary>
internal sealed class Life
{
    private const int MaximumStages = 32;
    private const int ShareOfWork = 16;

    private static readonly ConditionalWeakTable<Graphs, ConcurrentDictionary<(ISymbol, FlowOptions), Life?>> s_known = new();

    private readonly AnalysisContext _context;
    private readonly INamedTypeSymbol _type;
    private readonly LifeParts _parts;

    /// <summary>How many calls after its construction the object is in each stage, at the earliest.</summary>
    private readonly Dictionary<Stage, int> _depths = [];
    private readonly List<Step> _steps = [];

    private Life(AnalysisContext context, INamedTypeSymbol type, LifeParts parts) =>
        (_context, _type, _parts) = (context with { Options = context.Options with { MaxWork = context.Options.MaxWork / ShareOfWork } }, type, parts);

    /// <summary>One call: the stages in which it returns, and what it showed.</summary>
    private sealed record Step(IMethodSymbol Member, Stage From, ImmutableArray<Stage> Exits, ImmutableArray<Stage> Failures, Verdict Verdict);

    /// <summary>Null where the stages are not all known, or tell no more than the contracts of the fields.</summary>
    public static Life? Of(AnalysisContext context, INamedTypeSymbol? type) => type is null ? null :
        s_known.GetValue(context.Graphs, static _ => new()).GetOrAdd((type, context.Options), _ => LifeParts.Of(context, type) is { } parts && new Life(context, type, parts) is var life && life.Explore() ? life : null);

    /// <summary>In no stage does the member show such a fault in what an owned field held, and none is left in which the disposal misses something.</summary>
    public bool NeverShows(IMethodSymbol member, Func<SiteRecord, bool> fault) =>
        !member.IsAsync && _parts.Steps.Where(Ends).ToArray() is { Length: > 0 } disposals && disposals.All(disposal => _parts.Owned.All(owned => Discharges(disposal, owned) == true)) &&
        StepsOf(member) is { Length: > 0 } steps && !steps.Any(step => step.Verdict.Records.Any(seen => seen.Site.Kind == SiteKind.OwnedField && fault(seen.Record)));

    /// <summary>Whether the disposal leaves nothing to do of the field: in every stage, or surely not in one that a single call leads to; else null.</summary>
    public bool? Discharges(IMethodSymbol disposal, ISymbol owned)
    {
        var field = _parts.Owned.IndexOf(owned, 0, SymbolEqualityComparer.Default);
        if (field < 0 || StepsOf(disposal) is not { Length: > 0 } steps)
            return null;
        if (steps.Any(step => _depths[step.From] <= 1 && !step.From.Flags.Contains(Value.This) && step.Exits.Length > 0 && step.Exits.All(IsOwed)))
            return false;
        return steps.Any(step => step.Exits.Concat(step.Failures).Any(IsOwed) || step.Verdict.LosesContents) ? null : true;

        bool IsOwed(Stage stage) => DutiesOf(stage, field) != 0;
    }

    /// <summary>What the member has done to a field that it leaves as it is, the disposal surely does again, whatever flags the member has set.</summary>
    public bool IsDoneAgain(IMethodSymbol member) => StepsOf(member).Any(step => _depths[step.From] <= 1 && step.Exits.Any(after => Enumerable.Range(0, _parts.Owned.Length).Any(field =>
        after.Fields[field] != default && (DutiesOf(step.From, field) & ~DutiesOf(after, field)) is not 0 and var done &&
        _parts.Steps.Where(Ends).Any(disposal => disposal.Parameters.IsEmpty && Try(disposal, after with { Fields = step.From.Fields }) is { Exits.Length: > 0 } again && again.Exits.All(end => (done & ~DutiesOf(end, field)) != 0)))));

    private static bool Ends(IMethodSymbol member) => Evaluator.IsDisposal(member) && member.Name != "Close";

    private Step[] StepsOf(IMethodSymbol member) => [.. _steps.Where(step => SymbolEqualityComparer.Default.Equals(step.Member, member))];

    /// <summary>What was reported as a number and given back so needs no other release.</summary>
    private int DutiesOf(Stage stage, int field) => stage.Fields[field] is var content &&
        _context.Contracts.HasReleaseHalf(CopyTypeOf(field)) && !(content.Release.HasFlag(ReleaseStates.AsNumber) && (content.Dangling | content.NonDangling) == PortionStates.ReportedAsNumber)
        ? content.Duties
        : content.Duties & 3;

    private ITypeSymbol? CopyTypeOf(int field) => _context.Shapes.OfOwned(_parts.Owned[field].HeldType()).Innermost is var shape && shape.Kind == ShapeKind.Tuple
        ? shape.Parts.FirstOrDefault(part => part.Shape.HasCopies).Shape?.Type
        : shape.Type;

    private bool Explore()
    {
        var declared = new Stage(_parts.Flags.Select(FirstValueOf).ToImmutableArray(), _parts.Owned.Select(FirstContentOf).ToImmutableArray());
        var pending = new Queue<Stage>();
        foreach (var constructor in _type.InstanceConstructors)
        {
            var hasBody = constructor.DeclaringSyntaxReferences is [var source] && source.GetSyntax(_context.CancellationToken) is ConstructorDeclarationSyntax;
            if ((hasBody ? Try(constructor, declared)?.Exits : [declared]) is not { } made)
                return false;
            Add(made, depth: 0);
        }

        while (pending.Count > 0)
        {
            var stage = pending.Dequeue();
            foreach (var member in _parts.Steps)
            {
                if (_depths.Count > MaximumStages || Try(member, stage) is not { } step)
                    return false;
                _steps.Add(step);
                if (Ends(member))
                    continue;
                Add(step.Exits, _depths[stage] + 1);
                Add(step.Failures, _depths[stage] + 2);
            }
        }

        // A field that nothing ever fills stands for one that is filled somehow.
        return Enumerable.Range(0, _parts.Owned.Length).All(field => _depths.Keys.Any(stage => DutiesOf(stage, field) != 0)) &&
               (!_parts.Flags.IsEmpty || _depths.Keys.Any(stage => stage.Fields.Any(content => content is { Dangling: PortionStates.ReportedAsNumber, Release: ReleaseStates.Owned })));

        void Add(ImmutableArray<Stage> stages, int depth)
        {
            foreach (var stage in stages.Where(stage => !_depths.ContainsKey(stage)))
            {
                _depths.Add(stage, depth);
                pending.Enqueue(stage);
            }
        }
    }

    private Value FirstValueOf(ISymbol flag) => Evaluator.InitializerOf(flag, _context.CancellationToken) switch
    {
        null => flag.HeldType().SpecialType == SpecialType.System_Boolean ? Value.False : Value.Zero,
        var first => FlagWrites.ConstantIn(first, _context.Graphs.ModelOf) is { } constant ? Evaluator.Constant(constant) : Value.This,
    };

    private Content FirstContentOf(ISymbol owned) => Evaluator.InitializerOf(owned, _context.CancellationToken) switch
    {
        null when !owned.IsImplicitlyDeclared => default,
        CollectionExpressionSyntax { Elements.Count: 0 } => default,
        BaseObjectCreationExpressionSyntax { ArgumentList: null or { Arguments.Count: 0 }, Initializer: null } when _context.Shapes.OfOwned(owned.HeldType()).Kind == ShapeKind.Collection => default,
        { } first when FlagWrites.IsDefault(first, null) => default,
        _ => Content.Owning(_context.Contracts.For(owned).Owns!.Value.Portion),
    };

    /// <summary>Null where the member cannot be followed path by path, or leaves copies in one field that differ in what is owed.</summary>
    private Step? Try(IMethodSymbol member, Stage from)
    {
        if (_context.Graphs.Of(member, _context.CancellationToken) is not { IsIterator: false } body)
            return null;
        var verdict = new Verdict();
        var evaluator = new Evaluator(_context, verdict, new Identities());
        var frame = new Frame(member, member, body, null, null) { FollowsDisposal = true, OwnerType = _type };
        try
        {
            var result = evaluator.Run(frame, [evaluator.EnterAt(frame, _parts, from)]);
            var exits = evaluator.HandOutOutputs(frame, result.Normal).Select(exit => evaluator.StageOf(exit, _parts)).Distinct().ToArray();
            var failures = result.Thrown.Where(exit => exit.Thrown.IsExplicit || _context.Options.AllExceptions).Select(exit => evaluator.StageOf(exit.State, _parts)).Distinct().ToArray();
            evaluator.JudgeTakenOut(frame, result);
            return evaluator.HasBlurred || exits.Contains(null) || failures.Contains(null) ? null : new Step(member, from, [.. exits!], [.. failures!], verdict);
        }
        catch (Exception stopped) when (stopped is WorkExceededException or InsufficientExecutionStackException)
        {
            return null;
        }
    }
}
