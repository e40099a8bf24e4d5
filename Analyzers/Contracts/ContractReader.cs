using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>Reads a member's contract from its attributes, from the annotations, and from what it overrides or implements.</summary>
internal sealed class ContractReader(AnnotationTable annotations)
{
    /// <summary>The definition that carries the attributes: unreduced, unconstructed, the defining part of a partial member.</summary>
    public static ISymbol DefinitionOf(ISymbol member) => member switch
    {
        IParameterSymbol { ContainingSymbol: { } owner } => DefinitionOf(owner),
        IMethodSymbol method => Defining((method.ReducedFrom ?? method).OriginalDefinition),
        INamedTypeSymbol { DelegateInvokeMethod: { } invoke } => invoke.OriginalDefinition,
        _ => member.OriginalDefinition,
    };

    /// <summary>What the member itself says, without inheritance.</summary>
    public MemberContract ReadOwn(ISymbol definition) => definition switch
    {
        IMethodSymbol { MethodKind: MethodKind.PropertyGet or MethodKind.PropertySet } accessor => ReadAccessor(accessor),
        IMethodSymbol { IsExtensionMethod: true } method => ReadExtension(method),
        IMethodSymbol method => MarksOf(method).ToMember(ParametersOf(method)),
        IPropertySymbol property => MarksOf(property).ToMember(ParametersOf(property.Parameters, property)),
        IFieldSymbol field => MarksOf(field).ToMember(ImmutableArray<MemoryMarks>.Empty),
        _ => MemberContract.None,
    };

    /// <summary>What the member says and, for each attribute that it does not have, what it inherits.</summary>
    public MemberContract Read(ISymbol definition)
    {
        var contract = ReadOwn(definition);
        foreach (var inherited in BaseMembers.Of(definition))
            contract = Merge(contract, Read(inherited));
        return contract;
    }

    private static MemberContract Merge(MemberContract own, MemberContract inherited)
    {
        if (ReferenceEquals(inherited, MemberContract.None))
            return own;
        if (ReferenceEquals(own, MemberContract.None))
            return inherited;

        var ordinals = Enumerable.Range(0, Math.Max(own.Parameters.Length, inherited.Parameters.Length));
        return new(own.Marks.Or(inherited.Marks), [.. ordinals.Select(ordinal => own.Parameter(ordinal).Or(inherited.Parameter(ordinal)))]);
    }

    /// <summary>The receiver of an extension method is its first parameter, also where the method came from an extension block.</summary>
    private MemberContract ReadExtension(IMethodSymbol method)
    {
        var contract = MarksOf(method).ToMember(ParametersOf(method));
        if (contract is { ReportsReceiver: null, ReleasesReceiver: false, SharesReceiver: false, Owns: null })
            return contract;
        var receiver = MemoryMarks.None with { Reports = contract.ReportsReceiver, Releases = contract.ReleasesReceiver, Owns = contract.Owns, Shares = contract.SharesReceiver };
        return new(
            contract.Marks with { Reports = null, Releases = false, Owns = null, Shares = false },
            contract.Parameters.SetItem(0, contract.Parameter(0).Or(receiver)));
    }

    private static IMethodSymbol Defining(IMethodSymbol method) => method.PartialDefinitionPart ?? method;

    private MemoryMarks MarksOf(IMethodSymbol method)
    {
        var marks = AttributesOf(method);
        // A delegate is marked where it is declared; its Invoke has no place for an attribute.
        if (method.MethodKind == MethodKind.DelegateInvoke)
            marks = marks.Or(MemoryMarks.Read(method.ContainingType.GetAttributes())).Or(annotations.For(method.ContainingType, -1));
        // The block's receiver stands in front of all its instance members.
        if (!method.IsStatic && ExtensionBlocks.Receiver(method) is { } receiver)
            marks = marks.Or(MemoryMarks.Read(receiver.GetAttributes()) with { Tracks = null });
        return WithImpliedRefusal(marks, method);
    }

    private MemoryMarks MarksOf(IPropertySymbol property) => AsBacking(property, DeclaredMarksOf(property));

    /// <summary>A property speaks for its accessors, and they for it.</summary>
    private MemoryMarks DeclaredMarksOf(IPropertySymbol property)
    {
        var marks = OwnMarksOf(property);
        if (property.GetMethod is { } getter)
            marks = marks.Or(AttributesOf(getter) with { Owns = null });
        if (ExtensionBlocks.Receiver(property) is { } receiver)
            marks = marks.Or(MemoryMarks.None with { Shares = MemoryMarks.Read(receiver.GetAttributes()).Shares });
        if (property.SetMethod is { } setter && setter.Parameters is [.., var value])
            marks = marks.Or(MemoryMarks.None with { Owns = MarksOf(setter, value).Owns });
        return marks;
    }

    private MemoryMarks MarksOf(ISymbol owner, IParameterSymbol parameter) => MemoryMarks.Read(parameter.GetAttributes()).Or(annotations.For(owner, parameter.Ordinal));

    private MemoryMarks MarksOf(IFieldSymbol field)
    {
        var marks = MemoryMarks.Read(field.GetAttributes()).Or(annotations.For(field, -1));
        if (field.AssociatedSymbol is IPropertySymbol property)
            return marks.Or(MemoryMarks.None with { Owns = MarksOf(property).Owns });
        if (CapturedParameters.In(field) is { } parameter)
            return MarksOf(parameter.ContainingSymbol, parameter).Owns is { When: null } owns && CapturedParameters.IsKeptForDisposal(parameter) ? MemoryMarks.None with { Owns = owns } : marks;
        return AsBacking(field, marks);
    }

