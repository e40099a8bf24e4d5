using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Follows how an object of a private type is made: its initialisers, the constructor of its base, its own.</summary>
internal sealed partial class Evaluator
{
    private void Construct(IMethodSymbol constructor, Value instance, Passed[] arguments, IOperation at, ImmutableArray<IArgumentOperation> operations)
    {
        var declaration = SyntaxOf(constructor, Context.CancellationToken);
        var type = declaration as TypeDeclarationSyntax;
        if (type is not null)
        {
            // A primary constructor's parameters belong to the object: its members read them.
            foreach (var argument in arguments)
                S.Set(Variable.Of(instance, constructor.Parameters[argument.Ordinal]), argument.Value);

            SetPositional(constructor, instance, arguments);
        }

        if (S.Object<InstanceObject>(instance) is not null && !CallsOwnConstructor(constructor))
        {
            Initialize(constructor, instance, arguments, at);
            if (type?.BaseList?.Types.FirstOrDefault() is PrimaryConstructorBaseTypeSyntax parent)
                ConstructBase(parent, constructor, instance, arguments, at);
            else if (!CallsConstructor(declaration, constructor) && constructor.ContainingType.BaseType?.InstanceConstructors.FirstOrDefault(c => c.Parameters.IsEmpty) is { } simple && IsInlined(simple))
                Construct(simple, instance, Array.Empty<Passed>(), at, ImmutableArray<IArgumentOperation>.Empty);
        }

        if (declaration is ConstructorDeclarationSyntax)
            Inline(constructor, at, instance, InParameterOrder(constructor, arguments), operations);
    }

    /// <summary><c>: this(cache.Take())</c> runs the initialisers where it calls the primary constructor; null where it calls another.</summary>
    private ConstantValue? ChainToPrimary(IMethodSymbol constructor, Value? instance, Passed[] arguments, IOperation at)
    {
        if (!Value.This.Equals(instance) || SyntaxOf(constructor, Context.CancellationToken) is not TypeDeclarationSyntax || constructor.ContainingType.IsRecord)
            return null;
        Initialize(constructor, Value.This, arguments, at);
        return Value.Null;
    }

    /// <summary>The properties that a record declares by its parameters have what these were passed.</summary>
    private void SetPositional(IMethodSymbol constructor, Value instance, Passed[] arguments)
    {
        foreach (var argument in arguments)
        {
            if (PropertyOf(constructor.Parameters[argument.Ordinal]) is { } property && Contracts.For(property).Owns is null)
                S.Set(Variable.Of(instance, property), argument.Value);
        }
    }

    /// <summary>The graph of a constructor's body begins with the call of another, which newer compilers show even where nobody wrote it.</summary>
    private bool CallsConstructor(SyntaxNode? declaration, IMethodSymbol constructor) =>
        declaration is ConstructorDeclarationSyntax && Context.Graphs.Of(constructor, Context.CancellationToken)?.Graph.Blocks
            .SelectMany(block => block.Operations).Any(step => step is IExpressionStatementOperation { Operation: IInvocationOperation { TargetMethod.MethodKind: MethodKind.Constructor } }) == true;

    /// <summary>The property that a record declares by its parameter.</summary>
    private static IPropertySymbol? PropertyOf(IParameterSymbol parameter) =>
        parameter.ContainingType.GetMembers(parameter.Name).OfType<IPropertySymbol>()
            .FirstOrDefault(property => property.DeclaringSyntaxReferences.Any(reference => parameter.DeclaringSyntaxReferences.Any(own => own.Span == reference.Span && own.SyntaxTree == reference.SyntaxTree)));

    /// <summary>Runs the initialisers that make copies, or collections for them, or look at what the primary constructor was passed; the constant ones are known.</summary>
    private void Initialize(IMethodSymbol constructor, Value instance, Passed[] arguments, IOperation at)
    {
        foreach (var member in constructor.ContainingType.GetMembers().Where(m => m is IFieldSymbol { IsStatic: false, IsImplicitlyDeclared: false } or IPropertySymbol { IsStatic: false }))
        {
            if (S.IsDead)
                return;
            var initializer = SyntaxOf(member, Context.CancellationToken) switch
            {
                VariableDeclaratorSyntax variable => variable.Initializer,
                PropertyDeclarationSyntax property => property.Initializer,
                _ => null,
            };
            if (initializer is null || !(Contracts.MayAcquire(initializer) || MentionsPassed(initializer) || HoldsCopies(member)) || Frame.Depth >= MaximumDepth || Context.Graphs.Of(initializer, Context.CancellationToken) is not { } body)
                continue;
            var caller = Frame;
            var frame = Ids.Frame(caller, at, member, () => new Frame(constructor, member, body, caller, at));
            var places = member is IFieldSymbol { RefKind: not RefKind.None } && at is IObjectCreationOperation creation ? creation.Arguments : [];
            Enter(frame, instance, InParameterOrder(constructor, arguments), places, keepsLocation: false);
        }

        bool HoldsCopies(ISymbol member)
        {
            var type = member.HeldType();
            return Context.Shapes.Of(type).Kind is ShapeKind.Collection || HoldsDelegates(type) || type is IArrayTypeSymbol { ElementType: var element } && IsLookedInto(element) && IsPrivate(element);
        }

        bool MentionsPassed(EqualsValueClauseSyntax initializer) => initializer.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Any(name => arguments.Any(a => constructor.Parameters[a.Ordinal].Name == name.Identifier.ValueText));
    }

