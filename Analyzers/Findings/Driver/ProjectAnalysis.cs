using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Inference;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>The way in. It infers the contracts of a project once, and then checks groups of files. Thread-safe.</summary>
/// <remarks>All groups share the lowered code and the checks of members, so they are checked one at a time.</remarks>
/// <param name="compilation">The project.</param>
/// <param name="contracts">Its attributes and annotations.</param>
/// <param name="annotations">What the annotations come from. Two analyses with equal sources may share work.</param>
internal sealed class ProjectAnalysis(
    Compilation compilation,
    MemoryContracts contracts,
    IEnumerable<object>? annotations = null
)
{
    private readonly Project _project = new(compilation, contracts);
    private readonly object[] _settings = [compilation.Options, .. compilation.References, .. annotations ?? []];
    private readonly object _gate = new();
    private readonly Dictionary<FlowOptions, MemberChecks> _checks = [];
    private LoweringContext? _shared;
    private volatile InferredContracts? _inferred;

    public Statistics Statistics => _project.Statistics;

    /// <inheritdoc cref="Project.ModelOf"/>
    public SemanticModel ModelOf(SyntaxTree tree) => _project.ModelOf(tree);

    /// <summary>Whether the files of a group surely have no copies. This is much cheaper than a check.</summary>
    public bool IsUnrelated(FileGroup group, CancellationToken cancellation) =>
        _inferred is null && InferenceFootprint.RulesOut(group, _project, _settings, cancellation);

    /// <summary>A new context that knows the inferred contracts, and that belongs to the caller.</summary>
    public LoweringContext Context(CancellationToken cancellation) =>
        new(_project, WithSharedCode(shared => shared.Inferred, cancellation), cancellation);

    /// <summary>Checks a group. While other threads use this analysis, only <paramref name="read"/> may use the check.</summary>
    public T Check<T>(FileGroup group, FlowOptions options, Func<GroupCheck, T> read, CancellationToken cancellation) =>
        WithSharedCode(
            shared =>
            {
                if (!_checks.TryGetValue(options, out var members))
                    _checks[options] = members = new(shared, options);
                return read(new(group, members));
            },
            cancellation
        );

    private T WithSharedCode<T>(Func<LoweringContext, T> work, CancellationToken cancellation)
    {
        lock (_gate)
        {
            cancellation.ThrowIfCancellationRequested();
            try
            {
                var context = _shared ??= new(_project, _inferred ?? InferredContracts.None, cancellation);
                context.Cancellation = cancellation;

                // A failure is a result too, so that each rule and file does not repeat it.
                if (_inferred is null && Failures.Catch(() => Infer(context)) is { } reason)
                    _shared = new(_project, new() { Failure = reason }, cancellation);
                _inferred = _shared.Inferred;
                return work(_shared);
            }
            catch (OperationCanceledException)
            {
                // Any table may be half filled.
                _shared = null;
                _checks.Clear();
                throw;
            }
        }
    }

    private void Infer(LoweringContext context)
    {
        var seeds = _project.Compilation.SyntaxTrees.SelectMany(tree => Candidates.Seeds(tree, context)).ToList();

        // A file that was read only to find that it has no seeds is no part of the footprint.
        context.Callees.Files.Clear();
        var inference = new ProjectInference(context, seeds);
        context.Adopt(inference.Run());
        ReportedFields.Decide([.. inference.Fields.Reported], context);
        InferenceFootprint.Record(context, _settings);
    }
}
