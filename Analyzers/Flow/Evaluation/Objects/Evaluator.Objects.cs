using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Makes the objects of a state: acquired copies, borrowed ones, what owned fields hold.</summary>
internal sealed partial class Evaluator
{
    private ITypeSymbol?[]? _bookedTypes;

    /// <summary>What makes the copies of a value that is about to be made.</summary>
    private sealed record Source(
        SiteKind Kind, SyntaxNode Place, Location Location, string Origin, PortionContract Contract, ISymbol? Symbol = null, OwnedPlace? Owner = null, bool IsTakenBack = false, bool IsAnothers = false,
        IOperation? Call = null, bool IsKnownToCaller = false);

    /// <summary>The copies that a marked member hands out.</summary>
    private Value Acquire(ITypeSymbol type, PortionContract contract, IOperation at, ISymbol member, string part = "", SyntaxNode? place = null)
    {
        LetOthersSet(at);
        var declared = type;
        type = Bound(type, Frame);
        if ((TypeShapes.TaskResult(type) ?? type) is var result && PlainTypes.IsScalar(result) && !Context.Shapes.Of(result).HasCopies)
            return TypeShapes.TaskResult(type) is null ? Unknown(at, part) : new TermValue(TermKind.Task, null, Unknown(at, part));
        var taken = TakenByType(member);

        // A pool of the framework knows nothing of copies: its array comes without any, and those that are put there are followed instead of it.
        if (type is IArrayTypeSymbol { ElementType: var slot } && IsSystem(member.ContainingType) && taken.Any(one => one.IsReleased) && (Contracts.IsSingleCopy(slot) || Contracts.HasReleaseHalf(slot)))
            return MakeContainer(at.Syntax, [], isExact: false);
        var shape = Context.Shapes.OfMarked(type, taken.Any(one => SymbolEqualityComparer.Default.Equals(one.Type, type)) ? type : taken.FirstOrDefault().Type);
        var source = new Source(SiteKind.Expression, place ?? at.Syntax, (place ?? at.Syntax).GetLocation(), MemberWords.Of(member), contract, Call: at,
            IsTakenBack: IsCastToReleased(at) || taken.Any(one => one.IsReleased && SymbolEqualityComparer.Default.Equals(one.Type, shape.Innermost.Type)),
            IsKnownToCaller: IsOpen(declared) && Contracts.HasReleaseHalf(shape.Innermost.Type) && !Contracts.HasReleaseHalf(Context.Shapes.OfMarked(declared).Innermost.Type));
        var value = Make(shape, source, part, isMany: false);
        if (part.Length == 0 && IsNeverNull(member))
            MarkNotNull(value is TermValue { Kind: TermKind.Task } task ? task[0] : value);
        AllowNull(value, type);
        return value;
    }

    /// <summary><c>(Pinned)Segment.Open()</c>: the copy is of the type that it is cast to, and has its release half.</summary>
    private bool IsCastToReleased(IOperation made) =>
        made.Parent is IConversionOperation { IsTryCast: false, Conversion: { IsReference: true, IsImplicit: false }, Type: { TypeKind: TypeKind.Class } derived } && Contracts.HasReleaseHalf(derived);

    /// <summary>What holds copies may be missing where its type says so: <c>List&lt;Batch>? Find()</c>.</summary>
    private void AllowNull(Value value, ITypeSymbol type)
    {
        if (type.NullableAnnotation == NullableAnnotation.Annotated && S.Object<ContainerObject>(AsFoundThere(value, type)) is { } collection)
            S.Put(collection with { IsNotNull = false });
        if (value is TermValue { Kind: TermKind.Task } task && TypeShapes.TaskResult(type) is { } result)
            AllowNull(task[0], result);
    }

    /// <summary>
    /// What a generic type reports or releases by a parameter, it says of each of its type arguments: the pages of a <c>Pool&lt;Page&gt;</c> are to be given back, by whichever member they come.
    /// </summary>
    private (ITypeSymbol Type, bool IsReleased)[] TakenByType(ISymbol member) =>
    [
        .. from type in member.ContainingType?.SelfAndBases() ?? []
           where type is INamedTypeSymbol { IsGenericType: true }
           from taker in type.GetMembers().OfType<IMethodSymbol>()
           from parameter in taker.Parameters
           where !taker.IsGenericMethod && IsOpen(parameter.OriginalDefinition.Type)
           let contract = Contracts.For(taker).Parameter(parameter.Ordinal)
           where contract.Reports is not null || contract.Releases
           select (Bound(parameter.Type, Frame), contract.Releases),
    ];

