using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What code notes of an element without touching it: a flag beside it, <c>sent[i] = true;</c>, its index in a list or set, <c>failed.Add(i);</c>, and on which side
/// of a position it stands, <c>if (i &lt; keep)</c>. All are conditions on the element, so that a later loop which asks again gets the same answer.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>There is an array of flags; without one nothing is asked of them.</summary>
    private bool _hasFlags;

    /// <summary>The copy that a loop by index stands at.</summary>
    private ReferenceValue? ElementUnder(Value index) =>
        index is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject { Current: ReferenceValue current } && S.Object(current.Id) is CopyObject { IsMany: false, IsBorrowed: false, Whole: 0 }
            ? current
            : null;

    /// <summary>The index as the key of its element, which it stays when the loop goes on.</summary>
    private Value AsKey(Value index) => ElementUnder(index) is { } element ? new TermValue(TermKind.KeyOf, null, element) : index;

    /// <summary>An index that is compared with a position that no round changes.</summary>
    private Value AsKey(Value index, Value position) => position is not ConstantValue && IsFixed(position) ? AsKey(index) : index;

    /// <summary>Whether a collection that was made here holds a copy, a number of one, or the copy under that number; null where that is not known.</summary>
    private bool? IsAmong(ContainerObject container, Value value, IOperation at)
    {
        var items = container.AllItems.ToArray();
        if (CopyOf(value) is not { } copy || container.Owner is not null || !items.All(item => CopyOf(item) is not null))
            return null;
        if (items.Contains(value) || (value is TermValue && items.Contains(new ReferenceValue(copy.Id))))
            return true;

        // Another copy may have the same number: one of another origin, or one that this loop has met before.
        var isNumber = value is TermValue { Kind: TermKind.Member };
        return isNumber && items.Any(item => !ReferenceEquals(CopyOf(item)!.Site, copy.Site) || SlotWrites.GrowsAround(at.Syntax)) ? null : false;

        CopyObject? CopyOf(Value item) =>
            S.Object<CopyObject>((item as TermValue)?.Subject ?? item) is { IsBorrowed: false, Whole: 0 } found ? found : null;
    }

    /// <summary><c>new[] { "a", "b" }.Contains(name)</c></summary>
    private Value? IsAmongConstants(ContainerObject container, Value value) =>
        value is not ReferenceValue && IsPlainKey(value) && container.Items.Contains(value) ? Value.True :
        container is { IsExact: true, Keyed.Length: 0, Items.Length: <= 4 } && container.Items.All(item => item is ConstantValue { IsNull: false }) && Assumptions.IsPlain(value)
            ? container.Items.Select(item => Equality(value, item)).Aggregate((Value)Value.False, Or)
            : null;

    /// <summary>The flag beside the element that the loop stands at; null where the array holds something else, or the index is another.</summary>
    private TermValue? FlagBeside(IArrayElementReferenceOperation slot) =>
        slot is { Type.SpecialType: SpecialType.System_Boolean, ArrayReference: ILocalReferenceOperation { Local: var flags }, Indices: [ILocalReferenceOperation index] } &&
        S.Get(Variable.Of(index.Local)) is { } value && ElementUnder(value) is { } element
            ? new TermValue(TermKind.Member, flags, element)
            : null;

    private void SetFlag(TermValue flag, Value value)
    {
        var truth = Choose(value);
        if (!S.IsDead)
            S.Learn(flag, truth);
    }

    /// <summary>Flags that nobody has set beside an element are false.</summary>
    private void ClearFlags(Value element)
    {
        if (!_hasFlags || element is not ReferenceValue copy || S.Object(copy.Id) is not CopyObject { IsBorrowed: false })
            return;
        foreach (var flags in S.Variables.Where(v => IsFlags(v.Key) && S.Object<ContainerObject>(v.Value) is { Version: 0, Length: not null }).Select(v => v.Key.Owner).ToArray())
        {
            var flag = new TermValue(TermKind.Member, flags, copy);
            if (S.FactOf(flag).Truth is null)
                S.Learn(flag, false);
        }
    }

    /// <summary>The flags that are set beside an element, as part of an identity: those with others are kept apart.</summary>
    private string FlagsOf(int id) => !_hasFlags ? string.Empty :
        string.Concat(S.Variables.Where(v => IsFlags(v.Key) && S.FactOf(new TermValue(TermKind.Member, v.Key.Owner, new ReferenceValue(id))).Truth == true)
            .Select(v => " " + ((ILocalSymbol)v.Key.Owner).Name).OrderBy(name => name, System.StringComparer.Ordinal));

    private static bool IsFlags(Variable variable) => variable.Owner is ILocalSymbol { Type: IArrayTypeSymbol { Rank: 1, ElementType.SpecialType: SpecialType.System_Boolean } };
}
