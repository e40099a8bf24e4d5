using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts.Lookup;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Contracts;

/// <summary>Selects the lines about a project's own members. Its assembly carries them in a generated constant.</summary>
/// <remarks>
/// Each entry is a line without its comment, a tab, and the documentation ID of one member that the line names. The ID keeps the
/// line's meaning in a reference assembly, where a private overload is missing. Earlier entries win.
/// A generator cannot see the output of other generators, so a line that may depend on it has an empty ID.
/// Published assemblies have this format, so <see cref="ImportedAnnotations"/> must keep reading it.
/// </remarks>
internal static class ExportedAnnotations
{
    /// <summary>In the global namespace, because a namespace <c>MemTrace</c> could hide a type of the project.</summary>
    public const string TypeName = "__MemTraceAnnotations";
    public const string FieldName = "Lines";

    // Neither occurs in AnnotationLine.Text, whose only white space is the space.
    public const char EntryEnd = '\n';
    public const char IdStart = '\t';

    /// <summary>The value of the constant. Empty if there is nothing to export.</summary>
    public static string Of(
        Compilation compilation,
        ImmutableArray<AnnotationFile> files,
        AnalyzerConfigOptions options,
        CancellationToken cancellationToken
    )
    {
        if (files.IsEmpty)
            return "";

        var resolver = new AnnotationResolver(compilation, cancellationToken);
        var entries =
            from file in files
            from line in file.Lines
            where line.Annotation is not null
            let named = NamedBy(line.Annotation!, file)
            orderby named.IsForAllOverloads
            from id in named.Ids
            select line.Text + IdStart + id + EntryEnd;
        return string.Concat(entries.Distinct());

        (IEnumerable<string> Ids, bool IsForAllOverloads) NamedBy(MemoryAnnotation annotation, AnnotationFile file)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var targets = resolver.Resolve(annotation, out var isForAll, out var problem, explainMissing: false);

            // In a file for many projects, a missing member most likely belongs to another one.
            var mayBeGenerated =
                targets.IsEmpty && problem is null && !AnnotationFileOrigin.IsOutsideProject(file.Path, options);
            var own = targets.Where(target => target.IsDeclaredIn(compilation.Assembly));
            return (mayBeGenerated ? [""] : own.Select(IdOf), isForAll);
        }
    }

    private static string IdOf(AnnotationTarget target) =>
        SignatureMatcher.ParametersOf(target.Member).Any(parameter => HasUnknownPart(parameter.Type))
            ? ""
            : target.Annotation.Member;

    private static bool HasUnknownPart(ITypeSymbol type) =>
        type.ToDisplayParts().Any(part => part.Symbol is IErrorTypeSymbol);
}
