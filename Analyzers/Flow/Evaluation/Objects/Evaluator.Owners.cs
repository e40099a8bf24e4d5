using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What owners discharge themselves: when they are told to, <c>Flush(); _batch = batch;</c>, or later, with whatever they still hold.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Asked once, where it matters: it takes a look through the whole type.</summary>
    private bool? _isLeftToCallers;

    /// <summary>Asked for every way out of a member: it takes a look through the whole type.</summary>
    private readonly Dictionary<ISymbol, bool> _askedByDisposal = new(SymbolEqualityComparer.Default);

    private IEnumerable<IFieldSymbol> OwnedFieldsOf(INamedTypeSymbol type) => FieldsOf(type).Where(field => Contracts.For(Storing(field)).Owns is not null);

    /// <summary>What a primary constructor takes over, and its object keeps for its disposal, is an owned field to the members, and a flag that these set is a field beside it; null of any other parameter.</summary>
    private IFieldSymbol? FieldFor(IParameterReferenceOperation reference) =>
        Frame.Root.Method is not null && !SymbolEqualityComparer.Default.Equals(reference.Parameter.ContainingSymbol, Frame.Method) &&
        CapturedParameters.FieldOf(reference.Parameter) is { } field && (Contracts.For(field).Owns is not null || IsFlagOfOwner(field)) ? field : null;

    private bool IsFlagOfOwner(IFieldSymbol kept) =>
        kept.Type.SpecialType == SpecialType.System_Boolean && Value.This.Equals(ThisValue()) && Context.Graphs.IsSetInMembers(kept) && OwnedFieldsOf(kept.ContainingType).Any();

    /// <summary>An owner's bytes are those of the copies that it owns: <c>trace.Add(Bytes)</c>, <c>trace.Report(this)</c>. Null where it is no owner.</summary>
    private TermValue? OwnedByThis(IOperation at) =>
        Frame.Root.Owner.ContainingType is { } type && OwnedFieldsOf(type).Where(field => !field.IsStatic).ToArray() is { Length: > 0 } fields
            ? new TermValue(TermKind.Several, null, [.. fields.Select(field => ReadMember(Value.This, Storing(field), field.Type, at)).Where(held => held is not ConstantValue)])
            : null;

    /// <summary>Its objects are copies, and own none: of one that reports what it owns, the owned fields tell what there is to report.</summary>
    private bool IsOnlyCopy(ITypeSymbol type) => Context.Shapes.Of(type).Kind == ShapeKind.Copy && !(type is INamedTypeSymbol named && OwnedFieldsOf(named).Any());

    /// <summary>Private code makes an object that keeps copies: these tell what there is to do, also where its <c>Dispose</c> is marked as releasing.</summary>
    private bool IsHolder(INamedTypeSymbol type, IMethodSymbol constructor) =>
        IsPrivate(type) && IsInlined(constructor) && FieldsOf(type).Any(field => Context.Shapes.Of(field.Type).HasCopies);

    /// <summary>
    /// What the disposing or reporting member of an owner has discharged is owed no more. That it does so on every way is checked where it is declared.
    /// </summary>
    private void DischargeOwner(Value? owner, IInvocationOperation call, IMethodSymbol method, MemberContract contract, Passed[] arguments)
    {
        if (S.IsDead || owner is null || Frame.Root.IsOwnerRun)
            return;
        if (Value.This.Equals(owner) && !IsDisposal(method))
        {
            EmptyOwnFields(method, arguments, call);
            ForgetDropped(method, call);
        }

        if (IsDisposal(method) && call.Instance?.Syntax is BaseExpressionSyntax && DischargeByBase(method, call))
            return;
        if (contract.ReleasesReceiver && !Value.This.Equals(owner))
            ReleaseInside(owner, method);
        var reports = contract.ReportsReceiver is { When: null, Portion: MemoryPortion.All };
        if (!reports && !(contract == MemberContract.None && IsDisposal(method)))
            return;
        foreach (var field in OwnedFieldsOf(call.Instance?.Syntax is BaseExpressionSyntax || reports ? method.ContainingType : TypeDisposedBy(method, owner)))
            DischargeMember(owner, Storing(field), field, reports, call, disposal: method);
    }

    /// <summary>What a member of this very object surely takes out of its owned fields, <c>Flush(); _batch = batch;</c>, is not lost where they are filled again.</summary>
    private void EmptyOwnFields(IMethodSymbol method, Passed[] arguments, IOperation at)
    {
        if (method is not { IsStatic: false, IsAbstract: false, MethodKind: MethodKind.Ordinary, DeclaringSyntaxReferences.IsEmpty: false } || IsPrivate(method))
            return;
        var owned = OwnedFieldsOf(method.ContainingType).Where(field => !field.IsStatic).ToImmutableArray();
        if (owned.IsEmpty)
            return;
        var emptied = new EmptyingMembers(Context).EmptiedBy(method, owned);
        foreach (var field in emptied.Fields)
            DischargeMember(Value.This, Storing(field), field, reportsOnly: false, at);
        foreach (var field in emptied.Cleared)
        {
            if (S.Object<ContainerObject>(S.Get(Variable.Of(Value.This, Storing(field)))) is { } all)
                S.Put(new ContainerObject(all.Id, all.IsMany, all.IsNotNull, EquatableArray<Value>.Empty, IsExact: true, EquatableArray<KeyedItem>.Empty, IsEmpty: true, Changed(all).Version, Owner: all.Owner));
        }

        foreach (var (field, key) in emptied.Places)
        {
            if (arguments.FirstOrDefault(argument => argument.Ordinal == key.Ordinal).Value is { } place)
                EmptyPlace(field, place, at);
        }
    }

    /// <summary>What <c>base.Dispose()</c> surely discharges was to be left to it.</summary>
    /// <returns>False where it is not known to discharge anything.</returns>
    private bool DischargeByBase(IMethodSymbol method, IOperation at)
    {
        var emptied = method.DeclaringSyntaxReferences.IsEmpty ? ImmutableArray<IFieldSymbol>.Empty : new EmptyingMembers(Context).EmptiedBy(method, OwnedFieldsOf(method.ContainingType).Where(field => !field.IsStatic).ToImmutableArray()).Fields;
        foreach (var field in emptied)
        {
            var content = ReadMember(Value.This, Storing(field), field.Type, at);
            if (Contracts.For(Storing(field)).Owns is { Portion: not MemoryPortion.None and var portion })
                Report(content, portion, at);
            if (CopiesIn(content).Any(copy => copy.Site.HasReleaseHalf))
                Release(content, at);
        }

        return !emptied.IsEmpty;
    }

    /// <summary>The field was looked at, and nothing is left to do with what it holds.</summary>
    public bool OwesNothing(State state, IFieldSymbol field)
    {
        if (state.Get(Variable.Of(Value.This, Storing(field))) is not { } held)
            return false;
        var isDone = false;
        Within(state, () => isDone = CopiesIn(held).All(copy => copy.IsDischarged));
        return isDone;
    }

    /// <summary>The field was looked at, and is a collection that is empty; an array keeps its slots.</summary>
    public bool HasNoElements(State state, IFieldSymbol field) =>
        field.Type is not IArrayTypeSymbol && state.Object<ContainerObject>(state.Get(Variable.Of(Value.This, Storing(field)))) is { Length: null } all && (all.IsEmpty == true || (all.IsExact && !all.AllItems.Any()));

    /// <summary>The code has put something into the field that was not there before, and left it to the disposal.</summary>
    public bool IsFilled(State state, ISymbol owned)
    {
        var isFilled = false;
        Within(state, () => isFilled = CopiesIn(state.Get(Variable.Of(Value.This, owned))).Any(copy => !copy.IsDischarged && (copy.Site.Kind != SiteKind.OwnedField || !SymbolEqualityComparer.Default.Equals(copy.Site.Symbol, owned))));
        return isFilled;
    }

    private void DischargeMember(Value owner, ISymbol member, IFieldSymbol field, bool reportsOnly, IOperation at, IMethodSymbol? disposal = null)
    {
        var content = ReadMember(owner, member, field.Type, at);
        var copies = CopiesIn(content).ToArray();
        if (reportsOnly && copies.Any(copy => copy.Site.HasReleaseHalf))
            return;
        foreach (var copy in copies)
        {
            NoteDischargedAgain(copy, Variable.Of(owner, member));
            S.Put((disposal is null ? null : AsReleasedBy(disposal, member, copy)) ?? copy.LeftToOwner());
        }

        // The member may have put something else there, or nothing.
        if (S.Object<CopyObject>(content) is not null)
            S.Set(Variable.Of(owner, member), Borrow(field.Type, null, at.Syntax, at));
    }

    /// <summary>Something is reported, released or stored while an owned field or collection holds it: wrong if it stays there, unless its owner does so itself.</summary>
    private Location? NoteInPlace(CopyObject copy, Location at, MemoryPortion portion)
    {
        if (IsInDisposal())
            return null;
        var place = Where(at, copy.Site);
        Verdict.Note(Verdict.InPlace, place, S.Path, portion, string.Empty);
        return place.Location;
    }

    /// <summary>The code runs as a part of the object's disposal. Private code that other members call as well is a part of these there.</summary>
    private bool IsInDisposal()
    {
        for (var frame = Frame; frame is not null; frame = frame.Caller)
        {
            if (IsDischarging(frame) || frame is { Caller: null, Method: { } method } && IsCalledByDisposal(method) && GivenAwayAt(method) is null)
                return true;
        }

        return false;
    }

    /// <summary>
    /// A member that others cannot call, and that the object's disposal does: <c>protected override void OnClose()</c>, or a finalizer, which <c>Dispose</c> suppresses.
    /// </summary>
    private bool IsCalledByDisposal(IMethodSymbol method)
    {
        var isFinalizer = method.MethodKind == MethodKind.Destructor;
        var isDisposal = isFinalizer || method is { Name: "Close" } or { Name: "ReleaseHandle", IsOverride: true };
        if (!isDisposal && method.DeclaredAccessibility is not (Accessibility.Protected or Accessibility.ProtectedAndInternal or Accessibility.Private))
            return false;
        var disposals = CalledMembers.SourceTypes(method.ContainingType).SelectMany(type => type.GetMembers()).OfType<IMethodSymbol>()
            .Where(m => !m.IsAbstract && ((m.Name != "Close" && IsDisposal(m)) || (method.IsOverride && !isDisposal && Contracts.For(m) is { ReportsReceiver: not null } or { ReleasesReceiver: true }))).ToArray();
        if (method is { Name: "Close", DeclaredAccessibility: Accessibility.Public or Accessibility.Internal } && disposals.Length > 0)
            return false;
        return disposals.Length == 0 ? isDisposal : CalledMembers.From(disposals, method.ContainingType, Context.CancellationToken).Contains(isFinalizer ? nameof(System.GC.SuppressFinalize) : method.Name);
    }

    /// <summary>What was reported and stays in an owned field is reported again when its owner discharges it.</summary>
    private void NoteStillHeld(State state, Frame frame, Thrown? thrown)
    {
        if (IsDischarging(frame) || IsFlagged(Value.This))
            return;
        var isRunByOthers = frame.IsRunByOthers;
        if (frame.Method is null || !IsPrivate(frame.Method))
            LoseGivenUp(state, frame);
        else if (!state.Copies.Any(copy => copy.IsDoneInPlace) || !isRunByOthers && IsLeftToCallers(frame.Method) && !(isRunByOthers = GivenAwayAt(frame.Method) is not null))
            return;
        var held = new HashSet<int>();
        foreach (var variable in state.Variables.Where(v => v.Key.Member is ISymbol member && Contracts.For(member).Owns is not null && (frame.Method is null || (isRunByOthers ? IsLeftToDisposal(member, frame.Method) : IsLeftAlone(member, frame.Method)))).ToArray())
        {
            foreach (var copy in variable.Value is TermValue { Kind: TermKind.Tuple } parts ? parts.Arguments.SelectMany(CopiesIn) : CopiesIn(variable.Value))
            {
                var record = Verdict.Of(copy.Site);
                if (!IsCounted(thrown, record))
                    continue;
                if ((!held.Add(copy.Id) || IsTwiceIn(variable.Key, copy) || IsTwiceInHolder(copy)) && copy is { IsImprecise: false, StoredAgain: { } again } && Verdict.InPlace.TryGetValue(again, out var store))
                    Verdict.Note(store.Portion == MemoryPortion.None ? record.ReleasedTwice : record.ReportedTwice, store.Place, store.Path, store.Portion, "stays");
                NoteDischargedAgain(copy, variable.Key);
            }
        }
    }

    /// <summary><c>_queue.Enqueue(_queue.Peek());</c> Of a list whose elements move from index to index it is not known closely enough.</summary>
    private bool IsTwiceIn(Variable field, CopyObject copy) =>
        (copy.IsMany ? IsStoredAgainInWhole(copy) : IsMadeHere(copy) || !((ISymbol)field.Member!).HeldType().SelfAndBases().Any(type => type.Name == "IList")) && TimesIn(S.Get(field), copy, depth: 0) > 1;

    /// <summary>How often the value holds the copy, itself or in the collections within it.</summary>
    private int TimesIn(Value? value, CopyObject copy, int depth) => value is ReferenceValue held && held.Id == copy.Id ? 1
        : depth < 2 && S.Object<ContainerObject>(value) is { } collection ? collection.Present.Sum(item => TimesIn(item, copy, depth + 1))
        : 0;

    /// <summary>That any call may throw, <c>try { Flush(); } finally { _gate.Release(); }</c>, counts for a copy that the finally itself discharges.</summary>
    private bool IsCounted(Thrown? thrown, SiteRecord record) =>
        thrown is null or { IsExplicit: true } or { IsCaught: true } || Context.Options.AllExceptions || thrown.Finallies.Any(record.Finallies.Contains);

    /// <summary>Whoever calls private code may take out of an owned field what that leaves there.</summary>
    private bool IsLeftToCallers(IMethodSymbol method) => _isLeftToCallers ??= !new PassedConstants(Context).IsNeverCalled(method);

    /// <summary>Nothing here leads to the object any more: what is in its owned fields it discharges itself.</summary>
    private void LeaveToOwner(State state, Variable left)
    {
        var held = state.Get(left);
        state.Remove(left);
        if (held is null || left.Member is not ISymbol member || Contracts.For(member).Owns is null)
            return;
        Within(state, () =>
        {
            foreach (var copy in CopiesIn(held).Where(copy => !copy.IsBorrowed && OwnedStill(copy.Id) is null))
            {
                NoteDischargedAgain(copy, left);
                S.Put(copy.LeftToOwner());
            }
        });
    }

    /// <summary>The owner does once more what was done to the copy in its place.</summary>
    /// <param name="copy">What it holds.</param>
    /// <param name="field">The owned field or property that holds it now; that may be another than the one in which it was reported.</param>
    private void NoteDischargedAgain(CopyObject copy, Variable field)
    {
        if (!copy.IsDoneInPlace || copy.IsImprecise || IsFlagged(field.Instance))
            return;
        var record = Verdict.Of(copy.Site);
        if (copy.ReportedInPlace is { } reported && Verdict.InPlace.TryGetValue(reported, out var report) && Contracts.For(field.Member as ISymbol).Owns?.Portion != MemoryPortion.None)
            Verdict.Note(record.ReportedTwice, report.Place, report.Path, report.Portion, "stays");
        if (copy.ReleasedInPlace is { } released && copy.Site.HasReleaseHalf && Verdict.InPlace.TryGetValue(released, out var release))
            Verdict.Note(record.ReleasedTwice, release.Place, release.Path, MemoryPortion.All, "stays");
    }

    /// <summary>A flag of the object is set, which may tell its disposal what was done already; its stages, where they are known, say whether it does.</summary>
    private bool IsFlagged(Value? owner)
    {
        var life = Value.This.Equals(owner) && !Frame.Root.IsOwnerRun && S.Copies.Any(copy => copy.IsDoneInPlace) ? Life.Of(Context, Frame.Root.Method?.ContainingType) : null;
        return (life?.DischargesOnce == true && S.Variables.All(IsOfLife)) || (owner is not null && S.Variables.Any(v => v.Key.Member is ISymbol member && Tells(v.Key, member, v.Value)) && life?.IsDoneAgain(Frame.Root.Method!) != true);

        // The stages say nothing of what a base or another object owns.
        bool IsOfLife(KeyValuePair<Variable, Value> held) => held.Key.Member is not ISymbol field || Contracts.For(field).Owns is null ||
            (Value.This.Equals(held.Key.Instance) && SymbolEqualityComparer.Default.Equals(field.ContainingType, Frame.Root.Owner.ContainingType));

        bool Tells(Variable place, ISymbol flag, Value value) =>
            owner.Equals(place.Instance) ? TellsDisposal(flag, value) : place.Equals(FlaggedBefore(flag)) && Value.This.Equals(owner) && S.Get(Variable.Of(owner, flag)) is null;
    }

    private bool TellsDisposal(ISymbol member, Value value) => member switch
    {
        IFieldSymbol { Type.SpecialType: SpecialType.System_Boolean } flag => (value.Equals(Value.True) || IsSetting(flag, value) || IsCleared(flag, value)) && FilledBy(flag).Length == 0,
        { Field.Type.Name: "Task" } when value is not ConstantValue => IsOfOnce(member),
        IFieldSymbol or IPropertySymbol => (value is ConstantValue { Content: true or long and not 0 } || IsTurned(member, value) || IsCleared(member, value)) && IsAskedByDisposal(member) && FilledBy(member).Length == 0,
        _ => false,
    };

    /// <summary>The flag was set here before others came in: they may have set it on, to a later state, and what was done is done.</summary>
    private static Variable FlaggedBefore(ISymbol flag) => new("flagged before", flag);

    /// <summary>A flag that begins true says by being false that all is done: <c>bool _isOpen = true;</c></summary>
    private bool IsCleared(ISymbol flag, Value value) =>
        value.Equals(Value.False) && IsAskedByDisposal(flag) && Writes.Of(flag.ContainingType, flag.Name, Context.CancellationToken)
            .Any(write => write.Value.IsKind(SyntaxKind.TrueLiteralExpression) && write.IsInitial);

    /// <summary>The code has asked for it and made it another: <c>if (!IsOpen) return; IsOpen = false;</c>, <c>if (_reason != null) return; _reason = reason;</c></summary>
    private bool IsTurned(ISymbol member, Value now)
    {
        if (Contracts.For(member).Owns is not null || now is TermValue { Kind: TermKind.Member })
            return false;

        // `last = --_holders == 0; if (last) …`
        if (now is TermValue { Kind: TermKind.Subtract } lowered && lowered[0].Equals(AsFound(Value.This, member)) && Assumptions.Bounds(S, now).Maximum <= 0)
            return true;
        for (var node = S.Path; node is not null; node = node.Previous)
        {
            if (node.Kind == PathNodeKind.Branch && node.Syntax.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == member.Name))
                return true;
        }

        return false;
    }

    /// <summary>The object was told so, <c>_isEager = isEager;</c>, and its disposal asks again.</summary>
    private bool IsSetting(IFieldSymbol flag, Value value) => flag.IsReadOnly && value is not ConstantValue && Assumptions.Decide(S, value) is not null && IsAskedByDisposal(flag);

    /// <summary>The task of what is done once is kept, and whoever asks again gets it, the disposal too: <c>public Task CloseAsync() => _closing ??= ReportAsync();</c></summary>
    private bool IsOfOnce(ISymbol task) =>
        Contracts.For(task).Owns is null && IsAskedByDisposal(task) && Writes.Of(task.ContainingType, task.Name, Context.CancellationToken)
            .All(write => write.Node is AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceAssignmentExpression } || FieldQuestions.IsAskedBefore(write.Node, task));

    private bool IsAskedByDisposal(ISymbol flag)
    {
        if (!_askedByDisposal.TryGetValue(flag, out var isAsked))
            _askedByDisposal.Add(flag, isAsked = FindAskedByDisposal(flag));
        return isAsked;
    }

    private bool FindAskedByDisposal(ISymbol flag)
    {
        var type = flag.ContainingType;
        var members = CalledMembers.SourceTypes(type).SelectMany(t => t.GetMembers()).OfType<IMethodSymbol>().ToArray();
        var disposals = members.Where(IsDisposal).ToArray();
        var called = CalledMembers.From(disposals, type, Context.CancellationToken);
        return members.Where(member => disposals.Contains(member, SymbolEqualityComparer.Default) || called.Contains(member.Name)).SelectMany(member => member.DeclaringSyntaxReferences)
            .Any(body => body.GetSyntax(Context.CancellationToken).DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == flag.Name && !IsOnlySet(name)));

        bool IsOnlySet(IdentifierNameSyntax name) =>
            Contracts.For(flag).Owns is null && name.Qualified.Parent is AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } write && write.Left == name.Qualified;
    }
}
