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

/// <summary>Follows private code from its call, with the arguments it is called with.</summary>
internal sealed partial class Evaluator
{
    private const int MaximumDepth = 48;

    /// <summary>How many exits of a callee are kept apart.</summary>
    private int MaximumExits => _takesSamples ? _kindsOfSamples : MaximumStatesOfCallee / 2;

    private sealed record Exit(State State, Value Value);

    /// <summary>Private members, local functions and lambdas need no attributes: what they do is seen.</summary>
    private bool IsInlined(IMethodSymbol method)
    {
        var definition = method.OriginalDefinition;
        if (definition.IsAbstract || definition.IsExtern || definition.IsVirtual || Contracts.For(method) != MemberContract.None)
            return definition.IsVirtual && Frame.Root.IsOwnerRun && (IsDisposal(definition) || (Frame.Root.OwnerType is { } type && IsOwn(definition, type) && Contracts.For(method) == MemberContract.None));
        if (Frame.Root.IsOwnerRun && (IsDisposal(definition) || Frame.Root.OwnerType is { } owner && IsOwn(definition, owner)) &&
            SymbolEqualityComparer.Default.Equals(definition.ContainingAssembly, Context.Compilation.Assembly))
        {
            return true;
        }

        return !definition.IsOverride && (IsPrivate(definition) || IsNamedNumber(definition.ContainingType));
    }

    /// <summary>A struct around numbers, <c>readonly record struct ByteSize(long Value)</c>, is understood as the numbers are, whoever may use it.</summary>
    private bool IsNamedNumber(INamedTypeSymbol? type) =>
        type is { TypeKind: TypeKind.Struct, IsReadOnly: true, DeclaringSyntaxReferences.IsEmpty: false } && !Context.Shapes.Of(type).HasCopies &&
        FieldsOf(type).Where(field => !field.IsStatic).ToArray() is { Length: > 0 } fields && fields.All(field => IsNumeric(field.Type));

    private static bool IsOwn(ISymbol member, INamedTypeSymbol owner)
    {
        for (var type = owner; type is not null; type = type.BaseType)
        {
            if (SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, member.ContainingType.OriginalDefinition))
                return true;
        }

