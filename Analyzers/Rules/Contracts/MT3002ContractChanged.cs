using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;

namespace MemTrace.Analyzers.Rules.Contracts;

/// <summary>A member whose attributes say something else than those of what it overrides or implements.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT3002ContractChanged() : MemTraceAnalyzer(Descriptors.MT3002ContractChanged)
{
    private static readonly string[] s_ofEveryObject = [nameof(ToString), nameof(Equals), nameof(GetHashCode)];

    private protected override void Register(RuleContext context)
    {
        if (context.Contracts is not { } contracts)
            return;
        // One action a type: one a member costs the compiler more than all that is asked here.
        context.Start.RegisterSymbolAction(
            symbol =>
            {
                var type = (INamedTypeSymbol)symbol.Symbol;
                if (type.AllInterfaces.IsEmpty && type.BaseType?.SpecialType != SpecialType.None && !s_ofEveryObject.Any(contracts.MayBeMarked))
                    return;
                var changed = type.GetMembers().Where(member => member.IsOverride || !type.AllInterfaces.IsEmpty)
                    .Select(member => Check(symbol.Compilation, contracts, member)).OfType<Diagnostic>();
                context.Report([.. changed, .. CheckInherited(symbol.Compilation, contracts, type)], symbol.ReportDiagnostic);
            },
            SymbolKind.NamedType);
    }

    /// <summary>
    /// A type may list an interface that members of its base class implement without knowing of it. It is the type's listing that brings the
    /// two contracts together, so that is where it is shown.
    /// </summary>
    private IEnumerable<Diagnostic> CheckInherited(Compilation compilation, MemoryContracts contracts, INamedTypeSymbol type)
    {
        if (type is not { TypeKind: TypeKind.Class, BaseType: { SpecialType: SpecialType.None } @base })
            yield break;
        foreach (var listed in type.AllInterfaces.Except(@base.AllInterfaces, SymbolEqualityComparer.Default).OfType<INamedTypeSymbol>())
        {
            foreach (var declared in listed.GetMembers().Where(member => member is IMethodSymbol { AssociatedSymbol: null } or IPropertySymbol && contracts.MayBeMarked(member)))
            {
                var member = type.FindImplementationForInterfaceMember(declared)?.OriginalDefinition;
                if (member is null || SymbolEqualityComparer.Default.Equals(member.ContainingType, type.OriginalDefinition) || member.ContainingType.TypeKind == TypeKind.Interface)
                    continue;
                if (Compare(compilation, contracts, contracts.Stated(member), member, declared.OriginalDefinition, type.Locations[0], canBeFixed: false) is { } diagnostic)
                    yield return diagnostic;
            }
        }
    }

    private Diagnostic? Check(Compilation compilation, MemoryContracts contracts, ISymbol member)
    {
        if (member is not (IMethodSymbol { AssociatedSymbol: null } or IPropertySymbol) || member.IsImplicitlyDeclared || !contracts.MayBeMarked(member))
            return null;

        var own = contracts.OwnContract(member);
        foreach (var inherited in BaseMembers.Of(member))
        {
            if (Compare(compilation, contracts, own, member, inherited, member.Locations[0], canBeFixed: true) is { } diagnostic)
                return diagnostic;
        }

        return null;
    }

    private Diagnostic? Compare(Compilation compilation, MemoryContracts contracts, MemberContract own, ISymbol member, ISymbol inherited, Location location, bool canBeFixed)
    {
        // Nobody here can mark a foreign base: more than it says may be said.
        var canBeMarked = contracts.TakesPart(inherited.ContainingAssembly);
        // What the shipped annotations say of the base class library is known of every implementation too.
        if (!canBeMarked && !contracts.IsAnnotated(inherited))
            return null;
        // A line applies to the implementations too, and an explicit implementation is called only through its interface.
        var toRepeat = canBeMarked && !IsExplicit(member, inherited) ? MemoryContracts.WithoutLines(inherited) : MemberContract.None;
        // Another project's line for a base class asks nothing of an interface that a derived class adds here.
        var isAnnotatedElsewhere = !canBeFixed && contracts.HasImportedLine(member) && MemoryContracts.WithoutLines(member) == MemberContract.None;
        // A line can name the one cache among the implementations of a general interface. Holders are followed through that interface.
        var mayLend = MemoryContracts.WithoutLines(member) == MemberContract.None;
        var changes = ContractChanges.Between(own, contracts.Stated(inherited), member, toRepeat, mayAdd: !canBeMarked || isAnnotatedElsewhere, mayLend);
        if (changes.IsEmpty)
            return null;

        var words = string.Join(", ", changes.Select(static change => change.Words));
        return Diagnostic.Create(
            Descriptor,
            location,
            inherited.Locations.Where(other => other.SourceTree is { } tree && compilation.ContainsSyntaxTree(tree)),
            canBeFixed ? Properties(changes) : ImmutableDictionary<string, string?>.Empty,
            "'" + (canBeFixed ? string.Empty : member.ContainingType.Name + ".") + member.Name.Substring(member.Name.LastIndexOf('.') + 1) + "'",
            "'" + inherited.ContainingType.Name + "." + inherited.Name + "'",
            words);
    }

    private static bool IsExplicit(ISymbol member, ISymbol inherited)
    {
        return member switch
        {
            IMethodSymbol method => method.ExplicitInterfaceImplementations.Any(IsInherited),
            IPropertySymbol property => property.ExplicitInterfaceImplementations.Any(IsInherited),
            _ => false,
        };

        bool IsInherited(ISymbol implemented) => SymbolEqualityComparer.Default.Equals(implemented.OriginalDefinition, inherited);
    }

    private static ImmutableDictionary<string, string?> Properties(ImmutableArray<ContractChange> changes)
    {
        var repeated = changes.Where(static change => change.Repeat is not null).Select(static change => change.Target + " " + change.Repeat);
        return ImmutableDictionary<string, string?>.Empty.Add(ContractProperties.Repeat, string.Join("\n", repeated));
    }
}
