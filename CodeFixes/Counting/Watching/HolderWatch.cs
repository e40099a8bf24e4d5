using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>The fix "Watch this field". It gives a sample and no exact count, so Fix All never chooses it.</summary>
internal static class HolderWatch
{
    public const string Key = "MemTrace.Holder.Watch";

    public static IEnumerable<FixProposal> Proposals(Fault fault)
    {
        if (
            EditFor(fault) is { Flaw: null } edit
            && TraceMembers.TypeIn(edit.At(DeclarationOf(fault)!).Source.Model.Compilation) is not null
        )
            yield return new("Watch this field", Key, [edit]) { NeedsReview = true };
    }

    /// <summary>The edit, also for a project that lacks the runtime. Null if the finding names no field that can be edited.</summary>
    public static SourceEdit? EditFor(Fault fault)
    {
        if (DeclarationOf(fault) is not { } declaration || fault.Source.Beside(declaration.SyntaxTree) is not { } file)
            return null;
        var isHidden =
            fault.Diagnostic.Id == Descriptors.MT1011UncountedCollection.Id
                ? AccessSlot.TypeOf(fault.Holder) is { } collection && WalkStops.MayHide(collection)
                : fault.Property(FindingProperties.HiddenFromWatch) is not null;
        var obstacle = isHidden
            ? $"{WalkStops.Reason}. Count these bytes by hand."
            : FieldObstacles.OfWatch(fault, fault.Holder!) ?? ObstacleIn(file.Document.Project);
        return obstacle is null
            ? WatchEdit.Of(fault.Source, declaration, kind: null)
            : WatchEdit.Refuse(new(fault.Source), obstacle);
    }

    /// <summary>Why no field of a project can be watched, or null.</summary>
    public static string? ObstacleIn(Project project) =>
        NativeAot.PublisherOf(project) is { } native
            ? $"{native.AssemblyName} is for Native AOT. Use a counter with a gauge."
            : SettingAgainstCode(project);

    /// <summary>Why no fix may write code in a project, or null.</summary>
    public static string? SettingAgainstCode(Project project) =>
        BuildProperties.FixesOnlyAttributes(project.AnalyzerOptions) ? "MemTraceFixes allows only attributes." : null;

    private static SyntaxNode? DeclarationOf(Fault fault) =>
        fault.KindOfHolder == HolderKind.Field
            ? fault.Holder?.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(fault.CancellationToken)
            : null;
}
