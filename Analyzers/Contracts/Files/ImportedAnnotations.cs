using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>Reads the <see cref="ExportedAnnotations"/> of a compilation's references. Thread-safe.</summary>
/// <remarks>An entry that cannot be read or names nothing is skipped. The project that has the line reports it.</remarks>
internal static class ImportedAnnotations
{
    /// <summary>An entry is resolved within its assembly, whose symbol outlives the edits to a project that references it.</summary>
    private static readonly ConditionalWeakTable<IAssemblySymbol, AnnotationTarget[]> Resolved = new();

    public static ImmutableArray<AnnotationTarget> Of(Compilation compilation, CancellationToken cancellationToken) =>
        [
            .. compilation.SourceModule.ReferencedAssemblySymbols.SelectMany(assembly =>
                From(assembly, compilation, cancellationToken)
            ),
        ];

    public static IEnumerable<AnnotationTarget> From(
        IAssemblySymbol assembly,
        Compilation compilation,
        CancellationToken cancellationToken
    ) => Resolved.GetValue(assembly, _ => Read(assembly, compilation, cancellationToken));

    private static AnnotationTarget[] Read(
        IAssemblySymbol assembly,
        Compilation compilation,
        CancellationToken cancellationToken
    )
    {
        var carrier = assembly.GlobalNamespace.GetTypeMembers(ExportedAnnotations.TypeName).FirstOrDefault();
        if (carrier?.GetMembers(ExportedAnnotations.FieldName) is not [IFieldSymbol { ConstantValue: string entries }])
            return [];

        var resolver = new AnnotationResolver(compilation, cancellationToken, within: assembly);
        return
        [
            .. from entry in entries.Split(ExportedAnnotations.EntryEnd)
            let named = NamedBy(entry, resolver, cancellationToken)
            orderby named.IsForAllOverloads
            from target in named.Targets
            where target.IsDeclaredIn(assembly)
            select target with
            {
                IsImported = true,
            },
        ];
    }

    private static (IEnumerable<AnnotationTarget> Targets, bool IsForAllOverloads) NamedBy(
        string entry,
        AnnotationResolver resolver,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (entry.Split(ExportedAnnotations.IdStart) is not [var line, var id])
            return ([], false);
        if (AnnotationParser.Parse(line, out _) is not { } annotation)
            return ([], false);
        if (id.Length == 0)
            return (resolver.Resolve(annotation, out var isForAll, out _, explainMissing: false), isForAll);

        // If a reference assembly lacks the member, the resolver offers its overloads.
        var targets = resolver.Resolve(annotation with { Member = id }, out _, out _, explainMissing: false);
        return (targets.Where(target => target.Annotation.Member == id), false);
    }
}
