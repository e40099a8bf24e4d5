using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using static MemTrace.Analyzers.Contracts.AnnotationProblemKind;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>Explains why a pattern names no member, and tells a typo from a member of another project. Not thread-safe.</summary>
internal sealed class MissingMembers(Compilation compilation, MemberFinder finder, CancellationToken cancellationToken)
{
    private const int MaxSuggestions = 3;

    // The libraries of an older target framework lack members that a shared file may rightly name.
    private const int LatestFrameworkVersion = 11;

    private readonly Dictionary<INamedTypeSymbol, HashSet<string>> _inactiveNames = new(SymbolEqualityComparer.Default);
    private MemberFinder? _privateFinder;

    public AnnotationProblem Explain(MemberPattern pattern)
    {
        var byFullName = MemberFinder
            .Split(pattern, finder.Types.WithFullName)
            .OrderBy(match => match.Length)
            .LastOrDefault();
        if (byFullName?.Length >= pattern.Path.Length - 1)
            return ExplainMember(byFullName, pattern);

        // Any library may have a type of a similar name. A similar member shows that the author meant this one.
        var byShortName = MemberFinder.Split(pattern, finder.Types.WithShortName).ToList();
        if (byShortName.Find(match => HasNearMember(match, pattern)) is { } similar)
            return ExplainMember(similar, pattern);
        var missing = $"The type of {Quote.Text(pattern.Text)} was not found";
        var near = MemberFinder
            .Split(pattern, finder.Types.Near)
            .Where(match => HasNearMember(match, pattern))
            .ToList();
        var neighbors = OwnNamespaces.TypesBesideMissing(pattern, compilation, cancellationToken);
        if (near.Count > 0)
        {
            var kind =
                !near.TrueForAll(match => MayBeSibling(match, pattern)) ? Mismatch
                : neighbors.Count > 0 ? MovedOrRenamed
                : MayExistElsewhere;
            return new(kind, $"{missing}. {Suggest(near.SelectMany(match => Nearest(match, pattern)))}");
        }

        // A documentation ID has the full name, so a type that merely ends with it belongs to another library.
        if (byShortName.Find(match => !pattern.HasPrefix && match.Length >= pattern.Path.Length - 1) is { } other)
            return ExplainMember(other, pattern);
        if (byFullName?.Length > 1)
            return ExplainMember(byFullName, pattern);
        if (finder.FindInAnyNamespace(pattern) is [_, ..] moved)
            return new(MovedOrRenamed, $"{missing}. {Suggest(moved.Select(one => one.Member))}");
        if (neighbors.Count > 0)
            return new(
                MovedOrRenamed,
                $"{missing}, although this project declares its namespace. {Suggest(neighbors.SelectMany(type => finder.Named(type, pattern)))}"
            );
        return pattern.Path.Length == 1 && !pattern.HasPrefix
            ? new(Mismatch, $"{missing}. Write the member like 'Namespace.Type.Member'")
            : new(
                Unused,
                $"{missing}, so the line has no effect in this project. If the project uses that library, check the name"
            );
    }

    private AnnotationProblem ExplainMember(TypeMatch owner, MemberPattern pattern)
    {
        var (type, name) = (owner.Type, owner.MemberName);
        var written = Quote.Text(pattern.Text);
        if (name.Length == 0 && pattern.Parameters is null && type.TypeKind != TypeKind.Delegate)
            return new(
                Mismatch,
                $"{Quote.Symbol(type)} is a type. Name one of its members, or add a parameter list for a constructor"
            );
        if (IsInactive(type, name.Length == 0 ? type.Name : name))
            return new(Unused, $"{written} is excluded by '#if', so the line has no effect in this build");
        if (IsPrivate(type, pattern))
            return new(Unused, $"{written} is not accessible, so the line has no effect in this project");

        var kind = MayHaveMoreMembers(type) && !IsMisspelled(owner) ? MayExistElsewhere : Mismatch;
        var inherited = type.SelfAndBases()
            .Skip(1)
            .Concat(type.AllInterfaces)
            .OfType<INamedTypeSymbol>()
            .SelectMany(other => finder.MembersOf(other.OriginalDefinition)[name])
            .Where(member => member is not IMethodSymbol { MethodKind: MethodKind.Constructor });
        var elsewhere = finder.Named(owner, pattern).Any()
            ? []
            : inherited.Concat(finder.Types.ExtensionMethods(name, type)).ToList();
        return elsewhere.Count > 0
            ? new(
                kind,
                $"{Quote.Symbol(type)} does not declare '{name}'. Name the type that declares it. {Suggest(elsewhere)}"
            )
            : new(kind, $"{written} matches no member of {Quote.Symbol(type)}. {Suggest(Nearest(owner, pattern))}");
    }

