using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Object creations: constructors by contract, or followed, and initialisers.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateCreation(IObjectCreationOperation creation)
    {
        var mark = _held;
        var result = EvaluateHeldCreation(creation);
        Drop(mark);
        return result;
    }

    /// <summary><c>new T()</c>, where the type argument is a collection of copies or has a marked constructor; else null.</summary>
    private Value? CreateAs(ITypeSymbol type, IOperation creation)
    {
        if (IsSystem(type) && Context.Shapes.Of(type).Kind == ShapeKind.Collection)
            return MakeContainer(creation.Syntax, []);
        var constructor = (type as INamedTypeSymbol)?.InstanceConstructors.FirstOrDefault(one => one.Parameters.IsEmpty);
        return Contracts.For(constructor).Tracks is { } tracks ? Acquire(type, tracks, creation, constructor!) : null;
    }

    private Value EvaluateHeldCreation(IObjectCreationOperation creation)
    {
        var first = _held;
        var arguments = EvaluateArguments(creation.Arguments);
        if (S.IsDead || creation.Constructor is not { } constructor || creation.Type is not INamedTypeSymbol type)
            return Unknown(creation);
        var contract = Contracts.For(constructor);
        if (contract != MemberContract.None)
        {
            if (!Discharges(contract) && !OnlyHolds(constructor, null))
                MayThrow(creation);
            return KeptIn(CallByContract(constructor, creation, null, arguments, type, creation.Arguments), constructor, arguments);
        }

        if ((KnownCreation(creation, type, arguments) ?? CreateByChain(creation, constructor, arguments)) is { } known)
            return known;
        if (EmptyInlineArray(type, creation) is { } slots)
            return slots;
        // Private code throws where one of its own calls does.
        if (!IsException(type) && !IsInlined(constructor) && !OnlyHoldsParts(constructor) && !RunsNothing(constructor))
            MayThrow(creation);
        var isLinked = type.IsRecord && IsLinkedInLoop(type, creation);
        if (type.IsRecord && !isLinked && !HasLifeOfItsOwn(type, constructor) && PartsOf(type, constructor, arguments) is { } names)
        {
            if (arguments.Any(argument => OwnedPartOf(constructor, argument) is not null))
                HandOver(constructor, MakeInstance(creation, type), arguments, creation);
            foreach (var argument in arguments)
                Use(argument.Value, argument.Operation);
            var sources = SourcesOf(constructor);
            var computed = ComputedParts(constructor, arguments, creation);
            names = [.. names.Union(computed.Keys)];
            var parts = names.Select(name => computed.TryGetValue(name, out var part) ? part
                : arguments.Where(a => constructor.Parameters[a.Ordinal].Name == (sources.TryGetValue(name, out var source) ? source : name) && !IsMadeOver(constructor.Parameters[a.Ordinal], a.Value)).Select(a => a.Value).FirstOrDefault() ?? PartAsDeclared(type, name, creation)).ToArray();
            return type is { TypeKind: TypeKind.Class } && (type.BaseType is { IsRecord: true } || type.Interfaces.Any(i => !IsSystem(i)))
                ? Composite([.. names, OwnType], [.. parts, new ConstantValue(Bound(type, Frame))], creation)
                : Composite(names, parts.ToImmutableArray(), creation);
        }

        if ((KnownTally(creation, type, arguments) ?? KeyMadeBy(creation, type, constructor, arguments)) is { } made)
            return made;
        foreach (var argument in arguments)
        {
            Use(argument.Value, argument.Operation);
            if (!IsInlined(constructor))
                ForgetFilledIn(constructor.Parameters[argument.Ordinal], argument.Value);
        }

        if (!IsInlined(constructor))
            LetOthersRun(constructor, arguments, creation);
        var instance = IsOnlyCopy(type) && !IsHolder(type, constructor) ? Borrow(type, null, creation.Syntax, creation) : MakeInstance(creation, type);

        // The place may have made one of them: `head = new Node(cache.Take(), head)`.
        arguments = arguments.Select((argument, i) => argument with { Value = S.Get(Temporary(first + i)) ?? argument.Value }).ToArray();
        if (type.IsRecord)
            HandOver(constructor, instance, arguments, creation);
        if (!IsInlined(constructor))
        {
            Carry(constructor, instance, arguments);
            if (isLinked || (type.IsRecord && (((type.IsValueType || IsKey(creation)) && IsComparedByParts(type)) || arguments.Any(argument => IsViewOfLeased(argument.Value)))))
                SetPositional(constructor, instance, arguments);
            BeginCounting(constructor, instance, arguments, creation.Syntax);
            return constructor.IsImplicitlyDeclared && IsLookedInto(type) && S.Object<InstanceObject>(instance) is not null ? Begin(type, instance, creation, isDefault: true) : instance;
        }

        // Nobody but the constructor has the object while it runs.
        var held = Hold(instance);
        if (S.Object<InstanceObject>(instance) is not null)
            instance = Begin(type, instance, creation);
        Construct(constructor, instance, arguments, creation, creation.Arguments);
        return S.Get(held) ?? instance;
    }

    /// <summary>The numbers of bytes that a private record computes as it is made: <c>record Page(Batch Batch) { public long Bytes { get; } = Batch.TotalBytes; }</c></summary>
    private Dictionary<string, Value> ComputedParts(IMethodSymbol constructor, Passed[] arguments, IObjectCreationOperation creation)
    {
        var computed = new Dictionary<string, Value>();
        if (!IsInlined(constructor) || OnlyHoldsParts(constructor) || SyntaxOf(constructor, Context.CancellationToken) is not RecordDeclarationSyntax record || Contracts.MayAcquire(record))
            return computed;
        var mark = _held;
        var made = MakeInstance(creation, constructor.ContainingType, "computing");
        Hold(made);
        Construct(constructor, made, arguments, creation, creation.Arguments);
        foreach (var member in S.MembersOf(made.Id).Where(member => member is { Value: AmountValue, Key.Member: IPropertySymbol or IFieldSymbol }))
            computed[((ISymbol)member.Key.Member!).Name] = member.Value;
        Drop(mark);
        return computed;
    }

    /// <summary>The record declares the property itself, and computes it from a plain value: <c>public int Size { get; } = Math.Max(1, Size);</c></summary>
    private bool IsMadeOver(IParameterSymbol parameter, Value passed) => Assumptions.IsPlain(passed) && parameter.ContainingType.GetMembers(parameter.Name) is [IPropertySymbol declared] &&
        InitializerOf(declared, Context.CancellationToken) is not (null or IdentifierNameSyntax);

    /// <summary>A part of a record that its constructor is not passed: <c>public List&lt;Batch> Batches { get; } = [];</c></summary>
    private Value PartAsDeclared(INamedTypeSymbol record, string name, IOperation at) =>
        record.SelfAndBases().SelectMany(type => type.GetMembers(name)).FirstOrDefault() is not { } part ? Value.Null : InitializerOf(part, Context.CancellationToken) switch
        {
            null => PlainTypes.IsScalar(part.HeldType()) && !IsWrittenByConstructor(part) ? DefaultOf(part.HeldType(), at) : Value.Null,
            BaseObjectCreationExpressionSyntax { ArgumentList: null or { Arguments.Count: 0 }, Initializer: null } or CollectionExpressionSyntax { Elements.Count: 0 }
                when Context.Shapes.Of(part.HeldType()).Kind == ShapeKind.Collection => MakeContainer(at.Syntax, [], part: name),
            var first => Context.Graphs.ModelOf(first.SyntaxTree).GetConstantValue(first, Context.CancellationToken) is { HasValue: true } constant ? Constant(constant.Value) : Borrow(part.HeldType(), part, first, at),
        };

    private bool IsWrittenByConstructor(ISymbol part) =>
        Writes.Of(part.ContainingType, part.Name, Context.CancellationToken).Any(write => write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>() is ConstructorDeclarationSyntax);

    /// <summary>A private record whose methods write its members, or that keeps copies in other members than those it was passed them for, is an object like that of a class.</summary>
    private bool HasLifeOfItsOwn(INamedTypeSymbol record, IMethodSymbol constructor) =>
        IsInlined(constructor) && record.BaseType is not { IsRecord: true } && SyntaxOf(constructor, Context.CancellationToken) is RecordDeclarationSyntax { Members.Count: > 0 } declared &&
        FieldsOf(record).Select(Storing).Any(member => Contracts.For(member).Owns is null && (
            declared.Members.OfType<MethodDeclarationSyntax>().Any(method => Writes.In(method, member.Name).Any(write => write.Node.FirstAncestorOrSelf<InitializerExpressionSyntax>() is null)) ||
            (Context.Shapes.Of(member.HeldType()).HasCopies && InitializerOf(member, Context.CancellationToken)?.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>()
                .Any(name => name.Identifier.ValueText != member.Name && constructor.Parameters.Any(parameter => parameter.Name == name.Identifier.ValueText)) == true)));

    /// <summary>A record that a loop puts in front of those before it, <c>head = new Node(batch, head)</c>: they are too many to be parts of one another.</summary>
    private static bool IsLinkedInLoop(INamedTypeSymbol record, IObjectCreationOperation creation) =>
        Loops.IsInLoop(creation.Syntax) && creation.Arguments.Any(argument => !argument.Value.ConstantValue.HasValue && SymbolEqualityComparer.Default.Equals(argument.Parameter?.Type, record));

    /// <summary>The constructor that a record's parameters make stores what it is passed, where nothing else is computed as the record begins.</summary>
    private bool OnlyHoldsParts(IMethodSymbol constructor) =>
        SyntaxOf(constructor, Context.CancellationToken) is RecordDeclarationSyntax record && record.BaseList?.Types.Any(t => t is PrimaryConstructorBaseTypeSyntax) != true &&
        !record.Members.Any(m => m is PropertyDeclarationSyntax { Initializer: not null } or FieldDeclarationSyntax);

    /// <summary>Parts of a record whose parameters have other names: those that a constructor assigns, or passes on to another.</summary>
    private Dictionary<string, string> SourcesOf(IMethodSymbol constructor)
    {
        var sources = new Dictionary<string, string>();
        switch (SyntaxOf(constructor, Context.CancellationToken))
        {
            case ConstructorDeclarationSyntax declared:
                if (declared.Initializer is { ThisOrBaseKeyword.ValueText: var keyword, ArgumentList: var chained })
                    PassOn(chained, keyword == "this" ? constructor.ContainingType : constructor.ContainingType.BaseType);
                foreach (var assignment in declared.DescendantNodes().OfType<AssignmentExpressionSyntax>())
                {
                    var target = assignment.Left is MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax } member ? member.Name : assignment.Left as SimpleNameSyntax;
                    if (target is not null && assignment.Right is IdentifierNameSyntax value)
                        sources[target.Identifier.ValueText] = value.Identifier.ValueText;
                    if (assignment is { Left: TupleExpressionSyntax targets, Right: TupleExpressionSyntax values } && targets.Arguments.Count == values.Arguments.Count)
                    {
                        foreach (var (part, source) in targets.Arguments.Zip(values.Arguments, (part, source) => (MemberNames.WrittenIn(part.Expression), source.Expression as IdentifierNameSyntax)))
                        {
                            if (part is not null && source is not null)
                                sources[part] = source.Identifier.ValueText;
                        }
                    }
                }

                break;
            case TypeDeclarationSyntax { BaseList.Types: [PrimaryConstructorBaseTypeSyntax parent, ..] }:
                PassOn(parent.ArgumentList, constructor.ContainingType.BaseType);
                break;
        }

        return sources;

        void PassOn(ArgumentListSyntax passed, INamedTypeSymbol? to)
        {
            var called = to?.InstanceConstructors.FirstOrDefault(c => c.Parameters.Length == passed.Arguments.Count && !SymbolEqualityComparer.Default.Equals(c, constructor) && !c.IsCopying());
            foreach (var (parameter, argument) in called?.Parameters.Zip(passed.Arguments, (parameter, argument) => (parameter, argument)) ?? [])
            {
                if (argument.Expression is IdentifierNameSyntax value)
                    sources[argument.NameColon?.Name.Identifier.ValueText ?? parameter.Name] = value.Identifier.ValueText;
            }
        }
    }

    /// <summary>The parts by which a record is known: those that hold copies; of a positional one that is made of numbers of bytes, or of what only its use tells, all.</summary>
    private string[]? PartsOf(INamedTypeSymbol record, IMethodSymbol constructor, Passed[] arguments)
    {
        if (Context.Shapes.Of(record) is { Kind: ShapeKind.Tuple } shape)
            return shape.Parts.Select(p => p.Name).ToArray();
        if (!(arguments.Any(a => a.Value is AmountValue) || IsOpen(record) || IsKnownByParts(record, constructor, arguments)) || SyntaxOf(constructor, Context.CancellationToken) is not TypeDeclarationSyntax)
            return null;
        return constructor.Parameters.Select(p => p.Name).ToArray();
    }

    /// <summary>A record's parameters that are owned properties take over what is passed.</summary>
    private void HandOver(IMethodSymbol constructor, Value instance, Passed[] arguments, IOperation at)
    {
        foreach (var argument in arguments)
        {
            if (OwnedPartOf(constructor, argument) is { } property)
                AssignMember(instance, property, property.Type, argument.Value, at);
        }
    }

    /// <summary>The owned property that the parameter is, of the record or of the base that it is passed on to.</summary>
    private IPropertySymbol? OwnedPartOf(IMethodSymbol constructor, Passed argument) =>
        constructor.ContainingType.SelfAndBases().SelectMany(record => record.GetMembers(constructor.Parameters[argument.Ordinal].Name)).OfType<IPropertySymbol>()
            .FirstOrDefault(property => Contracts.For(property).Owns is not null && (SymbolEqualityComparer.Default.Equals(property.ContainingType, constructor.ContainingType) || SourcesOf(constructor).ContainsValue(property.Name)));
}