    /// <summary>What an owned property keeps its value in is owned as well.</summary>
    private MemoryMarks AsBacking(ISymbol store, MemoryMarks marks)
    {
        if (store.DeclaredAccessibility != Accessibility.Private)
            return marks;

        // Few properties are marked, and their getters are looked at only then.
        foreach (var kept in store.ContainingType.GetMembers().OfType<IPropertySymbol>())
        {
            if (DeclaredMarksOf(kept).Owns is { } owns && BackingFields.Of(kept).Contains(store, SymbolEqualityComparer.Default))
                marks = marks.Or(MemoryMarks.None with { Owns = owns });
        }

        return marks;
    }

    private MemoryMarks OwnMarksOf(IPropertySymbol property)
    {
        var marks = MemoryMarks.Read(property.GetAttributes()).Or(annotations.For(property, -1));
        if (marks.Owns is not null || property.IsIndexer)
            return marks;

        // `[field: OwnsMemory]`, `[field: MemoryBytes]`, and the positional parameter of a record: the property is where the copy is kept.
        if (property.BackingField() is { } field)
            marks = marks.Or(MemoryMarks.Read(field.GetAttributes()));
        return marks.Owns is null && PositionalParameter(property) is { } parameter
            ? marks.Or(MemoryMarks.None with { Owns = MemoryMarks.Read(parameter.GetAttributes()).Owns })
            : marks;
    }

    /// <summary>The parameter that the compiler made the property from. Only then both are declared by the same syntax.</summary>
    private static IParameterSymbol? PositionalParameter(IPropertySymbol property)
    {
        if (!property.ContainingType.IsRecord || property.DeclaringSyntaxReferences is not [var declaration])
            return null;
        return property.ContainingType.InstanceConstructors
            .SelectMany(static constructor => constructor.Parameters)
            .FirstOrDefault(parameter => parameter.Name == property.Name
                && parameter.DeclaringSyntaxReferences is [var own] && own.SyntaxTree == declaration.SyntaxTree && own.Span == declaration.Span);
    }

    private MemberContract ReadAccessor(IMethodSymbol accessor)
    {
        if (accessor.AssociatedSymbol is not IPropertySymbol property)
            return MemberContract.None;

        var marks = AttributesOf(accessor);
        var indexes = ParametersOf(property.Parameters, property);
        if (accessor.MethodKind == MethodKind.PropertyGet)
            return marks.Or(MarksOf(property) with { Owns = null, Counts = false }).ToMember(indexes);

        var value = MarksOf(accessor, accessor.Parameters[accessor.Parameters.Length - 1]);
        value = value.Or(MemoryMarks.None with { Owns = MarksOf(property).Owns });
        return marks.ToMember(indexes.Add(value.ToParameter()));
    }

    private MemoryMarks AttributesOf(IMethodSymbol method) =>
        MemoryMarks.Read(method.GetAttributes())
            .Or(MemoryMarks.None with { Tracks = MemoryMarks.Read(method.GetReturnTypeAttributes()).Tracks })
            .Or(annotations.For(method, -1));

    private ImmutableArray<MemoryMarks> ParametersOf(IMethodSymbol method) => ParametersOf(
        method.Parameters,
        method.MethodKind == MethodKind.DelegateInvoke ? method.ContainingType : method);

    private ImmutableArray<MemoryMarks> ParametersOf(ImmutableArray<IParameterSymbol> parameters, ISymbol owner)
    {
        if (parameters.IsEmpty)
            return ImmutableArray<MemoryMarks>.Empty;

        var contracts = ImmutableArray.CreateBuilder<MemoryMarks>(parameters.Length);
        foreach (var parameter in parameters)
        {
            var marks = MarksOf(owner, parameter);
            if (owner is INamedTypeSymbol { DelegateInvokeMethod: { } invoke })
                marks = marks.Or(annotations.For(invoke, parameter.Ordinal));
            if (owner is IPropertySymbol { GetMethod: { } getter })
                marks = marks.Or(annotations.For(getter, parameter.Ordinal));
            if (marks.Tracks is { When: null } tracks && parameter.RefKind != RefKind.Ref)
                marks = marks with { Tracks = tracks with { When = ImpliedWhen(parameter) } };
            contracts.Add(WithImpliedRefusal(marks, owner).ToParameter());
        }

        return contracts.MoveToImmutable();
    }

    /// <summary>The return value with which an <c>out</c> parameter brings out a copy, where the usual conventions tell it.</summary>
    public static bool? ImpliedWhen(IParameterSymbol parameter)
    {
        foreach (var attribute in parameter.GetAttributes())
        {
            if (attribute is { AttributeClass: { Name: "NotNullWhenAttribute" or "MaybeNullWhenAttribute", ContainingNamespace: { Name: "CodeAnalysis", ContainingNamespace.Name: "Diagnostics" } }, ConstructorArguments: [{ Value: bool value }] })
                return value == (attribute.AttributeClass.Name == "NotNullWhenAttribute");
        }

        if (parameter.ContainingSymbol is not IMethodSymbol { ReturnType.SpecialType: SpecialType.System_Boolean } method)
            return null;
        return IsNamedTry(method) ? true : null;
    }

    /// <summary><c>bool TryCharge([ReportsMemory] long bytes)</c> has counted nothing if it returns false.</summary>
    private static MemoryMarks WithImpliedRefusal(MemoryMarks marks, ISymbol member) =>
        marks.Reports is { When: null } reports && member is IMethodSymbol method && IsNamedTry(method) && ResultTypes.IsBoolean(method)
            ? marks with { Reports = reports with { When = true } }
            : marks;

    private static bool IsNamedTry(IMethodSymbol method) =>
        MemberNames.KeyOf(method) is { } name && name.StartsWith("Try", StringComparison.Ordinal) || method.Name.StartsWith("Try", StringComparison.Ordinal);
}
