using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Flags that say whether an owned field is filled: <c>if (_hasPage) return; _page = cache.Take(); _hasPage = true;</c>.</summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, (ISymbol Owned, FilledFlag Flag)[]> _filled = new(SymbolEqualityComparer.Default);

    /// <summary>The owned fields that the flag speaks of.</summary>
    private (ISymbol Owned, FilledFlag Flag)[] FilledBy(ISymbol? member)
    {
        if (member is not (IFieldSymbol { IsStatic: false, IsReadOnly: false } or IPropertySymbol { IsStatic: false, IsIndexer: false, SetMethod: not null }))
            return Array.Empty<(ISymbol, FilledFlag)>();
        if (!_filled.TryGetValue(member, out var filled))
        {
            filled = FieldsOf(member.ContainingType).Select(Storing).Where(field => Contracts.For(field).Owns is not null).SelectMany(field => Contracts.FillFields.FlagsOf(field, Context.Graphs.ModelOf).Select(flag => (Owned: field, Flag: flag)))
                .Where(found => SymbolEqualityComparer.Default.Equals(Storing(found.Flag.Field), member)).ToArray();
            _filled.Add(member, filled);
        }

        return filled;
    }

    /// <summary>The flag as the member finds it: set, or there is nothing in the fields. Null of other members, and where something was done with one of the fields before.</summary>
    private Value? ReadFilledFlag(Value? instance, ISymbol member, IOperation at)
    {
        if (!Value.This.Equals(instance) || FilledBy(member) is not [var (_, flag), ..] filled || IsUnderConstruction(instance, member) || !filled.All(found => S.Get(Variable.Of(instance, found.Owned)) is not { } held || IsOwnedAsFound(held, found.Owned)))
            return null;
        var isFilled = _choices.Either();
        var value = isFilled ? SetValueOf(instance, flag, at) : flag.HasOtherStates ? OtherThan(flag) : PlainDefaultOf(flag.Field.Type)!;
        S.Set(Variable.Of(instance, member), value);
        foreach (var (owned, _) in filled)
        {
            if (isFilled)
            {
                ReadMember(instance, owned, owned.HeldType(), at);
                continue;
            }

            // What the code has looked at before, `_page?.Count`, was left over.
            foreach (var left in CopiesIn(S.Get(Variable.Of(instance, owned))))
                S.Put(left.With(MemoryPortion.All, _ => PortionStates.None) with { Release = ReleaseStates.None });
            S.Set(Variable.Of(instance, owned), Value.Null);
        }

        return value;
    }

    /// <summary>Others may set the flag anew, and with it fill or empty the fields that it speaks of.</summary>
    private void ForgetFlag(Variable place, ISymbol flag)
    {
        foreach (var field in FilledBy(flag).Select(found => Variable.Of(Value.This, found.Owned)))
        {
            var held = CopiesIn(S.Get(field));
            if (Value.True.Equals(S.Get(place)) && held.TrueForAll(copy => copy is { IsDischarged: false, IsDoneInPlace: false }))
                LeaveToOwner(S, field);
            else if (Value.False.Equals(S.Get(place)) && held.TrueForAll(copy => copy.IsDischarged))
                S.Remove(field);
        }

        S.Remove(place);
    }

    /// <summary>What the field holds when something is stored there: nothing, where the object does so in a state that it passes once. Null where that is not known.</summary>
    private Value? HeldBefore(Value? instance, ISymbol member, IOperation at)
    {
        var held = S.Get(Variable.Of(instance, member));
        if (!Value.This.Equals(instance) || member.Field is null || held is not null && !IsOwnedAsFound(held, member) || !new PassingStates(member.ContainingType, Context.CancellationToken).FillOnce(member, at.Syntax))
            return held;
        foreach (var left in CopiesIn(held))
            S.Put(left.With(MemoryPortion.All, _ => PortionStates.None) with { Release = ReleaseStates.None });
        return Value.Null;
    }

    /// <summary>The member has only looked at what the field held when it began.</summary>
    private bool IsOwnedAsFound(Value held, ISymbol field) => CopiesIn(held) is { Count: > 0 } copies && copies.All(copy =>
        copy is { IsPending: false, IsDischarged: false, Site: { Kind: SiteKind.OwnedField, Symbol: { } symbol } site } && copy.HasReport == (site.Portion == MemoryPortion.None) &&
        SymbolEqualityComparer.Default.Equals(symbol, field));

    /// <summary>What the flag is where it is set: the constant, or whatever is not its beginning.</summary>
    private Value SetValueOf(Value? instance, FilledFlag flag, IOperation at)
    {
        if (Contracts.For(Storing(flag.Field)).Owns is { } owns)
        {
            var content = OwnedContent(instance, Storing(flag.Field), flag.Field.Type, owns, at);
            MarkNotNull(content);
            return content;
        }

        if (flag.SetTo is { } constant)
            return Constant(constant);
        var set = new UnknownValue(Ids.Of(null, flag.Field, "set"));
        S.Learn(set, FlagWrites.BeginsAsNull(flag.Field.Type) ? Fact.Nothing with { IsNull = false } : Fact.Nothing.Excluding(Value.Zero) with { Minimum = IsNumeric(flag.Field.Type) ? 1 : long.MinValue });
        return set;
    }

    private UnknownValue OtherThan(FilledFlag flag)
    {
        var other = new UnknownValue(Ids.Of(null, flag.Field, "not set"));
        S.Learn(other, Fact.Nothing.Excluding(Constant(flag.SetTo)));
        return other;
    }

    /// <summary>Who disposes an object is alone with it: its flags are as this code set them, and what is known of their beginning holds.</summary>
    private bool IsAsBefore(Value? instance, ISymbol member) =>
        Frame.Root.IsOwnerRun && (member is IFieldSymbol && Value.This.Equals(instance) || member is IPropertySymbol && S.FactOf(AsFound(instance, member)).Truth is not null);

    /// <summary>How the disposal found its guard tells, once that is set, whether somebody else did its work: <c>if (!_closed) trace.Report(_batch); _closed = true;</c></summary>
    private bool IsOfGuard(Value condition, Value set) =>
        Frame.Root.IsOwnerRun && set is ConstantValue && (condition is TermValue { Kind: TermKind.Equal } test ? test[0] : condition) is TermValue { Kind: TermKind.Member } found && found.Arguments is [var instance] && Value.This.Equals(instance);

    /// <summary>Where the flag is taken back the owner has nothing in the field any more, whatever the field still refers to.</summary>
    private void LoseGivenUp(State state, Frame frame)
    {
        foreach (var variable in state.Variables.Where(v => Value.This.Equals(v.Key.Instance) && (v.Value.Equals(Value.False) || v.Value.Equals(Value.Zero))).ToArray())
        {
            foreach (var (owned, flag) in FilledBy(variable.Key.Member as ISymbol))
            {
                if (!flag.IsOnlyWitness || state.Get(Variable.Of(Value.This, owned)) is not { } held)
                    continue;
                state.Remove(Variable.Of(Value.This, owned));
                var place = Writes.In(frame.Graph.OriginalOperation.Syntax, ((ISymbol)variable.Key.Member!).Name).FirstOrDefault(write => write.Kind == WriteKind.Assigned && FlagWrites.IsDefault(write.Value!, null)).Node;
                Unown(held, place?.GetLocation() ?? EndOf(frame));
            }
        }
    }
}
