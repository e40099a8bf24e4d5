using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>The owned auto-properties of other objects: what the code here has put into one is lost where it writes over that, unless other code has had the object since.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The source shows that its setter discharges nothing.</summary>
    private bool IsOnlyStored(IPropertySymbol property) =>
        property.BackingField is not null && property is { IsVirtual: false, IsOverride: false } && (property.SetMethod is not { } setter || !HasBody(setter));

    private bool IsStillStored(Value? owner, IPropertySymbol property) =>
        owner is not null && IsOnlyStored(property) && S.Get(SeenByOthers(owner)) is null && CopiesIn(S.Get(Variable.Of(owner, property))).Exists(old => old.Site.Kind != SiteKind.OwnedField);

    private static Variable SeenByOthers(Value owner) => new(owner, "seen by others");

    /// <summary>Code that is not followed has the objects: it may take out what they own.</summary>
    private void ShowToOthers(Value? receiver, Passed[] arguments)
    {
        foreach (var owner in S.Variables.Keys.Where(held => held.Member is IPropertySymbol { SetMethod.IsInitOnly: false } property && Contracts.For(property).Owns is not null && !Value.This.Equals(held.Instance))
                     .Select(held => held.Instance).Where(owner => owner is not null && (owner.Equals(receiver) || arguments.Any(argument => argument.Value.Contains(owner.Equals)))).ToArray())
        {
            S.Set(SeenByOthers(owner!), Value.True);
        }
    }
}
