using System.Collections.Concurrent;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Tells what the user has accepted, with a suppression or with a baseline entry for a <see cref="MemberPart"/>. Thread-safe.</summary>
internal sealed class Acceptances(LinkedProjects projects)
{
    private readonly ConcurrentDictionary<Compilation, HashSet<(string? CheckId, string? Target)>> _entries = new();

    public bool Cover(Holder holder) =>
        Cover(Descriptors.MT1010UncountedHolder, holder.Location, MemberPart.OfHolder(holder.Kind, holder.Symbol));

    public bool Cover(DiagnosticDescriptor rule, Location location, MemberPart? part) =>
        HasEntry(rule, location, part) || IsSuppressed(rule, location);

    /// <summary>Whether the compiler hides a diagnostic there.</summary>
    public bool IsSuppressed(DiagnosticDescriptor rule, Location location) =>
        projects.IsSuppressed(Diagnostic.Create(rule, location));

    /// <summary>Whether the project of the location has an entry for the part.</summary>
    public bool HasEntry(DiagnosticDescriptor rule, Location location, MemberPart? part) =>
        part is not null && EntriesAt(location).Contains((part.CheckId(rule), "~" + part.Member));

    public bool HasEntriesForParts(Location location) => EntriesAt(location).Count > 0;

    private HashSet<(string?, string?)> EntriesAt(Location location) =>
        projects.OwnerOf(location.SourceTree) is { } owner ? _entries.GetOrAdd(owner, EntriesOf) : [];

    private static HashSet<(string?, string?)> EntriesOf(Compilation project) =>
        [
            .. from attribute in project.Assembly.GetAttributes()
            where
                attribute
                    is {
                        AttributeClass.Name: "SuppressMessageAttribute",
                        ConstructorArguments: [_, { Kind: TypedConstantKind.Primitive }]
                    }
            let checkId = attribute.ConstructorArguments[1].Value as string
            where checkId?.Contains('/') == true
            from argument in attribute.NamedArguments
            where argument is { Key: "Target", Value.Kind: TypedConstantKind.Primitive }
            select (checkId, argument.Value.Value as string),
        ];
}