        return false;
    }

    /// <summary>The members through which an owner discharges what it owns; one of them calls the next.</summary>
    public static bool IsDisposal(IMethodSymbol method) =>
        method.Name is "Dispose" or "DisposeAsync" or "DisposeAsyncCore" or "Close" ||
        method.ExplicitInterfaceImplementations.Any(i => i.Name is "Dispose" or "DisposeAsync");

    public static bool IsPrivate(ISymbol symbol)
    {
        if (symbol is IMethodSymbol { MethodKind: MethodKind.LocalFunction or MethodKind.LambdaMethod })
            return true;
        // Nobody calls it, so that nobody sees what it leaves.
        if (symbol is IMethodSymbol { MethodKind: MethodKind.StaticConstructor })
            return false;
        if (symbol is IMethodSymbol { ExplicitInterfaceImplementations: [var implemented, ..] })
            return IsPrivate(implemented);
        if (symbol is IPropertySymbol { ExplicitInterfaceImplementations: [var property, ..] })
            return IsPrivate(property);
        for (var current = symbol; current is not null and not INamespaceSymbol; current = current.ContainingSymbol)
        {
            if (current.DeclaredAccessibility == Accessibility.Private || current is INamedTypeSymbol { IsFileLocal: true })
                return true;
        }

        return false;
    }

    private Value? Inline(
        IMethodSymbol method, IOperation at, Value? receiver, ImmutableArray<Value> arguments, ImmutableArray<IArgumentOperation> operations, bool keepsLocation = false, Making? made = null)
    {
        method = method.PartialImplementationPart ?? method;
        var startsApart = _startsApart;
        _startsApart = false;
        if (S.IsDead || Context.Graphs.Of(method, Context.CancellationToken) is not { } body)
            return null;
        if (body.IsIterator && !_forcing)
            return new TermValue(TermKind.Iterator, new IteratorCall(method, made ?? new Making(at.Syntax, method)), arguments.Insert(0, receiver ?? Value.Null));
        Verdict.Followed.Add(method);
        if (Frame.Depth >= MaximumDepth || !IsWorthFollowing(method, body, receiver, arguments))
            return null;
        var pattern = PatternOf(arguments) + WhatIsDoneToCaptured(method, body);

        // A member by itself knows nothing yet of what it gives: where that is what it makes, its call of itself is followed as another's is.
        if (Frame.Active(method, pattern) is { } active && !(active.Caller is null && Context.Shapes.HoldsOrCounts(TypeShapes.TaskResult(method.ReturnType) ?? method.ReturnType) && Contracts.MayAcquire(body.Graph.OriginalOperation.Syntax)))
            return Recur(active, method, at, receiver, arguments);
        var caller = Frame;
        var frame = Ids.Frame(caller, at, method, () => new Frame(method, method, body, caller, at) { Made = made ?? (keepsLocation ? Making.Of(method) : null) });
        frame.Pattern = pattern;
        frame.StartsApart = startsApart;
        return Enter(frame, receiver, arguments, operations, keepsLocation);
    }

    /// <summary>Goes on from one of the ways out of the body.</summary>
    private Value Enter(Frame frame, Value? receiver, ImmutableArray<Value> arguments, ImmutableArray<IArgumentOperation> operations, bool keepsLocation)
    {
        var before = S;
        var exit = _choices.From(() => Follow(frame, before, receiver, arguments, operations, keepsLocation));
        if (exit is null)
        {
            S.IsDead = true;
            return Value.Null;
        }

        S = exit.State.Clone();
        return exit.Value;
    }

    /// <summary>Which arguments are true, false or null. Numbers are left out: a depth that counts down would never come again.</summary>
    private static string PatternOf(ImmutableArray<Value> arguments) => string.Concat(arguments.Select((argument, i) =>
        argument is ConstantValue { Content: bool or null } constant ? $"{i}{constant.Content ?? "null"} " : string.Empty));

    /// <summary>
    /// What is done already to the copies that a local function or lambda captures: a call of itself after its report is another call than the first.
    /// </summary>
    private string WhatIsDoneToCaptured(IMethodSymbol method, BodyGraph body) =>
        method.MethodKind is not (MethodKind.LocalFunction or MethodKind.LambdaMethod) ? string.Empty : string.Concat(S.Variables
            .Where(variable => variable.Key.Owner is ISymbol && body.Liveness.IsLive(0, variable.Key))
            .OrderBy(variable => ((ISymbol)variable.Key.Owner).Name, StringComparer.Ordinal)
            .Select(variable => S.Object<CopyObject>(variable.Value) is { } copy ? $"{((ISymbol)variable.Key.Owner).Name} {copy.Dangling} {copy.NonDangling} {copy.Release} " : string.Empty));

    /// <summary>
    /// Whether following the call can show anything: the callee makes or keeps copies, or is given something of one or captures it, or throws
    /// while one waits, or is so short that its result can tell paths apart.
    /// </summary>
    private bool IsWorthFollowing(IMethodSymbol method, BodyGraph body, Value? receiver, ImmutableArray<Value> arguments)
    {
        var syntax = body.Graph.OriginalOperation.Syntax;
        if (IsFollowedCallee(method.OriginalDefinition))
            return true;

        // What is only borrowed matters where it is reported, and nowhere else.
        if (OnlyBorrows && method.MethodKind is not (MethodKind.LocalFunction or MethodKind.LambdaMethod))
            return body.IsShort || _onTheWay.Contains(method.OriginalDefinition);
        return body.IsShort || Frame.Root.IsOwnerRun || Contracts.MayAcquire(syntax) ||
               IsOfCopy(receiver) || arguments.Any(IsOfCopy) || (arguments.Any(IsParameter) && Contracts.MayMatter(syntax)) ||
               S.Variables.Any(variable => variable.Key.Owner is ISymbol && body.Liveness.IsLive(0, variable.Key) && IsOfCopy(variable.Value)) ||
               (S.Copies.Any(copy => !copy.IsBorrowed && (copy.IsPending || copy.NeedsRelease)) && Context.Graphs.MayThrow(method, Context.CancellationToken));

        bool IsParameter(Value value) => value.Contains(part => part is UnknownValue && _parameterOrigins.ContainsKey(part));

        bool IsOfCopy(Value? value) => value is not null && value.Contains(part => part switch
        {
            ReferenceValue reference => S.Object(reference.Id) is not InstanceObject || S.Copies.Any() || (method.IsAsync && HoldsCollection(reference)),
            TermValue { Kind: TermKind.Place or TermKind.ElementPlace } => true,
            UnknownValue or ConstantValue => false,
            TermValue term => term.Kind is TermKind.Closure or TermKind.Iterator or TermKind.Projection or TermKind.Enumerator or TermKind.Index or TermKind.NextIndex,
            _ => true,
        });
    }

    private IReadOnlyList<Exit> Follow(
        Frame frame, State before, Value? receiver, ImmutableArray<Value> arguments, ImmutableArray<IArgumentOperation> operations, bool keepsLocation)
    {
        var method = frame.Method!;
        frame.CallerBlock = frame.Caller!.Block;
        var recursion = frame.Recursion = new Recursion();
        IReadOnlyList<Exit> exits = Array.Empty<Exit>();
        var isForced = _forcing;
        for (var round = 0; round < 6; round++)
        {
            _forcing = isForced;
            recursion.WasReached = false;
            exits = FollowOnce(frame, before, receiver, arguments, operations, keepsLocation);
            if (!recursion.WasReached)
                break;
            var isNew = recursion.Learn();
            var counted = arguments.Select((a, i) => a is ConstantValue { Content: long } && (exits.Count == 0 || !isNew && recursion.Counted.Contains(i) && !recursion.GoesThrough)).ToArray();
            if (!isNew && exits.Count > 0 && !counted.Contains(true))
                break;

            // A depth that counts down comes to its end some time: any number may arrive.
            arguments = arguments.Select((a, i) => counted[i] ? new UnknownValue(Ids.Of(frame, i, "any number")) : a).ToImmutableArray();
            if (exits.Count == 0 && !counted.Contains(true))
                (before, arguments) = WithAnyData(frame, before, arguments);
        }

        frame.Recursion = null;
        return exits;
    }

    private IReadOnlyList<Exit> FollowOnce(
        Frame frame, State before, Value? receiver, ImmutableArray<Value> arguments, ImmutableArray<IArgumentOperation> operations, bool keepsLocation)
    {
        var method = frame.Method!;
        var entry = before.Clone();
        var (outerChoices, outerState, outerFrame) = (_choices, S, Frame);
        S = entry;
        PutAside(frame, arguments);
        Bind(frame, receiver, arguments, operations);
        if (_forcing)
            entry.Set(frame.YieldsInto, MakeContainer(frame.Call!.Syntax, Array.Empty<Value>(), part: "yielded"));
        _forcing = false;
        if (frame.StartsApart)
            GoApart(entry, frame);
        var isWorker = GoesOnAsTask(frame);
        if (isWorker)
            ExpectFeeding(frame);
        var fed = isWorker ? ExpectOwnedFeeding(frame) : [];
        var known = isWorker ? ExpectSetting(frame) : [];
        var result = Run(frame, new[] { entry });
        (_choices, S, Frame) = (outerChoices, outerState, outerFrame);
        foreach (var state in result.Normal.Concat(result.Thrown.Select(exit => exit.State)))
        {
            TakeBack(known, state);
            TakeBack(fed, state);
        }

        var exits = new List<Exit>();
        var left = new List<State>();
        var seen = new HashSet<(State, Value)>();
        foreach (var state in result.Normal)
        {
            var value = state.Get(frame.YieldsInto) ?? state.Get(Variable.Result(frame)) ?? Value.Null;
            if (method.IsAsync && !method.ReturnsVoid && !frame.Body.IsIterator)
            {
                Within(state, () => Depart(value));
                value = new TermValue(TermKind.Task, null, value);
            }

            NotePassedReads(value, frame, state);
            value = WithoutOwn(value, frame, state);
            if (ReadsOf(frame, state) is { } reads && value is TermValue { Kind: TermKind.Task })
                value = WithReads(value, new[] { reads });
            else if (ReadsOf(frame, state) is { } unawaited && method is { IsAsync: true, ReturnsVoid: true } && !frame.StartsApart)
                state.Set(LeftRunning(frame.Root, frame.Call!.Syntax), new TermValue(TermKind.Task, null, Value.Null, unawaited));
            else if (ReadsOf(frame, state) is { } read)
                state.Set(ReadBy(frame.Call!), read);

            state.Set(Variable.Result(frame), value);
            if (frame.Recursion is { WasReached: true } recursion)
                recursion.Found.Add(EffectOf(frame, before, state, value, arguments));
            Leave(frame, state, method, keepsLocation, operations);
            TakeBack(frame, state);
            left.Add(state);
        }

        // Calls in a row multiply their exits: beyond a few, those that agree in what is owed are one.
        if (left.Count > MaximumExits && !_takesSamples)
            left.ForEach(LoosenElements);
        var failed = LeaveThrown(frame, result, before, arguments);
        if (WatchOf(frame) != TaskWatch.None || (Context.Options.AllExceptions && isWorker))
            left.ForEach(state => state.Set(Variable.Result(frame), AsSuccess(state.Get(Variable.Result(frame)), frame.Call!)));
        foreach (var state in Merged(left, MaximumExits, frame, "left").Concat(Merged(failed, MaximumExits, frame, "failed")))
        {
            var value = state.Get(Variable.Result(frame)) ?? Unknown(frame.Call!);
            state.Remove(Variable.Result(frame));
            if (seen.Add((state, value)))
                exits.Add(new Exit(state, value));
        }

        if (isWorker && left.Count == 0 && frame is { Recursion.WasReached: false } && GoOnBeside(frame, entry, before) is { } beside)
            exits.Add(new Exit(beside, ResultOfWorker(frame)));
        return exits;
    }

    /// <summary>Gives the callee what it is called with.</summary>
    private void Bind(Frame frame, Value? receiver, ImmutableArray<Value> arguments, ImmutableArray<IArgumentOperation> operations)
    {
        var method = frame.Method!;
        if (receiver is not null && !receiver.Equals(Value.This))
            S.Set(new Variable(frame, "this"), receiver);
        else if (receiver is null && method.MethodKind is MethodKind.LambdaMethod or MethodKind.LocalFunction && S.Get(new Variable(frame.Caller!, "this")) is { } outer)
            S.Set(new Variable(frame, "this"), outer);
        if (receiver is not null && ExtensionBlocks.Receiver(method.OriginalDefinition) is { } extended)
            S.Set(Variable.Of(extended), extended.RefKind == RefKind.Ref && frame.Call is IInvocationOperation { Instance: { } place } && AliasOf(place) is { } alias ? alias : receiver);
        var parameters = method.OriginalDefinition.Parameters;
        for (var i = 0; i < parameters.Length; i++)
        {
            var value = i < arguments.Length ? arguments[i] : Value.Null;
            var operation = operations.IsDefault ? null : operations.FirstOrDefault(o => o.Parameter?.Ordinal == i);
            if (parameters[i].RefKind is RefKind.Ref or RefKind.Out && operation is not null && (AliasOf(operation.Value) ?? DiscardedBy(operation, frame)) is { } place)
                value = place;
            else if (parameters[i].RefKind == RefKind.None && operation is not null)
                value = AsStored(value, operation.Value, operation);
            if (operation is not null && IsDeclaredNotNull(operation.Value) && value is UnknownValue or TermValue { Kind: TermKind.Member })
                S.Learn(value, S.FactOf(value) with { IsNull = false });
            S.Set(Variable.Of(parameters[i]), value);
            if (i < arguments.Length)
                S.Set(ArgumentOf(frame, i), arguments[i]);
        }
    }

    /// <summary>What is put out into <c>out _</c> is the caller's all the same, until the call returns.</summary>
    private static TermValue? DiscardedBy(IArgumentOperation argument, Frame frame) =>
        (argument.Value is IDeclarationExpressionOperation declaration ? declaration.Expression : argument.Value) is IDiscardOperation
            ? new TermValue(TermKind.Place, new Variable(frame.Caller!, "discarded " + argument.Parameter!.Ordinal))
            : null;

    /// <summary>A helper's optional <c>Trace? other = null</c> is there where it is passed something that is declared to be.</summary>
    private static bool IsDeclaredNotNull(IOperation passed) => passed switch
    {
        IConversionOperation { OperatorMethod: null } conversion => IsDeclaredNotNull(conversion.Operand),
        IParameterReferenceOperation { Parameter.Type: { IsReferenceType: true, NullableAnnotation: NullableAnnotation.NotAnnotated } } => true,
        IFieldReferenceOperation { Field.Type: { IsReferenceType: true, NullableAnnotation: NullableAnnotation.NotAnnotated } } => true,
        _ => false,
    };

    /// <summary>Keeps what was passed within reach until the callee returns.</summary>
    private static Variable ArgumentOf(Frame frame, int ordinal) => new(frame, "argument " + ordinal);

    /// <summary>Forgets the callee's own variables; what it acquired and hands out is the call's acquisition from here on.</summary>
    private void Leave(Frame frame, State state, IMethodSymbol method, bool keepsLocation, ImmutableArray<IArgumentOperation> operations)
    {
        var outputs = OutputsOf(state, method, operations);
        ForgetOwn(frame, state, method);
        if (!keepsLocation && state.Get(Variable.Result(frame)) is { } result)
            state.Set(Variable.Result(frame), AsMadeByCall(result, frame, state));
        var held = keepsLocation && state.Get(Variable.Result(frame)) is null ? null : ForgetWhatWasComputed(frame, state, keepsLocation);
        Collect(state, frame.Call!.Syntax.GetLocation(), null);
        var elements = ElementsOf(state, state.Get(Variable.Result(frame)));
        var (byArgument, ofDelegates) = (new Dictionary<int, Location>(), new HashSet<int>());
        foreach (var (place, name, argument) in outputs)
        {
            var output = state.Get(place) ?? Value.Null;
            if (argument is null)
                AddElements(state, output, name, elements);
            else if (output is TermValue { Kind: TermKind.Closure })
                Within(state, () => ofDelegates.UnionWith(CopiesOfDelegates(output).Select(copy => copy.Id)));
            else
                Within(state, () => ObjectsIn(output).ForEach(id => byArgument[id] = argument.Syntax.GetLocation()));
        }

        HashSet<int>? inHand = null, beyondFields = null;
        foreach (var copy in state.Copies.Where(c => IsWithin(c.Site.Frame, frame)).ToArray())
        {
            // Where only a number of its bytes comes out, nobody but the callee has the copy itself.
            var stays = keepsLocation || ofDelegates.Contains(copy.Id) || (held is not null && !held.Contains(copy.Id)) ||
                        (copy.IsLeased && !(inHand ??= Reach(state, throughNumbers: false).Objects).Contains(copy.Id));
            var left = copy with { Site = AtCall(copy.Site, frame, byArgument.TryGetValue(copy.Id, out var argument) ? argument : null, stays, elements.TryGetValue(copy.Id, out var element) ? element : string.Empty) };
            state.Put(left);
            if (!stays)
                NoteKept(left, frame, state, ref beyondFields);
        }

        var discarded = outputs.Where(output => output.Argument is { } argument && DiscardedBy(argument, frame) is not null).ToArray();
        foreach (var output in discarded)
            state.Remove(output.Place);
        if (discarded.Length > 0)
            Collect(state, frame.Call!.Syntax.GetLocation(), null);
    }

    /// <summary>Of a tuple, and of the pairs that a collection holds, each element is a copy of its own, whichever place made it.</summary>
    private Dictionary<int, string> ElementsOf(State state, Value? result, bool isElement = false)
    {
        var elements = new Dictionary<int, string>();
        var returned = result is TermValue { Kind: TermKind.Task } task ? task[0] : result;
        if (returned is TermValue { Kind: TermKind.Tuple } tuple)
            AddElements(state, tuple, string.Empty, elements);
        foreach (var item in isElement && returned is not null ? new[] { returned } : state.Object<ContainerObject>(returned)?.AllItems ?? Enumerable.Empty<Value>())
        {
            if (item is TermValue { Kind: TermKind.Tuple })
                AddElements(state, item, string.Empty, elements);
            else if (state.Object<InstanceObject>(item) is { } pair)
                AddMembers(pair.Id);
        }

        return elements;

        void AddMembers(int id)
        {
            foreach (var member in state.MembersOf(id).Where(member => state.Object<CopyObject>(member.Value) is not null).ToArray())
                AddElements(state, member.Value, "." + member.Key.Member, elements);
        }
    }

    private void AddElements(State state, Value value, string name, Dictionary<int, string> elements)
    {
        if (value is not TermValue { Kind: TermKind.Tuple } tuple)
        {
            Within(state, () => CopiesIn(value).ForEach(copy => elements[copy.Id] = name));
            return;
        }

        for (var i = 0; i < tuple.Arguments.Length; i++)
            AddElements(state, tuple[i], $"{name}.{i}", elements);
    }

    /// <summary>The acquisition as the caller sees it.</summary>
    private AcquisitionSite AtCall(AcquisitionSite site, Frame frame, Location? argument, bool stays, string element = "", bool isKnownToCaller = false)
    {
        var moved = Ids.Moved(new AcquisitionSite(
            site.Kind, argument ?? (stays ? site.Location : frame.PlaceInReceiver.GetLocation()), stays ? site.Origin : MemberWords.Of(frame.Made?.By ?? frame.Method!),
            site.Type, site.HasReleaseHalf, site.Portion, frame.Receiver) { Symbol = site.Symbol, Cases = site.Cases, IsElement = site.IsElement, IsKnownToCaller = isKnownToCaller || IsCapturedDelegate(frame), Element = element });
        if (stays)
            moved.KeptBy ??= site.KeptBy;
        var inner = Verdict.Of(site);
        inner.AnyMove |= !stays;

        // What a method drops of its call of itself it hands on where it has made it itself.
        Verdict.Of(moved).AnyMove |= stays && SymbolEqualityComparer.Default.Equals(frame.Method, frame.Receiver.Method);
        Verdict.Of(moved).Reported |= inner.Reported;
        Verdict.Of(moved).AddWrongNumbers(inner);
        return moved;
    }

    private void ForgetOwn(Frame frame, State state, IMethodSymbol method)
    {
        foreach (var variable in state.Variables.Keys.ToArray())
        {
            var isOwn = variable.Owner switch
            {
                Frame owner => ReferenceEquals(owner, frame) && !Variable.Result(frame).Equals(variable),
                IParameterSymbol { ContainingSymbol: INamedTypeSymbol block } => SymbolEqualityComparer.Default.Equals(block, method.OriginalDefinition.ContainingSymbol) && !SymbolEqualityComparer.Default.Equals(block, frame.Caller?.Owner.ContainingType),
                ISymbol symbol => SymbolEqualityComparer.Default.Equals(symbol.ContainingSymbol, method.OriginalDefinition) && !frame.Body.Liveness.IsCaptured(symbol),
                SetByOthers => SymbolEqualityComparer.Default.Equals(((ISymbol)variable.Member!).ContainingSymbol, method.OriginalDefinition),
                _ => false,
            };
            if (isOwn)
                state.Remove(variable);
        }

        LeaveToDelegates(frame, state, method);
    }

    /// <summary>
    /// A number or condition that was computed from a copy, <c>return batch.FirstIndex;</c> or <c>_read += batch.Count;</c>, does not bring the copy with it.
    /// A number of its bytes does: it may be reported.
    /// </summary>
    /// <param name="frame">The callee.</param>
    /// <param name="state">The state in which it is left.</param>
    /// <param name="keepsLocation">What it loses is shown in it, whoever finds it: there, as an iterator is abandoned, only its caller may.</param>
    /// <returns>What comes out itself; null for everything.</returns>
    private HashSet<int>? ForgetWhatWasComputed(Frame frame, State state, bool keepsLocation)
    {
        if (!state.Copies.Any(c => IsWithin(c.Site.Frame, frame)))
            return null;
        var result = Variable.Result(frame);
        var value = state.Get(result) ?? Value.Null;
        var kept = Reach(state, except: variable => variable.Key.Equals(result), throughMeasures: keepsLocation).Objects;
        var outer = S;
        S = state;
        kept.UnionWith(ObjectsIn(value).Where(id => S.Object(id) is not CopyObject));
        kept.UnionWith(CopiesIn(value).Concat(CopiesHiddenIn(value)).Concat(S.Object<InstanceObject>(value) is { Type.IsValueType: true } ? CopiesInMembers(value) : []).Select(c => c.Id));
        S = outer;
        state.Rewrite(part => part is TermValue term && term.IsMeasure && part.Contains(p => p is ReferenceValue reference && !kept.Contains(reference.Id) && state.Object(reference.Id) is CopyObject copy && IsWithin(copy.Site.Frame, frame)) &&
            !part.Contains(p => p is AmountValue)
                ? new UnknownValue(Ids.Of(frame, part, "computed"))
                : null);
        return kept;
    }

    /// <summary>Where the callee puts its outputs. Copies that come out through an argument are acquired there; a deconstruction has none.</summary>
    private static List<(Variable Place, string Name, IArgumentOperation? Argument)> OutputsOf(State state, IMethodSymbol method, ImmutableArray<IArgumentOperation> operations)
    {
        var found = new List<(Variable, string, IArgumentOperation?)>();
        foreach (var parameter in method.OriginalDefinition.Parameters.Where(p => p.RefKind == RefKind.Out))
        {
            if (state.Get(Variable.Of(parameter)) is TermValue { Kind: TermKind.Place, Data: Variable place })
                found.Add((place, parameter.Name, operations.IsDefault ? null : operations.FirstOrDefault(o => o.Parameter?.Ordinal == parameter.Ordinal)));
        }

        return found;
    }

    private static bool IsWithin(Frame? inner, Frame outer)
    {
        for (; inner is not null; inner = inner.Caller)
        {
            if (ReferenceEquals(inner, outer))
                return true;
        }

        return false;
    }
}
