using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>A type that the start of a member's path names, and the rest of the path.</summary>
/// <param name="Type">The type.</param>
/// <param name="Length">How many parts of the path name the type.</param>
/// <param name="MemberName">The other parts. Empty if the path names the type itself.</param>
internal sealed record TypeMatch(INamedTypeSymbol Type, int Length, string MemberName);

/// <summary>Finds the members of a compilation that a <see cref="MemberPattern"/> names. Not thread-safe.</summary>
internal sealed class MemberFinder(
    Compilation compilation,
    CancellationToken cancellationToken,
    IAssemblySymbol? within = null
)
{
    private static readonly SymbolDisplayFormat NameOnly = new();

    private readonly Dictionary<INamedTypeSymbol, ILookup<string, ISymbol>> _members = new(
        SymbolEqualityComparer.Default
    );

    public TypeIndex Types { get; } = new(compilation, cancellationToken, within);

    /// <summary>The members that the pattern names, with their types. The result may be ambiguous.</summary>
    public List<(TypeMatch Owner, ISymbol Member)> Find(MemberPattern pattern)
    {
        var found = FindIn(Split(pattern, Types.WithFullName), pattern);
        return found.Count > 0 ? found : FindIn(Split(pattern, Types.WithShortName), pattern);
    }

    /// <summary>The project's own members that the pattern would name if it had their namespace.</summary>
    public List<(TypeMatch Owner, ISymbol Member)> FindInAnyNamespace(MemberPattern pattern) =>
        FindIn(Split(pattern, Types.OwnInAnyNamespace), pattern);

    /// <summary>
    /// The ways to read a path as a type and a member. A member's name has one part, none (a constructor or a
    /// delegate), or two (<c>Property.get</c> and <c>Interface.Method</c>).
    /// </summary>
    public static IEnumerable<TypeMatch> Split(
        MemberPattern pattern,
        Func<IReadOnlyList<NamePattern>, IEnumerable<INamedTypeSymbol>> findTypes
    ) =>
        from parts in (int[])[1, 0, 2]
        let length = pattern.Path.Length - parts
        where length > 0
        from type in findTypes(pattern.Path.Slice(0, length))
        select new TypeMatch(type, length, string.Join(".", pattern.Path.Skip(length).Select(part => part.Name)));

    /// <summary>The members that a type declares, under every name that a line can use for them.</summary>
    public ILookup<string, ISymbol> MembersOf(INamedTypeSymbol type)
    {
        if (!_members.TryGetValue(type, out var members))
        {
            var inBlocks = type.GetTypeMembers()
                .SelectMany(nested => nested.Name.Length == 0 || nested.Name[0] == '<' ? nested.GetMembers() : [])
                .Where(member => ExtensionBlocks.Receiver(member) is not null);
            _members[type] = members = type.GetMembers()
                .Concat(inBlocks)
                .Where(member => member is not ITypeSymbol)
                .SelectMany(NamesOf, (member, name) => (Member: member, Name: name))
                .ToLookup(pair => pair.Name, pair => pair.Member, StringComparer.Ordinal);
        }

        return members;
    }

    /// <summary>The members that have the written name, whatever their parameters are.</summary>
    public IEnumerable<ISymbol> Named(TypeMatch owner, MemberPattern pattern) =>
        owner.MemberName.Length > 0 ? MembersOf(owner.Type)[owner.MemberName]
        : owner.Type.TypeKind == TypeKind.Delegate ? [owner.Type]
        : pattern.Parameters is null ? []
        : owner.Type.InstanceConstructors;

    private List<(TypeMatch, ISymbol)> FindIn(IEnumerable<TypeMatch> owners, MemberPattern pattern)
    {
        var found = new List<(TypeMatch, ISymbol)>();
        foreach (var group in owners.GroupBy(owner => owner.Length).TakeWhile(_ => found.Count == 0))
            found.AddRange(group.SelectMany(owner => Overloads(owner, pattern), (owner, member) => (owner, member)));
        return found;
    }

    private List<ISymbol> Overloads(TypeMatch owner, MemberPattern pattern)
    {
        var named = Named(owner, pattern).ToList();
        if (
            pattern.HasPrefix
            && named.FindAll(member => member.GetDocumentationCommentId() == pattern.Text) is [_, ..] exact
        )
            return exact;

        var arity = pattern.Path[pattern.Path.Length - 1].Arity;
        var matcher = new SignatureMatcher(pattern, owner.Length, owner.Type);
        var matching = named
            .Where(member =>
                arity == 0
                || member is not IMethodSymbol method
                || method.Arity == arity
                || method.MethodKind == MethodKind.Constructor
            )
            // A method of an extension block is named by its static form, which has the receiver as a parameter.
            .Where(member => member is not IMethodSymbol || ExtensionBlocks.Receiver(member) is null)
            .Where(matcher.Matches)
            .ToList();
        if (pattern.Parameters is null && !matching.Exists(IsParameterless))
            return matching;

        return matching
            .Prefer(IsParameterless)
            .Prefer(member => member is not IMethodSymbol method || method.Arity == arity)
            .Prefer(member =>
                SignatureMatcher
                    .ParametersOf(member)
                    .All(parameter =>
                        pattern.Parameters![parameter.Ordinal].IsByReference == (parameter.RefKind != RefKind.None)
                    )
            );
    }

    private static bool IsParameterless(ISymbol member) => SignatureMatcher.ParametersOf(member).Count == 0;

    private static IEnumerable<string> NamesOf(ISymbol member) =>
        member switch
        {
            IMethodSymbol { MethodKind: MethodKind.Constructor } =>
            [
                member.ContainingType.Name,
                MemberPatternParser.Constructor,
                "ctor",
                "new",
            ],
            IMethodSymbol { MethodKind: MethodKind.StaticConstructor } => ["#cctor"],
            _ when member.MetadataName.IndexOf('.') > 0 => [MemberPatternParser.ExplicitName(member.MetadataName)],
            IMethodSymbol { MethodKind: MethodKind.UserDefinedOperator } =>
            [
                member.Name,
                member.ToDisplayString(NameOnly).Replace(" ", ""),
            ],
            IMethodSymbol { MethodKind: MethodKind.Conversion } => member.Name switch
            {
                WellKnownMemberNames.ImplicitConversionName => [member.Name, "implicitoperator"],
                WellKnownMemberNames.ExplicitConversionName => [member.Name, "explicitoperator"],
                _ => [member.Name, "explicitoperatorchecked"],
            },
            IMethodSymbol { AssociatedSymbol: IPropertySymbol { IsIndexer: false } } =>
            [
                member.Name,
                member.ToDisplayString(NameOnly),
            ],
            IPropertySymbol { IsIndexer: true } => [MemberPatternParser.Indexer, member.MetadataName],
            _ => [member.Name],
        };
}
