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

/// <summary>What the <see cref="Life"/> of an owner is made of, told by the declaration of its type and of the bases whose source is there.</summary>
internal sealed class LifeParts
{
    private const int MaximumFlags = 6;

    private readonly AnalysisContext _context;
    private readonly INamedTypeSymbol _type;
    private readonly INamedTypeSymbol[] _types;
    private readonly TypeDeclarationSyntax[] _declarations;

    public LifeParts(AnalysisContext context, INamedTypeSymbol type)
    {
        (_context, _type, _types) = (context, type, [.. CalledMembers.SourceTypes(type)]);
        _declarations = [.. _types.SelectMany(Declarations.Of)];
        Owned = [.. StoresOf(type).Where(store => context.Contracts.For(store).Owns is not null)];
        Flags = Owned.IsEmpty ? [] : [.. _types.SelectMany(StoresOf).Where(store => IsOwnAffair(store) && context.Contracts.For(store).Owns is null && IsFlag(store))];
    }

    /// <summary>The owned fields that the type itself declares.</summary>
    public ImmutableArray<ISymbol> Owned { get; }

    /// <summary>Its truth values, states and numbers that are set and not counted, and what it asks whether it is null.</summary>
    public ImmutableArray<ISymbol> Flags { get; }

    /// <summary>Of such a flag a stage knows only whether it is null.</summary>
    public static bool IsThereOrNot(ISymbol flag) => FlagWrites.BeginsAsNull(flag.HeldType());

    /// <summary>The members that others can call and that may change a stage. Null where something else may change an owned field too: other code, a lambda, a callback.</summary>
    public IMethodSymbol[]? FindSteps()
    {
        if (_type.TypeKind != TypeKind.Class || Owned.IsEmpty || Flags.Length > MaximumFlags || !Owned.All(IsChangedByCallsAlone))
            return null;
        var methods = _types.SelectMany(part => part.GetMembers()).OfType<IMethodSymbol>()
            .Where(method => method is { IsStatic: false, IsAbstract: false, IsImplicitlyDeclared: false, MethodKind: not (MethodKind.Constructor or MethodKind.Destructor) }).ToArray();
        var touching = Touching(methods).Union<IMethodSymbol>(methods.Where(Evaluator.IsDisposal), SymbolEqualityComparer.Default).ToLookup(method => IsCalledByOthers(method, methods));
        var isCalledBack = touching[false].Where(method => method.MethodKind == MethodKind.Ordinary).SelectMany(UsesOf)
            .Any(use => !IsOfOther(use) && (IsBeyondCalls(use) || use.Qualified.Parent is not InvocationExpressionSyntax));
        return isCalledBack ? null : [.. touching[true]];
    }

    private bool IsChangedByCallsAlone(ISymbol owned) =>
        IsOwnAffair(owned) && _context.Shapes.OfOwned(owned.HeldType()).Innermost.Kind is ShapeKind.Copy or ShapeKind.Tuple && !UsesOf(owned).Any(IsBeyondCalls);

    private IEnumerable<IdentifierNameSyntax> UsesOf(ISymbol member) =>
        _declarations.SelectMany(part => Identifiers.UsesIn(part, CapturedParameters.NameOf(member)));

    private bool IsBeyondCalls(IdentifierNameSyntax use) =>
        IsOfOther(use) || use.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>() is not null || !_declarations.Contains(use.FirstAncestorOrSelf<TypeDeclarationSyntax>());

    /// <summary>What a base keeps for those that derive from it, this type calls; so do its own members a hook.</summary>
    private bool IsCalledByOthers(IMethodSymbol method, IMethodSymbol[] all) => SymbolEqualityComparer.Default.Equals(method.ContainingType, _type)
        ? method.DeclaredAccessibility switch
        {
            Accessibility.Private => !method.ExplicitInterfaceImplementations.IsEmpty,
            Accessibility.Protected => Evaluator.IsDisposal(method) || UsesOf(method).All(IsOfOther),
            _ => true,
        }
        : method.DeclaredAccessibility is Accessibility.Public or Accessibility.Internal && !all.Any(other => SymbolEqualityComparer.Default.Equals(other.OverriddenMethod, method));

    /// <summary>The constructors of a base are not run: what they set is no flag.</summary>
    private bool IsFlag(ISymbol store)
    {
        var writes = _types.SelectMany(part => Writes.Of(part, store.Name, _context.CancellationToken)).Where(write => write.Kind != WriteKind.Declared).ToArray();
        return !store.IsImplicitlyDeclared && writes.Length > 0 && writes.All(write => IsSetting(write) && (!write.IsInitial || SymbolEqualityComparer.Default.Equals(store.ContainingType, _type))) &&
               HasFewValues(store, writes) && !UsesOf(store).Any(use => Writes.IsTarget(use) ? IsBeyondCalls(use) : IsOfOther(use) && Writes.IsTarget((ExpressionSyntax)use.Parent!));
    }

    private bool HasFewValues(ISymbol store, Write[] writes) => store.HeldType() switch
    {
        { SpecialType: SpecialType.System_Boolean } or { TypeKind: TypeKind.Enum } => true,
        var held when IsThereOrNot(store) => !_context.Shapes.Of(held).HasCopies && (held.IsValueType || writes.Any(write => write.Kind == WriteKind.ByReference) ||
            Declarations.FilesAround(store).Any(file => _context.Graphs.IsAskedForNull(file, store.Name, _context.Contracts))),
        var held => NumericTypes.IsNumeric(held) && writes.Any(IsOfConstant) && !_context.Graphs.IsStatistic(store),
    };

    private bool IsOfConstant(Write write) =>
        (write.Node is ArgumentSyntax exchanged ? FlagWrites.Exchanged(exchanged) : write.Value) is { } value && FlagWrites.ConstantIn(value, _context.Graphs.ModelOf) is not null;

    private static IEnumerable<ISymbol> StoresOf(INamedTypeSymbol type) => type.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsStatic).Select(field => field.AssociatedSymbol ?? field);

    /// <summary>The members that come to an owned field or a flag, through what they call or through a property.</summary>
    private IMethodSymbol[] Touching(IMethodSymbol[] methods)
    {
        var names = new HashSet<string>(Owned.Concat(Flags).Select(CapturedParameters.NameOf));
        var reached = methods.Select(method => (Method: method, Names: CalledMembers.NamesIn([method], _type, _context.CancellationToken))).ToArray();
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