    /// <summary>
    /// A parameter that takes anything, <c>Refund([ReleasesMemory] T copy)</c>, gives no type a release half; but what the code here reports to a ledger that has one is to be given back.
    /// </summary>
    private bool IsBookedToBeTakenBack(ITypeSymbol type) => (_bookedTypes ??=
    [
        .. from call in Frame.Root.Body.Callees.Any(IsOfLedger) ? VariableUses.OperationsIn(Frame.Root.Graph).OfType<IInvocationOperation>() : []
           where IsOfLedger(call.TargetMethod.OriginalDefinition)
           from argument in call.Arguments
           where Contracts.For(call.TargetMethod).Parameter(argument.Parameter!.Ordinal).Reports is not null
           select (argument.Value is IConversionOperation boxed ? boxed.Operand : argument.Value).Type,
    ]).Contains(type, SymbolEqualityComparer.Default);

    private bool IsOfLedger(IMethodSymbol report) =>
        TakesAnything(report, contract => contract.Reports is not null) && report.ContainingType.GetMembers().OfType<IMethodSymbol>().Any(other => TakesAnything(other, contract => contract.Releases));

    private bool TakesAnything(IMethodSymbol method, Func<ParameterContract, bool> isMarked) =>
        method.Parameters.Any(parameter => parameter.Type is ITypeParameterSymbol { ConstraintTypes.IsEmpty: true } or { SpecialType: SpecialType.System_Object } && isMarked(Contracts.For(method).Parameter(parameter.Ordinal)));

    /// <summary>The member says, in code that is annotated for null, that what comes out is there.</summary>
    private static bool IsNeverNull(ISymbol member)
    {
        return member switch
        {
            IMethodSymbol { MethodKind: MethodKind.Constructor } => true,
            IMethodSymbol method => SaysNotNull(method.OriginalDefinition.ReturnType),
            IPropertySymbol property => SaysNotNull(property.OriginalDefinition.Type),
            _ => false,
        };

        static bool SaysNotNull(ITypeSymbol type) =>
            (TypeShapes.TaskResult(type) ?? type) is not ITypeParameterSymbol and { NullableAnnotation: NullableAnnotation.NotAnnotated };
    }

    /// <summary>A value of somebody else's.</summary>
    private Value Borrow(ITypeSymbol type, ISymbol? symbol, SyntaxNode place, IOperation at)
    {
        var shape = Context.Shapes.Of(type);
        if (!shape.HasCopies)
            return Unknown(at, symbol?.Name ?? string.Empty);
        return AsFoundThere(Make(shape, new Source(SiteKind.Borrowed, place, place.GetLocation(), string.Empty, default, symbol), "borrowed", isMany: false), type);
    }

    /// <summary>What others made, or did not make yet, may be null where its type does not say otherwise.</summary>
    private Value AsFoundThere(Value value, ITypeSymbol type)
    {
        if (value is TermValue { Kind: TermKind.Tuple or TermKind.Task } && type is { IsReferenceType: true, NullableAnnotation: not NullableAnnotation.NotAnnotated } or { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T })
            S.Learn(value, S.FactOf(value) with { MayBeNull = true });
        return value;
    }

    private Value Make(Shape shape, Source source, string part, bool isMany, bool inTask = false)
    {
        switch (shape.Kind)
        {
            case ShapeKind.Copy:
                var made = MakeCopy(shape.Type, source, part, isMany, inTask);
                if (shape.MayBeNull && S.Object(made.Id) is { } copy)
                    S.Put(copy with { IsNotNull = false });
                return made;
            case ShapeKind.Task:
                return new TermValue(TermKind.Task, null, Make(shape.Inner!, source, part, isMany, inTask: true));
            case ShapeKind.Sequence when source.Call is { } call && !isMany:
                return MakeSequence(shape, source, call, part);
            case ShapeKind.Collection or ShapeKind.Sequence:
                var id = Fresh(Ids.Of(Frame, source.Place, "container", part + "[]"));
                var items = ImmutableArray.Create(Make(shape.Inner!, source, part + "[]", isMany || !TypeShapes.HoldsOne(shape.Type), inTask));
                S.Put(new ContainerObject(
                    id, isMany, source.Kind == SiteKind.Expression, items, IsExact: false, EquatableArray<KeyedItem>.Empty, IsEmpty: null, Owner: source.Owner));
                return new ReferenceValue(id);
            case ShapeKind.Tuple:
                return MakeRow(shape, source, part, isMany, inTask);
            case ShapeKind.Node:
                return LooseNode(Make(shape.Inner!, source, part, isMany, inTask));
            case ShapeKind.Holder:
                return MakeHolder(shape, source, part, isMany, inTask);
            default:
                return new UnknownValue(Ids.Of(Frame, source.Place, "value", part));
        }
    }

