using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts.Lookup;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using static MemTrace.Analyzers.Contracts.AnnotationProblemKind;
using static MemTrace.Analyzers.Contracts.MemoryAttributeKind;

namespace MemTrace.Analyzers.Contracts;

/// <summary>A member that gets an attribute from an annotation line.</summary>
/// <param name="Member">The member or delegate.</param>
/// <param name="Annotation">The line, with the member's documentation ID and the parameter's index.</param>
internal sealed record AnnotationTarget(ISymbol Member, MemoryAnnotation Annotation)
{
    /// <summary>The member's own assembly carries the line. It says nothing about a type of the same name in another assembly.</summary>
    public bool IsImported { get; init; }

    /// <summary>The member or the parameter that has the attribute.</summary>
    public ISymbol Symbol =>
        Annotation.Parameter < 0 ? Member : SignatureMatcher.ParametersOf(Member)[Annotation.Parameter];

    public bool IsDeclaredIn(IAssemblySymbol assembly) =>
        SymbolEqualityComparer.Default.Equals(Member.ContainingAssembly, assembly);
}

/// <summary>Binds one annotation to the symbols of a compilation. Not thread-safe.</summary>
internal sealed class AnnotationResolver
{
    private readonly MemberFinder _finder;
    private readonly MissingMembers _missing;

    /// <summary>With <paramref name="within"/>, only the types of that reference are searched.</summary>
    public AnnotationResolver(
        Compilation compilation,
        CancellationToken cancellationToken,
        IAssemblySymbol? within = null
    )
    {
        _finder = new MemberFinder(compilation, cancellationToken, within);
        _missing = new MissingMembers(compilation, _finder, cancellationToken);
    }

    /// <summary>Returns at least one target, or sets the problem.</summary>
    /// <param name="annotation">The line.</param>
    /// <param name="isForAllOverloads">The line names its members only because it has no parameter list.</param>
    /// <param name="problem">Null if the line is right.</param>
    /// <param name="explainMissing">If false, a line that names no member has no target and no problem.</param>
    public ImmutableArray<AnnotationTarget> Resolve(
        MemoryAnnotation annotation,
        out bool isForAllOverloads,
        out AnnotationProblem? problem,
        bool explainMissing = true
    )
    {
        isForAllOverloads = false;
        if (MemberPatternParser.Parse(annotation.Member, out var error) is not { } pattern)
        {
            problem = new(Mismatch, error!);
            return [];
        }

        var found = _finder.Find(pattern);
        if (found.Count == 0)
        {
            problem = explainMissing ? _missing.Explain(pattern) : null;
            return [];
        }

        problem = CheckAmbiguity(pattern, found) ?? CheckTypeArguments(pattern, found[0].Owner, found[0].Member);
        if (problem is not null)
            return [];

        isForAllOverloads = pattern.Parameters is null && SignatureMatcher.ParametersOf(found[0].Member).Count > 0;
        var targets = found.Select(one => TargetOf(one.Member, annotation)).OfType<AnnotationTarget>().ToList();
        if (targets.Count == 0)
        {
            problem = new(Mismatch, MissingParameter(found[0].Member, annotation));
            return [];
        }

        // Of several overloads, those that cannot have the attribute are passed over.
        targets = targets.Prefer(target => Misapplied(target) is null);
        problem = Misapplied(targets[0]);
        return [.. targets.Where(IsAllowed)];
    }

    private static AnnotationProblem? CheckAmbiguity(
        MemberPattern pattern,
        List<(TypeMatch Owner, ISymbol Member)> found
    )
    {
        // Types of one name in several assemblies count as one.
        var meanings = found
            .GroupBy(one =>
                found.Count == 1 ? "" : Quote.Symbol(pattern.Parameters is null ? one.Owner.Type : one.Member)
            )
            .Select(group => Quote.Symbol(group.First().Member))
            .OrderBy(name => name, StringComparer.Ordinal);
        return found.Count > 1 && meanings.ToList() is [_, _, ..] all
            ? new(Mismatch, $"{Quote.Text(pattern.Text)} is ambiguous. Write {Quote.Alternatives(all.Take(3))}")
            : null;
    }

