using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the <see cref="Life"/> of an owner is made of, told by the declaration of its type.</summary>
/// <param name="Flags">Its private truth values, states and numbers that are set and not counted.</param>
/// <param name="Owned">Its owned fields.</param>
/// <param name="Steps">The members that others can call.</param>
internal sealed record LifeParts(ImmutableArray<ISymbol> Flags, ImmutableArray<ISymbol> Owned, ImmutableArray<IMethodSymbol> Steps)
{
    private const int MaximumFlags = 6;

    /// <summary>Null where something else than a call of one of its members may change an owned field: a derived type, a lambda, a callback.</summary>
    public static LifeParts? Of(AnalysisContext context, INamedTypeSymbol type)
    {
        var stores = type.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsStatic).Select(field => field.AssociatedSymbol ?? field).ToArray();
        var owned = stores.Where(store => context.Contracts.For(store).Owns is not null).ToImmutableArray();
        if (type.TypeKind != TypeKind.Class || owned.IsEmpty || !owned.All(store => IsOwnAffair(store) && context.Shapes.OfOwned(store.HeldType()).Innermost.Kind is ShapeKind.Copy or ShapeKind.Tuple))
            return null;
        var flags = stores.Where(store => IsOwnAffair(store) && IsFlag(store)).ToImmutableArray();
        var methods = type.GetMembers().OfType<IMethodSymbol>().Where(method => method is { IsStatic: false, IsImplicitlyDeclared: false, MethodKind: not (MethodKind.Constructor or MethodKind.Destructor) }).ToArray();
        var names = new HashSet<string>(owned.Concat(flags).Select(CapturedParameters.NameOf));
        var touching = methods.Where(method => CalledMembers.NamesIn([method], type, context.CancellationToken).Overlaps(names) || Evaluator.IsPrivate(method) && method.AssociatedSymbol is not null).ToArray();
        var passed = touching.Where(method => method.MethodKind == MethodKind.Ordinary).Select(method => method.Name).ToImmutableHashSet();
        var isRunElsewhere = Declarations.Of(type).Any(part => names.Concat(passed).SelectMany(name => Locals.NamesIn(part, name)).Any(use => IsBeyondCalls(use, part)));
        return isRunElsewhere || flags.Length > MaximumFlags
            ? null
            : new LifeParts(flags, owned, [.. methods.Where(method => method.DeclaredAccessibility != Accessibility.Private || !method.ExplicitInterfaceImplementations.IsEmpty)
                .Where(method => touching.Contains(method, SymbolEqualityComparer.Default) || method.AssociatedSymbol is null && NamesProperty(method))]);

        bool IsBeyondCalls(IdentifierNameSyntax use, TypeDeclarationSyntax part) => IsOfOther(use)
            ? names.Contains(use.Identifier.ValueText)
            : use.FirstAncestorOrSelf<TypeDeclarationSyntax>() != part || use.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>() is not null ||
              (passed.Contains(use.Identifier.ValueText) && use.Qualified.Parent is not InvocationExpressionSyntax);

        bool NamesProperty(IMethodSymbol method) => CalledMembers.NamesIn([method], type, context.CancellationToken).Overlaps(touching.Select(accessor => accessor.AssociatedSymbol?.Name).OfType<string>());

        bool IsFlag(ISymbol store) =>
            store.HeldType() is { SpecialType: SpecialType.System_Boolean or SpecialType.System_Int32 } or { TypeKind: TypeKind.Enum } && !store.IsImplicitlyDeclared && !context.Graphs.IsStatistic(store) &&
            Writes.Of(type, store.Name, context.CancellationToken).Where(write => write.Kind != WriteKind.Declared).ToArray() is { Length: > 0 } writes &&
            writes.All(write => write.Node.IsKind(SyntaxKind.SimpleAssignmentExpression) || write.Node is ArgumentSyntax argument && IsExchanged(argument));

        static bool IsExchanged(ArgumentSyntax argument) =>
            FlagWrites.Exchanged(argument) is not null || argument.Parent?.Parent is InvocationExpressionSyntax call && CalledMembers.NameOf(call.Expression) == nameof(System.Threading.Volatile.Read);
    }

    /// <summary><c>other._closed</c>, <c>lease?.Dispose</c>, <c>new Page { _closed = true }</c>.</summary>
    private static bool IsOfOther(IdentifierNameSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax access => access.Name == name && access.Expression is not ThisExpressionSyntax,
        AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax } initialized => initialized.Left == name,
        var parent => parent is MemberBindingExpressionSyntax,
    };

    private static bool IsOwnAffair(ISymbol store) => store is IPropertySymbol property
        ? property.Field is not null && (property.SetMethod?.DeclaredAccessibility ?? Accessibility.Private) == Accessibility.Private
        : store.DeclaredAccessibility == Accessibility.Private;
}