    /// <summary>Such as a stack of things to be done in the end, or handlers by their names.</summary>
    private static bool HoldsDelegates(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => array.ElementType.TypeKind == TypeKind.Delegate,
        INamedTypeSymbol { TypeKind: not TypeKind.Delegate } named => IsSystem(named) && named.TypeArguments.Any(argument => argument.TypeKind == TypeKind.Delegate),
        _ => false,
    };

    private void ConstructBase(PrimaryConstructorBaseTypeSyntax parent, IMethodSymbol constructor, Value instance, Passed[] arguments, IOperation at)
    {
        if (Context.Graphs.ModelOf(parent.SyntaxTree).GetSymbolInfo(parent, Context.CancellationToken).Symbol is not IMethodSymbol inherited || !IsInlined(inherited) ||
            Frame.Depth >= MaximumDepth || Context.Graphs.Of(parent, Context.CancellationToken) is not { } call)
        {
            return;
        }

        var caller = Frame;
        Enter(Ids.Frame(caller, at, constructor, () => new Frame(constructor, constructor, call, caller, at)), instance, InParameterOrder(constructor, arguments), ImmutableArray<IArgumentOperation>.Empty, keepsLocation: false);
    }

    /// <summary>Whether nothing but this construction can have put anything into the field.</summary>
    private bool IsUnderConstruction(Value? instance, ISymbol symbol) =>
        Frame.Root.Method is not { } method ||
        (Frame.Caller is not null && Frame.Method is { MethodKind: MethodKind.Constructor } chained && method.MethodKind == MethodKind.Constructor && Value.This.Equals(instance) && !CallsOwnConstructor(chained)) ||
        (method.MethodKind == MethodKind.Constructor && Value.This.Equals(instance) && !(CallsOwnConstructor(method) && HasInitializer(symbol) && IsPrimary(symbol.ContainingType)) &&
         (SymbolEqualityComparer.Default.Equals(symbol.ContainingType.OriginalDefinition, method.ContainingType.OriginalDefinition) || IsLeftEmptyByBases(method.ContainingType, symbol)) ||
         (method.MethodKind == MethodKind.StaticConstructor && instance is null && SymbolEqualityComparer.Default.Equals(symbol.ContainingType.OriginalDefinition, method.ContainingType)));

    /// <summary>An <c>init</c> accessor finds the member empty where neither its declaration nor a constructor has filled it.</summary>
    private bool IsInitialized(Value? instance, ISymbol member) =>
        Frame.Root.Method is { IsInitOnly: true, ContainingType: { } type } && Value.This.Equals(instance) && !HasInitializer(member) &&
        !CalledMembers.NamesIn(CalledMembers.SourceTypes(type).SelectMany(source => source.InstanceConstructors), type, Context.CancellationToken).Contains(member.Name);

    /// <summary>The member is a base's, and no constructor of a base that may run, nor what these call, names it.</summary>
    private bool IsLeftEmptyByBases(INamedTypeSymbol type, ISymbol member)
    {
        if (member.DeclaringSyntaxReferences.IsEmpty || type.BaseType is not { } parent)
            return false;
        var called = Frame.Root.Body.Callees.FirstOrDefault(callee => callee.MethodKind == MethodKind.Constructor && SymbolEqualityComparer.Default.Equals(callee.ContainingType, parent) && !CallsOwnConstructor(callee));
        var running = CalledMembers.SourceTypes(parent).SelectMany(source => called is not null && SymbolEqualityComparer.Default.Equals(source, parent) ? [called] : source.InstanceConstructors);
        return !CalledMembers.NamesIn(running, type, Context.CancellationToken).Contains(member.Name);
    }

    private bool CallsOwnConstructor(IMethodSymbol constructor) =>
        SyntaxOf(constructor, Context.CancellationToken) is ConstructorDeclarationSyntax { Initializer.ThisOrBaseKeyword.RawKind: (int)Microsoft.CodeAnalysis.CSharp.SyntaxKind.ThisKeyword };

    /// <summary>Whether the type has a primary constructor: what that stores in a field stands at the field.</summary>
    private bool IsPrimary(INamedTypeSymbol type) =>
        type.InstanceConstructors.Any(constructor => SyntaxOf(constructor, Context.CancellationToken) is TypeDeclarationSyntax);

    private bool HasInitializer(ISymbol symbol) => SyntaxOf(symbol, Context.CancellationToken) switch
    {
        VariableDeclaratorSyntax variable => variable.Initializer is not null,
        PropertyDeclarationSyntax property => property.Initializer is not null,
        _ => false,
    };
}
