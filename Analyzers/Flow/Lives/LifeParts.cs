using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the <see cref="Life"/> of an owner is made of, told by the declaration of its type.</summary>
/// <param name="Flags">Its own truth values, states and numbers that are set and not counted, and what it asks whether it is null.</param>
/// <param name="Owned">Its owned fields.</param>
/// <param name="Steps">The members that others can call.</param>
internal sealed record LifeParts(ImmutableArray<ISymbol> Flags, ImmutableArray<ISymbol> Owned, ImmutableArray<IMethodSymbol> Steps)
{
    private const int MaximumFlags = 6;

    /// <summary>Null where something else than a call of one of its members may change an owned field: other code, a lambda, a callback.</summary>
    public static LifeParts? Of(AnalysisContext context, INamedTypeSymbol type)
    {
        var types = CalledMembers.SourceTypes(type).ToArray();
        var owned = StoresOf(type).Where(store => context.Contracts.For(store).Owns is not null).ToImmutableArray();
        if (type.TypeKind != TypeKind.Class || owned.IsEmpty ||
            !owned.All(store => IsOwnAffair(store) && context.Shapes.OfOwned(store.HeldType()).Innermost.Kind is ShapeKind.Copy or ShapeKind.Tuple && !UsesOf(store).Any(IsBeyondCalls)))
        {
            return null;
        }

        var flags = types.SelectMany(StoresOf).Where(store => IsOwnAffair(store) && context.Contracts.For(store).Owns is null && IsFlag(store)).ToImmutableArray();
        var methods = types.SelectMany(part => part.GetMembers()).OfType<IMethodSymbol>()
            .Where(method => method is { IsStatic: false, IsAbstract: false, IsImplicitlyDeclared: false, MethodKind: not (MethodKind.Constructor or MethodKind.Destructor) }).ToArray();
        var touching = Touching(methods, [.. owned.Concat(flags).Select(CapturedParameters.NameOf)], type, context.CancellationToken)
            .Union<IMethodSymbol>(methods.Where(Evaluator.IsDisposal), SymbolEqualityComparer.Default).ToArray();
        var isCalledBack = touching.Where(method => method.MethodKind == MethodKind.Ordinary && !IsCalledByOthers(method)).SelectMany(UsesOf)
            .Any(use => !IsOfOther(use) && (IsBeyondCalls(use) || use.Qualified.Parent is not InvocationExpressionSyntax));
        return isCalledBack || flags.Length > MaximumFlags ? null : new LifeParts(flags, owned, [.. touching.Where(IsCalledByOthers)]);

        IEnumerable<IdentifierNameSyntax> UsesOf(ISymbol member) =>
            types.SelectMany(Declarations.Of).SelectMany(part => Identifiers.In(part, CapturedParameters.NameOf(member))).Select(token => token.Parent).OfType<IdentifierNameSyntax>();

        bool IsBeyondCalls(IdentifierNameSyntax use) => IsOfOther(use) || use.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>() is not null ||
            !types.SelectMany(Declarations.Of).Contains(use.FirstAncestorOrSelf<TypeDeclarationSyntax>());

        // What a base keeps for those that derive from it, this type calls; so do its own members a hook.
        bool IsCalledByOthers(IMethodSymbol method) => SymbolEqualityComparer.Default.Equals(method.ContainingType, type)
            ? method.DeclaredAccessibility switch
            {
                Accessibility.Private => !method.ExplicitInterfaceImplementations.IsEmpty,
                Accessibility.Protected => Evaluator.IsDisposal(method) || UsesOf(method).All(IsOfOther),
                _ => true,
            }
            : method.DeclaredAccessibility is Accessibility.Public or Accessibility.Internal && !methods.Any(other => SymbolEqualityComparer.Default.Equals(other.OverriddenMethod, method));

        bool IsFlag(ISymbol store)
        {
            var writes = types.SelectMany(part => Writes.Of(part, store.Name, context.CancellationToken)).Where(write => write.Kind != WriteKind.Declared).ToArray();
            var isSet = !store.IsImplicitlyDeclared && writes.Length > 0 && writes.All(write => IsSetting(write) && (!write.IsInitial || SymbolEqualityComparer.Default.Equals(store.ContainingType, type)));
            var held = store.HeldType();
            return isSet && (IsThereOrNot(store)
                       ? !context.Shapes.Of(held).HasCopies && (held.IsValueType || writes.Any(write => write.Kind == WriteKind.ByReference) || IsAskedForNull(store))
                       : held is { SpecialType: SpecialType.System_Boolean } or { TypeKind: TypeKind.Enum } || (NumericTypes.IsNumeric(held) && writes.Any(IsOfConstant) && !context.Graphs.IsStatistic(store))) &&
                   !UsesOf(store).Any(use => Writes.IsTarget(use) ? IsBeyondCalls(use) : IsOfOther(use) && Writes.IsTarget((ExpressionSyntax)use.Parent!));
        }

        bool IsOfConstant(Write write) => (write.Node is ArgumentSyntax exchanged ? FlagWrites.Exchanged(exchanged) : write.Value) is { } value && FlagWrites.ConstantIn(value, context.Graphs.ModelOf) is not null;

        bool IsAskedForNull(ISymbol store) => Declarations.FilesAround(store).Any(file => context.Graphs.IsAskedForNull(file, store.Name, context.Contracts));
    }

    /// <summary>Of such a flag a stage knows only whether it is null.</summary>
    public static bool IsThereOrNot(ISymbol flag) => flag.HeldType() is var type && (type.IsReferenceType || FlagWrites.IsNullable(type));

    private static IEnumerable<ISymbol> StoresOf(INamedTypeSymbol type) => type.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsStatic).Select(field => field.AssociatedSymbol ?? field);

    /// <summary>The members that come to one of the names, through what they call or through a property.</summary>
    private static IMethodSymbol[] Touching(IMethodSymbol[] methods, HashSet<string> names, INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        var reached = methods.Select(method => (Method: method, Names: CalledMembers.NamesIn([method], type, cancellationToken))).ToArray();
        int known;
        do
        {
            known = names.Count;
            names.UnionWith(reached.Where(one => one.Names.Overlaps(names)).Select(one => one.Method.AssociatedSymbol?.Name).OfType<string>().ToArray());
        }
        while (names.Count > known);

        return [.. reached.Where(one => one.Names.Overlaps(names)).Select(one => one.Method)];
    }

    private static bool IsSetting(Write write) => write.Node switch
    {
        ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } argument => FlagWrites.Exchanged(argument) is not null || CalledMembers.NameOf(call.Expression) == nameof(Volatile.Read),
        var node => node.Kind() is SyntaxKind.SimpleAssignmentExpression or SyntaxKind.CoalesceAssignmentExpression or SyntaxKind.OrAssignmentExpression or SyntaxKind.AndAssignmentExpression,
    };

    /// <summary><c>other._closed</c>, <c>lease?.Dispose</c>, <c>new Page { _closed = true }</c>.</summary>
    private static bool IsOfOther(IdentifierNameSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax access => access.Name == name && access.Expression is not ThisExpressionSyntax,
        AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax } initialized => initialized.Left == name,
        var parent => parent is MemberBindingExpressionSyntax,
    };

    private static bool IsOwnAffair(ISymbol store) => store.Field is not null &&
        (store is IPropertySymbol property ? property.SetMethod?.DeclaredAccessibility ?? Accessibility.Private : store.DeclaredAccessibility) is Accessibility.Private or Accessibility.Protected;
}