    private static string Suggest(IEnumerable<ISymbol> members) =>
        members.Select(Quote.Symbol).Distinct().Take(MaxSuggestions).ToList() is [_, ..] names
            ? $"Did you mean {Quote.Alternatives(names)}?"
            : "Correct the name or remove the line";

    /// <summary>The members with a similar name, or else all members, the most similar first.</summary>
    private IEnumerable<ISymbol> Nearest(TypeMatch owner, MemberPattern pattern)
    {
        var matcher = new SignatureMatcher(pattern, owner.Length, owner.Type);
        var named = finder.Named(owner, pattern).ToList();
        var members =
            named.Count > 0
                ? named
                : finder
                    .MembersOf(owner.Type)
                    .Prefer(group => Typos.IsNear(owner.MemberName, group.Key))
                    .Where(group => Typos.IsNear(owner.MemberName, group.Key) || group.Any(IsSuggested))
                    .OrderBy(group => Typos.Distance(owner.MemberName, group.Key))
                    .Take(MaxSuggestions)
                    .SelectMany(group => group);
        return members
            .OrderByDescending(matcher.Matches)
            .ThenBy(member =>
                pattern.Parameters is { } written
                    ? Math.Abs(SignatureMatcher.ParametersOf(member).Count - written.Count)
                    : 0
            );
    }

    private static bool IsSuggested(ISymbol member) =>
        !member.IsImplicitlyDeclared
        && member is not (IMethodSymbol { MethodKind: not MethodKind.Ordinary } or IEventSymbol);

    private bool HasNearMember(TypeMatch owner, MemberPattern pattern) =>
        finder.Named(owner, pattern).Any()
        || finder.MembersOf(owner.Type).Any(group => Typos.IsNear(owner.MemberName, group.Key));

    /// <summary>Another assembly may have <c>Cache</c> beside <c>ICache</c>, or <c>SafePipeHandle</c> beside <c>SafeFileHandle</c>.</summary>
    private static bool MayBeSibling(TypeMatch near, MemberPattern pattern) =>
        pattern.Path[near.Length - 1].Name is var written
        && (near.Type.Name == "I" + written || Typos.Distance(written, near.Type.Name) > 1);

    /// <summary>The first letter must agree, because <c>_size</c> and <c>size</c> are likely fields behind <c>Size</c>.</summary>
    private bool IsMisspelled(TypeMatch owner) =>
        !finder.MembersOf(owner.Type).Contains(owner.MemberName)
        && finder
            .MembersOf(owner.Type)
            .Any(group => Typos.IsNear(owner.MemberName, group.Key) && group.Key[0] == owner.MemberName[0]);

    /// <summary>A reference assembly, which is what a project reference gives, has no private members.</summary>
    private bool MayHaveMoreMembers(INamedTypeSymbol type) =>
        type.DeclaringSyntaxReferences.IsEmpty
        && (
            compilation.ObjectType.ContainingAssembly?.Identity.Version.Major < LatestFrameworkVersion
            || (
                !IsSystem(type)
                && type.ContainingAssembly.GetAttributes()
                    .Any(attribute => attribute.AttributeClass?.Name == "ReferenceAssemblyAttribute")
            )
        );

    /// <summary>The compiler does not load the private members of a library unless it is asked to.</summary>
    private bool IsPrivate(INamedTypeSymbol type, MemberPattern pattern)
    {
        if (!type.DeclaringSyntaxReferences.IsEmpty)
            return false;
        _privateFinder ??= new MemberFinder(
            compilation
                .RemoveAllSyntaxTrees()
                .WithOptions(compilation.Options.WithMetadataImportOptions(MetadataImportOptions.All)),
            cancellationToken
        );
        return _privateFinder.Find(pattern).Count > 0;
    }

    private bool IsInactive(INamedTypeSymbol type, string name)
    {
        if (!_inactiveNames.TryGetValue(type, out var names))
        {
            _inactiveNames[type] = names = [
                .. type
                    .DeclaringSyntaxReferences.Select(reference => reference.GetSyntax(cancellationToken))
                    .SelectMany(declaration => declaration.DescendantTrivia(node => node.ContainsDirectives))
                    .Where(trivia => trivia.IsKind(SyntaxKind.DisabledTextTrivia))
                    .SelectMany(trivia => SyntaxFactory.ParseTokens(trivia.ToString()))
                    .Select(token => token.ValueText),
            ];
        }

        return names.Contains(name == MemberPatternParser.Constructor ? type.Name : name);
    }
}
