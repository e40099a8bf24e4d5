using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Counters.Entries;
using MemTrace.Analyzers.Counters.Members;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>
/// What the last inference of a project has read. An edit discards all symbols, and inferring again would make each keystroke as
/// slow as a build. So a file that the inference did not read, and that would not draw its attention now, is not analyzed.
/// </summary>
/// <remarks>
/// It has no symbols, so it keeps no compilation alive. It overlooks one case: an edit that only changes how other files bind, so
/// that they now reach the edited one. The next analysis of one of those files shows that. Thread-safe.
/// </remarks>
internal sealed class InferenceFootprint
{
    /// <summary>The key is any file that was read, because a footprint is of no use once such a file has changed.</summary>
    private static readonly ConditionalWeakTable<SyntaxTree, StrongBox<InferenceFootprint>> s_latest = new();

    private readonly HashSet<SyntaxTree> _files;
    private readonly HashSet<SyntaxTree> _read;
    private readonly HashSet<string> _searched;
    private readonly HashSet<string> _owners;
    private readonly WeakReference[] _settings;

    private InferenceFootprint(LoweringContext context, IEnumerable<object> settings)
    {
        (_files, _read, _searched) = (
            [.. context.Compilation.SyntaxTrees],
            [.. context.Callees.Files],
            [.. context.Index.Searched]
        );
        _read.UnionWith(context.Inferred.Members.Select(member => EntryBuilder.SiteOf(member).Tree));
        _owners = [.. context.Inferred.OwnedFields.Keys.Select(field => field.ContainingType.Name)];
        _settings = [.. settings.Select(setting => new WeakReference(setting))];
    }

    /// <param name="context">The context in which the inference has run.</param>
    /// <param name="settings">All that the result depends on besides the files.</param>
    public static void Record(LoweringContext context, IEnumerable<object> settings)
    {
        var footprint = new InferenceFootprint(context, settings);
        if (context.Compilation.SyntaxTrees.FirstOrDefault(footprint._read.Contains) is { } key)
            s_latest.GetOrCreateValue(key).Value = footprint;
    }

    /// <summary>Whether an earlier inference shows that no copy can reach the files of a group.</summary>
    public static bool RulesOut(
        FileGroup group,
        Project project,
        IEnumerable<object> settings,
        CancellationToken cancellation
    )
    {
        var footprint = project
            .Compilation.SyntaxTrees.Select(tree => s_latest.TryGetValue(tree, out var latest) ? latest.Value : null)
            .FirstOrDefault(found => found is not null);
        var context = new LoweringContext(project, InferredContracts.None, cancellation);
        return footprint is not null
            && !group
                .Files.Select(file => file.Model.SyntaxTree)
                .Any(tree => footprint._read.Contains(tree) || Candidates.Seeds(tree, context).Any())
            && footprint.StillHolds(context, settings)
            && !footprint.MayHaveOwner(group, context)
            && !MayChangeCount(group, context);
    }

    /// <summary>The check of a counter needs no copy, so the inference may not have read its files.</summary>
    private static bool MayChangeCount(FileGroup group, LoweringContext context)
    {
        var entries = new LentEntries(new(context), context);
        return Candidates
            .Types(group, context)
            .Any(type =>
                CountingTypes.CountersOf(type, context).Any()
                || CountingTypes.GaugedNumbersOf(type, context).Any()
                || entries.BorrowersIn(type).Any()
                || DroppedOwners.CollectionsOf(type, context).Any()
            );
    }

    private bool StillHolds(LoweringContext context, IEnumerable<object> settings) =>
        _settings.Select(setting => setting.Target).SequenceEqual(settings)
        && _read.All(context.Compilation.ContainsSyntaxTree)
        && !context
            .Compilation.SyntaxTrees.Where(tree => !_files.Contains(tree))
            .Any(edited =>
                Candidates.Seeds(edited, context).Any()
                || _searched.Any(name => Mentions.TokensOf(edited, name) is not [])
            );

    /// <summary>A type is checked for the fields that it inherits, even if it names none of them.</summary>
    private bool MayHaveOwner(FileGroup group, LoweringContext context) =>
        Candidates
            .Types(group, context)
            .Any(type =>
                context.Fields.OwnedBy(type).Count > 0 || type.SelfAndBases().Any(part => _owners.Contains(part.Name))
            );
}
