using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>What <c>MemTraceRequiresCache</c> asks of a project: a <c>LendsMemory</c> or <c>TracksMemory</c> that it states itself.</summary>
internal static class OwnCache
{
    /// <summary>An attribute in its source counts, and so does a line of its files that names a member. Those of references and packages do not.</summary>
    public static bool Exists(Compilation compilation, AnalyzerOptions options, CancellationToken cancellationToken)
    {
        var properties = options.AnalyzerConfigOptionsProvider.GlobalOptions;
        var files = options.AdditionalFiles.RemoveAll(file => AnnotationFileOrigin.IsPackage(file.Path, properties));
        var annotations = ProjectAnnotations.Resolve(compilation, files, cancellationToken);
        var hasLine = annotations.Targets.Any(target =>
            target
                is { IsImported: false, Annotation.Mark.Kind: MemoryAttributeKind.Lends or MemoryAttributeKind.Tracks }
        );
        if (hasLine)
            return true;

        var sites = MemoryContracts.TryCreate(compilation, annotations, cancellationToken)?.Sites ?? [];
        return sites
            .Select(site => site.Member is INamedTypeSymbol type ? type.DelegateInvokeMethod : site.Member)
            .OfType<ISymbol>()
            .Select(MemoryContracts.WithoutLines)
            .Any(contract => Lends(contract) || Tracks(contract));
    }

    public static bool Lends(MemberContract contract) =>
        contract.Lends || contract.Parameters.Any(parameter => parameter.Lends);

    public static bool Tracks(MemberContract contract) =>
        contract.Tracks is not null || contract.Parameters.Any(parameter => parameter.Tracks is not null);
}