    /// <summary>Of the many rows of an owned collection each has its own key beside its copy: what a condition finds out about that, it finds out about the copy.</summary>
    private TermValue MakeRow(Shape shape, Source source, string part, bool isMany, bool inTask)
    {
        var made = shape.Parts.Select(p => p.Shape.HasCopies ? Make(p.Shape, source, part + "." + p.Name, isMany, inTask) : null).ToArray();
        var copy = isMany && source.Kind == SiteKind.OwnedField ? made.FirstOrDefault(column => S.Object<CopyObject>(column) is not null) : null;
        var optional = !isMany && source.Kind == SiteKind.Expression && shape.Parts.Where(p => p.Shape.HasCopies).ToArray() is [{ Shape: { Kind: ShapeKind.Copy, Type.NullableAnnotation: NullableAnnotation.Annotated } }]
            ? made.First(column => column is not null)
            : null;
        return new TermValue(TermKind.Tuple, shape.Parts.Select(p => p.Name).ToArray(), [.. shape.Parts.Select((p, i) => made[i] ?? Plain(p.Name, i))]);

        Value Plain(string name, int place) =>
            SizeBeside(shape, source, name, shape.Parts[place].Shape.Type, made) is { } size ? size :
            optional is not null && FlagOfResult(name, shape.Parts[place].Shape.Type, optional) is { } flag ? flag :
            copy is not null && (shape.Type is INamedTypeSymbol { IsTupleType: true } tuple ? tuple.TupleElements[place] : shape.Type.GetMembers(name).FirstOrDefault()) is { } column
                ? new TermValue(TermKind.Member, column, copy)
                : new UnknownValue(Ids.Of(Frame, source.Place, "part", part + "." + name));
    }

    private ReferenceValue MakeCopy(ITypeSymbol type, Source source, string part, bool isMany, bool inTask)
    {
        var number = Ids.Of(Frame, source.Place, source.Kind, part + (source.Symbol?.Name ?? string.Empty));
        var id = Fresh(number);
        var cases = Context.Shapes.CarryingCases(type);
        var hasReleaseHalf = source.IsTakenBack || Contracts.HasReleaseHalf(type) || IsBookedToBeTakenBack(type) || (source.Contract.Portion == MemoryPortion.None && (ReleasesWhatItOwns(type) || (source.Kind != SiteKind.Borrowed && IsOnlyDisposable(type)))) ||
            (!cases.IsEmpty && cases.All(one => CalledMembers.SourceTypes(one).SelectMany(part => Context.Shapes.PartsOf(part)).Any(held => Contracts.HasReleaseHalf(held.HeldType()))));
        if (source.Kind == SiteKind.Expression)
            S.Path = new PathNode(S.Path, PathNodeKind.Acquisition, source.Place);
        var site = Ids.Site(number, () => new AcquisitionSite(
            source.Kind, source.Location, source.Origin, type, hasReleaseHalf, source.Contract.Portion, Frame)
        {
            IsElement = isMany || part.Contains("[]"), Symbol = source.Symbol, When = source.Kind == SiteKind.OwnedParameter ? source.Contract.When : null, Name = source.Symbol,
            IsAnothers = source.IsAnothers, IsKnownToCaller = source.IsKnownToCaller, Cases = cases,
        });
        var (open, release) = source.Kind switch
        {
            SiteKind.Borrowed => (PortionStates.None, ReleaseStates.None),
            SiteKind.OwnedField => (PortionStates.Owned, ReleaseStates.Owned),
            _ => (PortionStates.Pending, ReleaseStates.Open),
        };
        if (!hasReleaseHalf && source.Kind != SiteKind.Borrowed)
            release = ReleaseStates.Open;
        var settled = source.Kind == SiteKind.Borrowed ? PortionStates.None : PortionStates.Reported;
        var portion = source.Contract.Portion;
        S.Put(new CopyObject(
            id,
            isMany,
            IsNotNull: type.IsValueType,
            site,
            (portion & MemoryPortion.Dangling) != 0 ? open : settled,
            (portion & MemoryPortion.NonDangling) != 0 ? open : settled,
            release,
            IsInTask: inTask));
        return new ReferenceValue(id);
    }

