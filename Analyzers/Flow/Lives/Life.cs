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

    // By context: one that was cancelled must not stop those after it.
    private static readonly ConditionalWeakTable<Graphs, ConcurrentDictionary<(ISymbol, AnalysisContext), Life?>> s_known = new();

    private readonly AnalysisContext _context;
    private readonly INamedTypeSymbol _type;
    private readonly LifeParts _parts;
    private readonly IMethodSymbol[] _members;
    private readonly List<Step> _steps = [];
    private readonly ConcurrentDictionary<IMethodSymbol, bool> _isDoneAgain = new(SymbolEqualityComparer.Default);

    /// <summary>
    /// The stages that surely come about: no call fills a field but the first, and none does anything twice. Another history, <c>Close(); Set(next);</c>, may be a misuse that nobody writes.
    /// </summary>
    private readonly HashSet<Stage> _usual = [];

    private Life(AnalysisContext context, INamedTypeSymbol type, LifeParts parts, IMethodSymbol[] members) =>
        (_context, _type, _parts, _members) = (context with { Options = context.Options with { MaxWork = context.Options.MaxWork / ShareOfWork } }, type, parts, members);

    /// <summary>One call: the stages in which it returns, those in which it throws, and what it showed.</summary>
    private sealed record Step(Frame Call, Stage From, ImmutableArray<Stage> Exits, ImmutableArray<Stage> Failures, Verdict Verdict)
    {
        public bool Fills => Verdict.Records.Any(seen => seen.Site.Kind != SiteKind.OwnedField);

        public bool Repeats => Shows(record => record.ReportedTwice.Count + record.ReleasedTwice.Count > 0);

        public bool Shows(Func<SiteRecord, bool> fault) => Verdict.Records.Any(seen => seen.Site.Kind == SiteKind.OwnedField && fault(seen.Record));
    }

    /// <summary>In whichever stage the object is disposed, nothing is left to do.</summary>
    private bool EndsWell => _members.Where(Ends).ToArray() is { Length: > 0 } disposals && disposals.All(disposal => _parts.Owned.All(owned => Discharges(disposal, owned) == true));

    /// <summary>Whatever is called in whichever order, each copy is discharged once.</summary>
    public bool DischargesOnce => EndsWell && !_steps.Exists(step => step.Repeats);

    /// <summary>Null where the stages are not all known, or tell no more than the contracts of the fields.</summary>
    public static Life? Of(AnalysisContext context, INamedTypeSymbol? type) => type is null ? null : Of(context, type, null);

    /// <summary>The same, of a type that has flags; most have none, and cost nothing.</summary>
    public static Life? OfFlagged(AnalysisContext context, INamedTypeSymbol type) => new LifeParts(context, type) is { Flags.IsEmpty: false } parts ? Of(context, type, parts) : null;

    /// <summary>In no stage does the member show such a fault in what an owned field held, and none is left in which the disposal misses something.</summary>
    public bool NeverShows(IMethodSymbol member, Func<SiteRecord, bool> fault) =>
        !member.IsAsync && EndsWell && StepsOf(member) is { Length: > 0 } steps && !steps.Any(step => step.Shows(fault));

    /// <summary>Whether the disposal leaves nothing to do of the field: in every stage, or surely not in a usual one; else null.</summary>
    public bool? Discharges(IMethodSymbol disposal, ISymbol owned)
    {
        var field = _parts.Owned.IndexOf(owned, 0, SymbolEqualityComparer.Default);
        if (field < 0 || StepsOf(disposal) is not { Length: > 0 } steps)
            return null;
        if (steps.Any(step => IsUsual(step.From) && step.Exits.Length > 0 && step.Exits.All(IsOwed)))
            return false;
        return steps.Any(step => step.Exits.Concat(step.Failures).Any(IsOwed) || step.Verdict.LosesContents) ? null : true;

        bool IsOwed(Stage stage) => DutiesOf(stage, field) != Duties.None;
    }

    /// <summary>What the member has done to a field that it leaves as it is, the disposal surely does again, whatever flags the member has set.</summary>
    public bool IsDoneAgain(IMethodSymbol member) => _isDoneAgain.GetOrAdd(member, _ =>
        StepsOf(member).Any(step => _usual.Contains(step.From) && step.Exits.Any(after => _members.Where(Ends).Any(disposal => SurelyRepeats(disposal, after, step.From.Fields)))));

    /// <summary>Where the disposal surely does again what was done before: a call of it that shows so.</summary>
    public (Frame Call, Verdict Verdict)? Repeating() =>
        _steps.Find(step => Ends(step.Call.Method!) && step.Repeats && IsUsual(step.From) && SurelyRepeats(step.Call.Method!, step.From, _parts.Owned.Select(Owning).ToImmutableArray())) is { } found ? (found.Call, found.Verdict) : null;

    /// <param name="before">What was to do once; with that in the fields, each way through the disposal does something that the stage has behind it.</param>
    private bool SurelyRepeats(IMethodSymbol disposal, Stage stage, EquatableArray<Content> before) => Enumerable.Range(0, before.Length).Any(field =>
        stage.Fields[field] != default && (DutiesOf(stage with { Fields = before }, field) & ~DutiesOf(stage, field)) is not Duties.None and var done &&
        Try(disposal, stage with { Fields = before }) is { Exits.Length: > 0 } again && again.Exits.All(end => (done & ~DutiesOf(end, field)) != Duties.None));

    private bool IsUsual(Stage stage) => _usual.Contains(stage) && !stage.Flags.Contains(Stage.Unknown);

    private Content Owning(ISymbol owned) => Content.Owning(_context.Contracts.For(owned).Owns!.Value.Portion);

    private static bool Ends(IMethodSymbol member) => Evaluator.IsDisposal(member) && member.Name != "Close";

    private Step[] StepsOf(IMethodSymbol member) => [.. _steps.Where(step => SymbolEqualityComparer.Default.Equals(step.Call.Method, member))];

    /// <summary>What was reported as a number and given back so needs no other release.</summary>
    private Duties DutiesOf(Stage stage, int field) => stage.Fields[field] is var content &&
        _context.Contracts.HasReleaseHalf(CopyTypeOf(field)) && !(content.Release.HasFlag(ReleaseStates.AsNumber) && (content.Dangling | content.NonDangling) == PortionStates.ReportedAsNumber)
        ? content.Duties
        : content.Duties & ~Duties.Release;

    private ITypeSymbol? CopyTypeOf(int field) => _context.Shapes.OfOwned(_parts.Owned[field].HeldType()).Innermost is var shape && shape.Kind == ShapeKind.Tuple
        ? shape.Parts.FirstOrDefault(part => part.Shape.HasCopies).Shape?.Type
        : shape.Type;

    private static Life? Of(AnalysisContext context, INamedTypeSymbol type, LifeParts? parts) =>
        s_known.GetValue(context.Graphs, static _ => new()).GetOrAdd((type, context), _ => Find(context, type, parts ?? new LifeParts(context, type)));

    private static Life? Find(AnalysisContext context, INamedTypeSymbol type, LifeParts parts)
    {
        var life = parts.FindSteps() is { } members ? new Life(context, type, parts, members) : null;
        return life?.Explore() == true ? life : null;
    }

    private bool Explore()
    {
        var declared = new Stage(_parts.Flags.Select(FirstValueOf).ToImmutableArray(), _parts.Owned.Select(FirstContentOf).ToImmutableArray());
        var known = new HashSet<Stage>();
        var pending = new Queue<Stage>();
        foreach (var constructor in _type.InstanceConstructors)
        {
            var hasBody = constructor.DeclaringSyntaxReferences is [var source] && source.GetSyntax(_context.CancellationToken) is ConstructorDeclarationSyntax;
            if ((hasBody ? Try(constructor, declared)?.Exits : [declared]) is not { } made)
                return false;
            _usual.UnionWith(made);
            Add(made);
        }

        while (pending.Count > 0)
        {
            var stage = pending.Dequeue();
            foreach (var member in _members)
            {
                if (known.Count > MaximumStages || Try(member, stage) is not { } step)
                    return false;
                _steps.Add(step);
                if (!Ends(member))
                    Add(step.Exits.AddRange(step.Failures));
            }
        }

        FindUsual();

        // A field that nothing ever fills stands for one that is filled somehow.
        return Enumerable.Range(0, _parts.Owned.Length).All(field => known.Any(stage => DutiesOf(stage, field) != Duties.None)) &&
               (!_parts.Flags.IsEmpty || known.Any(stage => stage.Fields.Any(content => content is { Dangling: PortionStates.ReportedAsNumber, Release: ReleaseStates.Owned })));

        void Add(ImmutableArray<Stage> stages)
        {
            foreach (var stage in stages.Where(known.Add))
                pending.Enqueue(stage);
        }
    }

    private void FindUsual()
    {
        var calls = _steps.Where(step => !Ends(step.Call.Method!) && !step.Repeats).ToArray();
        for (var isFirst = true; ; isFirst = false)
        {
            var next = calls.Where(step => _usual.Contains(step.From) && (isFirst || !step.Fills)).SelectMany(step => _context.Options.AllExceptions ? step.Exits : step.Exits.AddRange(step.Failures)).Except(_usual).ToArray();
            if (next.Length == 0)
                return;
            _usual.UnionWith(next);
        }
    }

    private Value FirstValueOf(ISymbol flag) => Evaluator.InitializerOf(flag, _context.CancellationToken) switch
    {
        null => FirstDisposal.DefaultOf(flag.HeldType()),
        var first when LifeParts.IsThereOrNot(flag) => FlagWrites.IsDefault(first, null) && first is not LiteralExpressionSyntax { Token.Value: not null } ? Value.Null
            : first is BaseObjectCreationExpressionSyntax || _context.Graphs.ModelOf(first.SyntaxTree).GetTypeInfo(first, _context.CancellationToken).Nullability.FlowState == NullableFlowState.NotNull ? Stage.Something
            : Stage.Unknown,
        var first => FlagWrites.ConstantIn(first, _context.Graphs.ModelOf) is { } constant ? Evaluator.Constant(constant) : Stage.Unknown,
    };

    private Content FirstContentOf(ISymbol owned) => Evaluator.InitializerOf(owned, _context.CancellationToken) switch
    {
        null when !owned.IsImplicitlyDeclared => default,
        CollectionExpressionSyntax { Elements.Count: 0 } => default,
        BaseObjectCreationExpressionSyntax { ArgumentList: null or { Arguments.Count: 0 }, Initializer: null } when _context.Shapes.OfOwned(owned.HeldType()).Kind == ShapeKind.Collection => default,
        { } first when FlagWrites.IsDefault(first, null) => default,
        _ => Owning(owned),
    };

    /// <summary>Null where the member cannot be followed path by path, or leaves copies in one field that differ in what is owed.</summary>
    private Step? Try(IMethodSymbol member, Stage from) => OwnerRun.Of(_context, _type, member)?.Ask(run =>
    {
        var (evaluator, frame) = (run.Evaluator, run.Frame);
        var result = run.From(evaluator.EnterAt(frame, _parts, from));
        var returned = evaluator.HandOutOutputs(frame, result.Normal);
        var exits = returned.Select(exit => evaluator.StageOf(exit, _parts)).Distinct().ToArray();
        var failures = result.Thrown.Where(exit => exit.Thrown.IsExplicit || _context.Options.AllExceptions).Select(exit => evaluator.StageOf(exit.State, _parts)).Distinct().ToArray();
        evaluator.JudgeTakenOut(frame, returned.Concat(result.Thrown.Select(exit => exit.State)));
        return evaluator.HasBlurred || exits.Contains(null) || failures.Contains(null) ? null : new Step(frame, from, [.. exits!], [.. failures!], run.Verdict);
    });
}