    /// <summary>A line for <c>ArrayPool&lt;byte&gt;</c> must not silently apply to <c>ArrayPool&lt;char&gt;</c>.</summary>
    private AnnotationProblem? CheckTypeArguments(MemberPattern pattern, TypeMatch owner, ISymbol member)
    {
        var declared = TypeIndex
            .Scopes(owner.Type)
            .OfType<INamedTypeSymbol>()
            .SelectMany(type => type.TypeParameters)
            .Concat((member as IMethodSymbol)?.TypeParameters ?? [])
            .Select(parameter => parameter.Name);
        var argument = pattern
            .Path.Where((_, index) => index < owner.Length || index == pattern.Path.Length - 1)
            .SelectMany(part => part.TypeParameters)
            .Except(declared)
            .FirstOrDefault(IsType);
        return argument is null
            ? null
            : new(
                Mismatch,
                $"An annotation applies to all type arguments, not only to {Quote.Text(argument)}. Write {Quote.Symbol(member)}"
            );

        bool IsType(string name) =>
            name is not ("" or ['`', ..])
            && (
                !SyntaxFacts.IsValidIdentifier(name)
                || SyntaxFacts.GetKeywordKind(name) != SyntaxKind.None
                || _finder.Types.WithShortName([new NamePattern(name)]).Any()
            );
    }

    private static AnnotationTarget? TargetOf(ISymbol member, MemoryAnnotation annotation)
    {
        var parameters = SignatureMatcher.ParametersOf(member);
        var index = annotation.ParameterName is { } name
            ? parameters.FirstOrDefault(parameter => parameter.Name == name)?.Ordinal ?? parameters.Count
            : annotation.Parameter;
        if (index >= parameters.Count)
            return null;

        // The index parameters of a setter are read from its indexer.
        if (
            member is IMethodSymbol { MethodKind: MethodKind.PropertySet, AssociatedSymbol: { } indexer }
            && index >= 0
            && index < parameters.Count - 1
        )
            member = indexer;
        return new(
            member,
            annotation with
            {
                Member = member.GetDocumentationCommentId() ?? "",
                Parameter = index,
                ParameterName = null,
            }
        );
    }

    private static string MissingParameter(ISymbol member, MemoryAnnotation annotation)
    {
        var written = Quote.Text($"#{annotation.ParameterName ?? (object)annotation.Parameter}");
        var choices = SignatureMatcher
            .ParametersOf(member)
            .Select(parameter => $"'#{parameter.Name}' ('#{parameter.Ordinal}')")
            .ToList();
        return choices.Count > 0
            ? $"{Quote.Symbol(member)} has no parameter {written}. Write {Quote.Alternatives(choices)}"
            : $"{Quote.Symbol(member)} has no parameters. Remove {written}, or write the parameter list of another overload";
    }

    private static AnnotationProblem? Misapplied(AnnotationTarget target)
    {
        var (member, annotation) = target;
        var reason = IsEvent(member)
            ? "an event cannot be annotated"
            : Applicability.Problem(new AppliedMark(annotation.Mark, target.Symbol, annotation.OnReturn, []));
        if (reason is null)
            return null;

        var parameters = SignatureMatcher
            .ParametersOf(member)
            .Where(parameter =>
                !IsEvent(member)
                && Applicability.Problem(new AppliedMark(annotation.Mark, parameter, false, [])) is null
            )
            .Select(parameter => $"'; #{parameter.Name}'")
            .ToList();
        var place =
            annotation.Parameter < 0
                ? Quote.Symbol(member)
                : $"parameter '{target.Symbol.Name}' of {Quote.Symbol(member)}";
        var advice =
            parameters.Count > 0
                ? $"To annotate a parameter, end the line with {Quote.Alternatives(parameters)}"
                : "Correct or remove the line";
        return new(
            Invalid,
            $"'{MemoryAttributeNames.ShortName(annotation.Mark.Kind)}' does not apply to {place}: {reason}. {advice}"
        );
    }

    private static bool IsEvent(ISymbol member) =>
        member is IEventSymbol or IMethodSymbol { AssociatedSymbol: IEventSymbol };

    /// <summary>
    /// Whether C# would allow the attribute on this kind of symbol. As in source, such an attribute takes effect even
    /// if it is reported as misapplied.
    /// </summary>
    private static bool IsAllowed(AnnotationTarget target) =>
        !IsEvent(target.Member)
        && (target.Symbol, target.Annotation.Mark.Kind)
            is
                (IParameterSymbol, _)
                or
                (IMethodSymbol, not (Owns or Counts))
                or
                (IPropertySymbol, Tracks or Owns or Bytes or Shares or Lends or Counts)
                or
                (IFieldSymbol, Owns or Bytes or Lends or Counts)
                or
                (INamedTypeSymbol, Tracks);
}
