using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>All inputs of a project's holder analysis at one time.</summary>
/// <param name="Compilation">The project as the editor has it.</param>
/// <param name="Options">Its additional files and build properties.</param>
/// <param name="Linked">What is made of both.</param>
internal sealed record Snapshot(Compilation Compilation, AnalyzerOptions Options, LinkedProjects Linked)
{
    public List<SyntaxTree> Files { get; } =
    [.. Linked.Projects.SelectMany(project => project.Compilation.SyntaxTrees)];

    /// <summary>Whether two compilations are equal, apart from their files and references.</summary>
    public static bool HaveSameOptions(Compilation one, Compilation other) =>
        one.AssemblyName == other.AssemblyName
        // Each request chooses this option for itself.
        && one.Options.WithReportSuppressedDiagnostics(false)
            .Equals(other.Options.WithReportSuppressedDiagnostics(false));

    /// <summary>The edits that lead to a later snapshot. Null if its settings or declarations may differ.</summary>
    /// <param name="later">That snapshot.</param>
    /// <param name="graph">An empty graph of its projects, or of the lower ones. Only their declarations matter.</param>
    /// <param name="symbols">Leads to the symbols of those.</param>
    public FileEdits? EditsTo(Snapshot later, FlowGraph graph, SymbolMap symbols) =>
        HasSettingsOf(later)
        && DifferOnlyInLinkedFiles(Compilation, later.Compilation, compared: [])
        && FileEdits.Between(Files, later.Files, graph.Cancellation) is { } edits
        && !edits
            .In(graph.Projects)
            .SelectMany(edit => edit.Bodies)
            .Any(body => MayChangeDeclarations(body.Before, symbols))
            ? edits
            : null;

    private static IEnumerable<(T Before, T After)> Changes<T>(IEnumerable<T> before, IEnumerable<T> after)
        where T : class => before.Zip(after, ValueTuple.Create).Where(pair => pair.Item1 != pair.Item2);

    private static object SettingsOf(SourceProject project) =>
        (
            project.Compilation.AssemblyName,
            project.Compilation.SyntaxTrees.Count(),
            project.Contracts?.ChecksPools,
            project.IsTest,
            project.IsForNativeAot,
            project.ChecksLibraryCaches
        );

    /// <summary>
    /// A body completes the contract of an annotated member: see <see cref="RefParameters"/> and <see cref="BackingFields"/>. It also
    /// gives its type a field, if it captures a parameter of the primary constructor or uses the keyword <c>field</c>.
    /// </summary>
    private bool MayChangeDeclarations(SyntaxNode body, SymbolMap symbols)
    {
        var member = Linked
            .OwnerOf(body.SyntaxTree)!
            .GetSemanticModel(body.SyntaxTree)
            .GetDeclaredSymbol(body.FirstAncestorOrSelf<MemberDeclarationSyntax>()!);
        return member is null
            || Linked.Projects.Any(project => project.ContractOf(member) != MemberContract.None)
            || symbols.Find(member.ContainingType) is not ITypeSymbol edited
            || !MemberNamesOf(member.ContainingType).SequenceEqual(MemberNamesOf(edited));

        static IEnumerable<string> MemberNamesOf(ITypeSymbol type) => type.GetMembers().Select(one => one.Name);
    }

    /// <summary>An editor makes new options for each snapshot, so build properties are compared by their effects.</summary>
    private bool HasSettingsOf(Snapshot other) =>
        Options.AdditionalFiles.SequenceEqual(other.Options.AdditionalFiles)
        && ReferenceFollowing.IsOn(Compilation, Options) == ReferenceFollowing.IsOn(other.Compilation, other.Options)
        && Linked.NeedsAllUndecided == other.Linked.NeedsAllUndecided
        && Linked.Projects.Select(SettingsOf).SequenceEqual(other.Linked.Projects.Select(SettingsOf));

    /// <summary>Compares the editor's compilations, because the <see cref="Linker"/> can make new references each time.</summary>
    private bool DifferOnlyInLinkedFiles(
        Compilation before,
        Compilation after,
        HashSet<(Compilation, Compilation)> compared
    )
    {
        if (before == after || !compared.Add((before, after)))
            return true;
        return HaveSameOptions(before, after)
            && before.SyntaxTrees.Count() == after.SyntaxTrees.Count()
            && before.References.Count() == after.References.Count()
            && Changes(before.SyntaxTrees, after.SyntaxTrees).All(file => Linked.OwnerOf(file.Before) is not null)
            && Changes(before.References, after.References)
                .All(reference =>
                    reference is (CompilationReference old, CompilationReference now)
                    && old.Properties.Aliases.SequenceEqual(now.Properties.Aliases)
                    && DifferOnlyInLinkedFiles(old.Compilation, now.Compilation, compared)
                );
    }
}
