using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Common;

/// <summary>Questions about symbols that several parts of lowering ask.</summary>
internal static class SymbolFacts
{
    public static ITypeSymbol WithoutNullable(this ITypeSymbol type) =>
        type
            is INamedTypeSymbol
            {
                OriginalDefinition.SpecialType: SpecialType.System_Nullable_T,
                TypeArguments: [var value]
            }
            ? value
            : type;

    public static bool IsTask(this ITypeSymbol? type) =>
        type is not null && !ReferenceEquals(ResultTypes.Awaited(type), type);

    public static bool IsException(this ITypeSymbol type) =>
        type.SelfAndBases().Any(part => part.Name == nameof(Exception) && IsSystem(part));

    public static bool IsCancellationToken(this ITypeSymbol type) =>
        type.Name == nameof(CancellationToken) && IsSystem(type);

    /// <summary>The instance methods that run for an object of the type, inherited ones included.</summary>
    public static IEnumerable<IMethodSymbol> InstanceMethods(this INamedTypeSymbol type) =>
        type.SelfAndBases()
            .Where(part => part.TypeKind != TypeKind.Interface && part.IsInSource())
            .SelectMany(part => part.GetMembers())
            .OfType<IMethodSymbol>()
            .Where(method =>
                method is { IsStatic: false, MethodKind: not (MethodKind.Constructor or MethodKind.Destructor) }
            )
            .Where(method => Same(method.ImplementationIn(type), method));

    public static bool IsLibrary(this ISymbol member) =>
        member.ContainingType is { } type && IsSystem(type) && !member.IsInSource();

    /// <summary>Whether a row of the models has the names of the member and its type.</summary>
    public static bool HasRow(this ISymbol member, ModelTag tag) =>
        ModelTable.Shipped.HasTag(tag, member.ContainingType.Name, member.Name);

    public static bool IsInSource(this ISymbol member) =>
        member.OriginalDefinition.Locations is [{ IsInSource: true }, ..];

    public static bool IsDisposal(this IMethodSymbol method) =>
        !method.IsStatic && MemberNames.LastPart(method.Name) is "Dispose" or "DisposeAsync" or "DisposeAsyncCore";

    /// <summary>An override that the disposal of a stream or handle calls.</summary>
    public static bool IsCloseOverride(this IMethodSymbol method) =>
        method is { Name: "Close" or "ReleaseHandle", OverriddenMethod: { } overridden }
        && (overridden.IsLibrary() || overridden.IsCloseOverride());

    /// <summary>Where a call has the argument for a parameter. The receiver comes first, also that of an extension block.</summary>
    public static int ArgumentIndex(this IParameterSymbol parameter) =>
        parameter.ContainingSymbol is ITypeSymbol
            ? 0
            : parameter.Ordinal + (parameter.ContainingSymbol.IsStatic ? 0 : 1);

    public static bool IsNested(this IMethodSymbol method) =>
        method.MethodKind is MethodKind.LocalFunction or MethodKind.AnonymousFunction;

    /// <summary>The symbol by which a method is known in tables: its definition, and the part of it that has the body.</summary>
    public static IMethodSymbol Definition(this IMethodSymbol method) =>
        (method.ReducedFrom ?? method).OriginalDefinition is var definition
        && definition.PartialImplementationPart is { } part
            ? part
            : definition;

    /// <summary>The same for a field. An automatic property stands for its backing field.</summary>
    public static ISymbol StorageDefinition(this ISymbol member) =>
        (
            member is IFieldSymbol { AssociatedSymbol: IPropertySymbol property } && property.IsAutomatic()
                ? property
                : member
        ).OriginalDefinition;

    public static ISymbol OutermostType(this ISymbol member) =>
        member.ContainingType?.OutermostType() ?? member.OriginalDefinition;

    /// <summary>Whether other projects can use the member. <c>InternalsVisibleTo</c> does not count.</summary>
    public static bool IsVisibleOutside(this ISymbol member) =>
        member.DeclaredAccessibility
            is Accessibility.Public
                or Accessibility.Protected
                or Accessibility.ProtectedOrInternal
        && member.ContainingType?.IsVisibleOutside() != false;