    private Value MakeSequence(Shape shape, Source source, IOperation at, string part)
    {
        var id = Fresh(Ids.Of(Frame, source.Place, "sequence", part));
        S.Put(new ContainerObject(
            id, false, true, EquatableArray<Value>.Empty, false, EquatableArray<KeyedItem>.Empty, null,
            Acquires: new LazyAcquisition(shape.Inner!.Type, source.Contract, at, source.Origin, Frame)));
        return new ReferenceValue(id);
    }

    /// <summary>A new collection that holds nothing yet.</summary>
    private ReferenceValue MakeContainer(SyntaxNode place, IEnumerable<Value> items, bool isExact = true, string part = "")
    {
        var id = Ids.Of(Frame, place, "container", part);
        var list = items.ToImmutableArray();
        if (S.Object(id) is not null)
        {
            // Making room collects, and nothing may lead to the items yet.
            var mark = _held;
            var held = list.Select(Hold).ToArray();
            Fresh(id);
            list = [.. held.Select(item => S.Get(item) ?? Value.Null)];
            Drop(mark);
        }

        S.Put(new ContainerObject(id, false, true, list, isExact, EquatableArray<KeyedItem>.Empty, isExact ? list.IsEmpty : null));
        return new ReferenceValue(id);
    }

    /// <summary>Makes room for a new object: the one that the place made before joins its elders.</summary>
    private int Fresh(int id)
    {
        if (S.Object(id) is null)
            return id;
        Collect(S, null, null);
        if (S.Object(id) is null)
            return id;
        var (elders, kept) = (EldersOf(id, id), Ids.Kept(id));

        // A variable has one in hand while the others wait in a collection: what is done to it is not done to them.
        var inHand = IsInHand(elders) ? elders : IsInHand(id) ? id : 0;
        if (S.Object(elders) is not null && inHand != 0 && !IsHeld(kept))
        {
            if (S.Object(kept) is not null && inHand != elders)
                Recency.Fold(S, kept, elders);
            else if (S.Object(kept) is not null)
                Recency.Fold(S, kept, id);
            Recency.Rename(S, inHand, kept);
        }

        if (S.Object(id) is not null)
        {
            var loop = S.Object(id) is CopyObject { IsBorrowed: false } copy ? LoopAround(copy.Site.Location) : null;
            Recency.Fold(S, id, elders, loop is null ? null : condition => IsAskedAfter(condition, loop));
        }

        return id;

        bool IsInHand(int candidate) => S.Object(candidate) is CopyObject { IsMany: false } && IsHeld(candidate);

        // A number that was read from it, `entries += batch.Count`, has none in hand.
        bool IsHeld(int candidate) => S.Variables.Any(v => v.Value is not TermValue { IsMeasure: true } && IsAbout(v.Value, candidate) && !IsOfUnnamed(v.Key));
    }

    /// <summary>The summary that an object belongs to once its place makes another: that of the collections which hold it, where the same is left to do.</summary>
    private int EldersOf(int latest, int held)
    {
        var elders = Of(held);
        MakeRoom(elders, Of);
        return elders;

        int Of(int id)
        {
            var holders = HoldersOf(new ReferenceValue(id));
            return Ids.Elders(latest, holders, CountsOf(id), IsInDelegate(id) ? " in delegate" + DutiesOf(id) : holders.IsEmpty ? string.Empty : DutiesOf(id));
        }
    }

    /// <summary>
    /// A summary that was filled earlier is moved to where it belongs by now: what it stands for was put into other collections since, or reported, or the number that counts it begins anew.
    /// </summary>
    /// <param name="summary">Where others are to be.</param>
    /// <param name="placeOf">The summary that an object belongs to.</param>
    private void MakeRoom(int summary, Func<int, int> placeOf)
    {
        if (S.Object(summary) is null || placeOf(summary) is var other && other == summary)
            return;

        // Two may have to change places.
        var aside = Ids.Of(null, summary, "aside");
        Recency.Rename(S, summary, aside);
        MakeRoom(other, placeOf);
        Recency.Fold(S, aside, other);
    }

