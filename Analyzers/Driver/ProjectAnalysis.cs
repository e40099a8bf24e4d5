using System.Collections.Concurrent;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Inference;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Options;
using MemTrace.Analyzers.Threading;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>The way in. It infers the contracts of a project once, and then checks groups of files. Thread-safe.</summary>
internal sealed class ProjectAnalysis
{
    private readonly ConcurrentDictionary<FlowOptions, Yields> _yields = new();
    private readonly Project _project;
    private readonly CancellableLazy<InferredContracts> _inferred;
    private readonly object[] _settings;
    private volatile bool _hasInferred;

    /// <param name="compilation">The project.</param>
    /// <param name="contracts">Its attributes and annotations.</param>
    /// <param name="annotations">What the annotations come from. Two analyses with equal sources may share work.</param>
    public ProjectAnalysis(Compilation compilation, MemoryContracts contracts, IEnumerable<object>? annotations = null)
    {
        _project = new(compilation, contracts);
        _inferred = new(TryInfer);
        _settings = [compilation.Options, .. compilation.References, .. annotations ?? []];
    }

    public Statistics Statistics => _project.Statistics;

    /// <summary>Whether the files of a group surely have no copies. This is much cheaper than a check.</summary>
    public bool IsUnrelated(FileGroup group, CancellationToken cancellation) =>
        !_hasInferred && InferenceFootprint.RulesOut(group, _project, _settings, cancellation);

    /// <summary>A new context that knows the inferred contracts.</summary>
    public LoweringContext Context(CancellationToken cancellation) =>
        new(_project, _inferred.Get(cancellation), cancellation);

    public GroupCheck Check(FileGroup group, FlowOptions options, CancellationToken cancellation) =>
        new(
            group,
            new MemberChecks(Context(cancellation), _yields.GetOrAdd(options, _ => new()), options.AllExceptions)
        );

    /// <summary>A failure is a result too, so that each rule and file does not repeat it.</summary>
    private InferredContracts TryInfer(CancellationToken cancellation)
    {
        var inferred = InferredContracts.None;
        return Failures.Catch(() => inferred = Infer(cancellation)) is { } reason
            ? new() { Failure = reason }
            : inferred;
    }

    private InferredContracts Infer(CancellationToken cancellation)
    {
        var context = new LoweringContext(_project, InferredContracts.None, cancellation);

        // A file that is read only to find that it has no seeds is no part of the footprint.
        var seeding = new LoweringContext(_project, InferredContracts.None, cancellation);
        var inference = new ProjectInference(
            context,
            _project.Compilation.SyntaxTrees.SelectMany(tree => Candidates.Seeds(tree, seeding))
        );
        var inferred = inference.Run();
        ReportedFields.Decide([.. inference.Fields.Reported], inferred, () =>
            new(new(_project, inferred, cancellation), new(), allExceptions: false)
        );
        InferenceFootprint.Record(context, inferred, _settings);
        _hasInferred = true;
        return inferred;
    }
}
