using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>From the <see cref="Stage"/> of an owner to the state in which one of its members begins, and back from where that ends.</summary>
internal sealed partial class Evaluator
{
    /// <summary><c>Dispose(bool disposing)</c> as the disposal calls it; any other member with whatever it is passed.</summary>
    public State EnterDisposing(Frame frame) => Enter(frame, frame.Method is { Name: "Dispose", Parameters: [{ Type.SpecialType: SpecialType.System_Boolean }] } ? Value.True : null);

    public State EnterAt(Frame frame, LifeParts parts, Stage stage)
    {
        EnterDisposing(frame);
        foreach (var passed in frame.Method!.Parameters.Where(parameter => parameter.NullableAnnotation == NullableAnnotation.NotAnnotated).Select(parameter => S.Get(Variable.Of(parameter))).OfType<UnknownValue>().ToArray())
            AsThere(passed);
        foreach (var (flag, value) in parts.Flags.Zip(stage.Flags, (flag, value) => (flag, value)).Where(known => !known.value.Equals(Stage.Unknown)))
            S.Set(Variable.Of(Value.This, flag), value is ConstantValue ? value : AsThere(new UnknownValue(Ids.Of(null, flag, "set"))));
        foreach (var (owned, content) in parts.Owned.Zip(stage.Fields, (owned, content) => (owned, content)))
        {
            var held = OwnedContent(Value.This, owned, owned.HeldType(), Contracts.For(owned).Owns!.Value, frame.Graph.OriginalOperation);
            S.Set(Variable.Of(Value.This, owned), content == default && S.Object<CopyObject>(held) is not null ? Value.Null : held);
            foreach (var copy in CopiesIn(held))
                S.Put(copy with { Dangling = content.Dangling, NonDangling = content.NonDangling, Release = copy.Site.HasReleaseHalf || content == default ? content.Release : copy.Release });
            if (content == default)
                Assumptions.BecomeEmpty(S, held);
        }

        return S;
    }

    /// <summary>Null where a field holds something that is not followed, copies that differ in what is owed, or one that stands elsewhere too.</summary>
    public Stage? StageOf(State exit, LifeParts parts)
    {
        S = exit;
        var contents = parts.Owned.Select(ContentOf).ToArray();
        var copies = parts.Owned.Select(owned => S.Get(Variable.Of(Value.This, owned))).SelectMany(OccurrencesIn).ToArray();
        return contents.Contains(null) || copies.Any(copy => copy.RepeatOf != 0) || copies.Distinct().Count() < copies.Length
            ? null
            : new Stage(parts.Flags.Select(SettingOf).ToImmutableArray(), contents.Select(content => content!.Value).ToImmutableArray());

        Value SettingOf(ISymbol flag) => (S.Get(Variable.Of(Value.This, flag)) ?? AsFound(Value.This, flag)) switch
        {
            var there when LifeParts.IsThereOrNot(flag) => Assumptions.DecideNull(S, there) is { } isNull ? isNull ? Value.Null : Stage.Something : Stage.Unknown,
            ConstantValue constant => constant,
            var truth when flag.HeldType().SpecialType == SpecialType.System_Boolean => Assumptions.Decide(S, truth) is { } known ? Value.Boolean(known) : Stage.Unknown,
            var number => S.FactOf(number).Exactly ?? Stage.Unknown,
        };

        Content? ContentOf(ISymbol owned)
        {
            if (S.Get(Variable.Of(Value.This, owned)) is not { } held || held is UnknownValue or TermValue { Kind: not TermKind.Tuple })
                return null;
            var all = CopiesIn(held);
            var found = all.Select(copy => copy.IsBorrowed ? Content.Owning(Contracts.For(owned).Owns!.Value.Portion) : Content.Of(copy))
                .Where(content => content.Dangling != PortionStates.None || content.NonDangling != PortionStates.None || (content.Release != ReleaseStates.None && all[0].Site.HasReleaseHalf)).Distinct().ToArray();
            return all.Exists(copy => copy.IsImprecise) || found.Length > 1 ? null : found.FirstOrDefault();
        }
    }

    /// <summary>What the member has taken out of its object's fields, and has in hand at its end, is lost.</summary>
    public void JudgeTakenOut(Frame frame, IEnumerable<State> exits)
    {
        foreach (var exit in exits)
        {
            foreach (var copy in exit.Copies.Where(copy => copy.Site.Kind == SiteKind.OwnedField).ToArray())
                Judge(exit, copy, EndOf(frame), null);
        }
    }
}