    /// <summary>Which variables and collections count which portions of a copy, as part of an identity.</summary>
    private string CountsOf(int id)
    {
        if (S.Object(id) is not CopyObject)
            return string.Empty;
        var counts = new List<string>();
        foreach (var (place, number, _) in NumbersOf(id))
            counts.Add($" {place}:{string.Concat(number.Terms.Where(t => t.Copy == id).Select(Kind).OrderBy(k => k, StringComparer.Ordinal))}");

        return string.Concat(counts.OrderBy(c => c, StringComparer.Ordinal));

        static string Kind(AmountTerm term) => $"{(int)term.Portion}{(term.Factor == 1 ? string.Empty : "*")}{(term.IsPart ? "~" : string.Empty)}";
    }

    /// <summary>The collections that hold the object; a copy also as a member of an object that they hold.</summary>
    private ImmutableArray<int> HoldersOf(ReferenceValue item)
    {
        var held = S.Object(item.Id) is CopyObject ? S.CarriersOf(item.Id) : new List<int> { item.Id };
        return S.Objects.Values.OfType<ContainerObject>().Where(c => c.AllItems.Any(i => i.Contains(part => part is ReferenceValue reference && held.Contains(reference.Id)))).Select(c => c.Id).OrderBy(c => c).ToImmutableArray();
    }

    /// <summary>The same, but for one, as part of an identity; where they are many they tell nothing.</summary>
    private string MembershipOf(int id, int except) =>
        HoldersOf(new ReferenceValue(id)).Where(c => c != except).ToArray() is { Length: 1 or 2 } holders ? " in " + string.Join(" ", holders) : string.Empty;

    /// <summary>What an owned field or property held when the member began.</summary>
    private Value OwnedContent(Value? instance, ISymbol symbol, ITypeSymbol type, PortionContract owns, IOperation at)
    {
        var declared = type;
        type = StoredType(symbol, type);
        var shape = Context.Shapes.OfOwned(type);
        var place = new OwnedPlace(symbol, owns.Portion);
        var isCollection = shape.Kind is ShapeKind.Collection or ShapeKind.Sequence;

        // Of an object that was made here only a private type's initializers have been followed.
        var isMade = instance is ReferenceValue reference && S.Object(reference.Id) is InstanceObject && (IsPrivate(symbol.ContainingType) || !BeginsWithCopy(symbol));
        if (isMade || IsUnderConstruction(instance, symbol) && !BeginsWithCopy(symbol) || IsInitialized(instance, symbol))
        {
            if (!isCollection || (!isMade && !HasInitializer(symbol) && TypeShapes.InlineArray(type) is null))
                return type.IsTupleType ? DefaultOf(type, at) : Value.Null;
            var id = Fresh(Ids.Of(Frame.Root, symbol, "owned container"));
            S.Put(new ContainerObject(id, false, true, EquatableArray<Value>.Empty, true, EquatableArray<KeyedItem>.Empty, true, Owner: place));
            return new ReferenceValue(id);
        }

        var declaration = SyntaxOf(symbol, Context.CancellationToken) ?? at.Syntax;
        var source = new Source(
            SiteKind.OwnedField, declaration, declaration.GetLocation(), string.Empty, owns, symbol, place, IsAnothers: instance is not null && !instance.Equals(Value.This));
        var frame = Frame;
        Frame = Frame.Root;
        var value = Make(shape, source, "owned" + Ids.Of(null, instance ?? Value.Null, "instance"), isMany: false);
        Frame = frame;
        // Whether the declaration has left something to report shows where that is followed into the constructor.
        if (IsUnderConstruction(instance, symbol) && ConstructorsAfter(symbol).Length > 0)
            CopiesIn(value).ForEach(copy => S.Put(copy with { IsImprecise = true }));
        if (isCollection && S.Object<ContainerObject>(value) is { } container)
            S.Put(container with { IsNotNull = symbol.Field is { IsReadOnly: true }, Owner = place, Filled = FillCountOf(instance, symbol), Length = OwnedLengthOf(instance, symbol, type, at) });
        if (!ReferenceEquals(type, declared) && IsHolding(value))
            S.Learn(new TermValue(TermKind.IsType, type, value), Fact.Nothing with { Truth = true });
        return AsFoundThere(value, type);
    }
}