    /// <summary>Whether the method can be called without its own name: through a base class or an interface.</summary>
    public static bool IsPolymorphic(this IMethodSymbol method) =>
        method.IsVirtual || method.IsAbstract || BaseMembers.Of(method.AssociatedSymbol ?? method).Any();

    /// <summary>The definitions of a method and of all that it overrides or implements. A call of any of these may run it.</summary>
    public static IEnumerable<IMethodSymbol> SelfAndOverridden(this IMethodSymbol method) =>
        BaseMembers.Of(method).OfType<IMethodSymbol>().SelectMany(SelfAndOverridden).Prepend(method.Definition());

    /// <summary>Whether only the code of one type or file can use the member.</summary>
    public static bool IsPrivateCode(this ISymbol member) =>
        member switch
        {
            IMethodSymbol { MethodKind: MethodKind.StaticConstructor } or INamespaceSymbol => false,
            IMethodSymbol method when method.IsNested() => true,
            IMethodSymbol { ExplicitInterfaceImplementations: [var implemented, ..] } => implemented.IsPrivateCode()
                || member.ContainingType.IsPrivateCode(),
            { DeclaredAccessibility: Accessibility.Private } or INamedTypeSymbol { IsFileLocal: true } => true,
            _ => member.ContainingSymbol?.IsPrivateCode() == true,
        };

    /// <summary>The field that the compiler has made for a property, also if its accessors have bodies that name <c>field</c>.</summary>
    public static IFieldSymbol? BackingField(this IPropertySymbol property) =>
        property.ContainingType.GetMembers($"<{property.Name}>k__BackingField").OfType<IFieldSymbol>().FirstOrDefault();

    /// <summary>The local, parameter or member that an operation names. Null for any other operation.</summary>
    public static ISymbol? Referenced(this IOperation? operation) =>
        (operation as ILocalReferenceOperation)?.Local
        ?? (operation as IParameterReferenceOperation)?.Parameter
        ?? (operation as IMemberReferenceOperation)?.Member;

    public static bool HasAttribute(this ISymbol symbol, string name) =>
        symbol.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == name);

    /// <summary>Whether a property only stores its value.</summary>
    public static bool IsAutomatic(this IPropertySymbol property) =>
        property.ContainingType.IsAnonymousType
        || property.OriginalDefinition.DeclaringSyntaxReferences is [var declaration]
            && !property.IsAbstract
            && declaration.GetSyntax() switch
            {
                PropertyDeclarationSyntax { AccessorList.Accessors: var accessors } syntax => !syntax.Modifiers.Any(
                    SyntaxKind.PartialKeyword
                ) && accessors.All(accessor => accessor is { Body: null, ExpressionBody: null }),
                var other => other is ParameterSyntax,
            };

    /// <summary>The method of a type that runs when <paramref name="method"/> is called on it.</summary>
    public static IMethodSymbol ImplementationIn(this IMethodSymbol method, ITypeSymbol type)
    {
        if (method.ContainingType.TypeKind == TypeKind.Interface)
        {
            var declared = type
                .AllInterfaces.SelectMany(contract => contract.GetMembers(method.Name))
                .FirstOrDefault(member => Same(member, method));
            method =
                (declared is null ? null : type.FindImplementationForInterfaceMember(declared)) as IMethodSymbol
                ?? method;
        }

        return type.SelfAndBases()
            .SelectMany(part => part.GetMembers(method.Name))
            .OfType<IMethodSymbol>()
            .FirstOrDefault(Overrides)
            ?? method;

        bool Overrides(IMethodSymbol candidate) =>
            Same(candidate, method) || (candidate.OverriddenMethod is { } overridden && Overrides(overridden));
    }

    public static bool Same(ISymbol? one, ISymbol? other) =>
        SymbolEqualityComparer.Default.Equals(one?.OriginalDefinition, other?.OriginalDefinition);
}
