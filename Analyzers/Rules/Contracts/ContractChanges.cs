using System.Collections.Immutable;
using System.Globalization;
using System.Linq;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Contracts;

/// <summary>Compares a member's own contract with that of what it overrides or implements.</summary>
internal static class ContractChanges
{
    /// <param name="own">What the member says itself.</param>
    /// <param name="inherited">What its base says.</param>
    /// <param name="member">The member, for the names of its parameters.</param>
    /// <param name="toRepeat">The part of the base's contract that the member must not omit.</param>
    /// <param name="mayAdd">More than the base says may be said.</param>
    /// <param name="mayLend">The member may lend although its base does not.</param>
    public static ImmutableArray<ContractChange> Between(MemberContract own, MemberContract inherited, ISymbol member, MemberContract toRepeat, bool mayAdd, bool mayLend)
    {
        var changes = ImmutableArray.CreateBuilder<ContractChange>();
        Compare("member", "", own.Marks, inherited.Marks, toRepeat.Marks);
        var count = Math.Max(own.Parameters.Length, inherited.Parameters.Length);
        for (var ordinal = 0; ordinal < count; ordinal++)
        {
            Compare(
                ordinal.ToString(CultureInfo.InvariantCulture),
                " on '" + ParameterName(member, ordinal) + "'",
                own.Parameter(ordinal),
                inherited.Parameter(ordinal),
                toRepeat.Parameter(ordinal));
        }

        return changes.ToImmutable();

        // What a generic contract says of its type arguments says nothing of a number: `IStage<Batch, int>`.
        bool IsOfScalar(MemoryMark mark, string target) => member is IMethodSymbol method && (target == "member"
            ? mark.Kind == MemoryAttributeKind.Tracks && PlainTypes.IsScalar(method.ReturnType)
            : mark.Kind is MemoryAttributeKind.Owns or MemoryAttributeKind.Tracks && method.Parameters.ElementAtOrDefault(int.Parse(target, CultureInfo.InvariantCulture)) is { } parameter && PlainTypes.IsScalar(parameter.Type));

        void Compare(string target, string of, MemoryMarks ownMarks, MemoryMarks inheritedMarks, MemoryMarks marksToRepeat)
        {
            foreach (var expected in inheritedMarks.ToList())
            {
                var text = "[" + Text(expected) + "]" + of;
                if (Find(ownMarks, expected.Kind) is not { } found)
                {
                    if (Find(marksToRepeat, expected.Kind) is not null && !IsOfScalar(expected, target))
                        changes.Add(new ContractChange(text + " is missing", target, Text(expected)));
                }
                else if (found != expected)
                {
                    changes.Add(new ContractChange(text + " became [" + Text(found) + "]", target, Text(expected)));
                }
            }

            foreach (var added in ownMarks.ToList())
            {
                var isAllowed = mayAdd || (mayLend && added.Kind == MemoryAttributeKind.Lends);
                if (!isAllowed && Find(inheritedMarks, added.Kind) is null && ChangesDuties(added.Kind, target))
                    changes.Add(new ContractChange("[" + Text(added) + "]" + of + " is added", target, null));
            }
        }
    }

    /// <summary>
    /// Whether callers through the base do wrong if they do not know it: they would report once more what a member reports. What else is said of the receiver or a number takes
    /// nothing from them: an <c>IDisposable</c> whose <c>Dispose</c> releases stays one.
    /// </summary>
    private static bool ChangesDuties(MemoryAttributeKind kind, string target) =>
        kind is MemoryAttributeKind.Tracks or MemoryAttributeKind.Owns or MemoryAttributeKind.Reports or MemoryAttributeKind.Lends || (target != "member" && kind != MemoryAttributeKind.Shares);

    private static MemoryMark? Find(MemoryMarks marks, MemoryAttributeKind kind) =>
        marks.ToList().Cast<MemoryMark?>().FirstOrDefault(mark => mark?.Kind == kind);

    private static string ParameterName(ISymbol member, int ordinal)
    {
        var parameters = (member as IMethodSymbol)?.Parameters ?? (member as IPropertySymbol)?.Parameters ?? [];
        return ordinal < parameters.Length ? parameters[ordinal].Name : "#" + ordinal.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>The attribute as it is written in brackets.</summary>
    public static string Text(MemoryMark mark)
    {
        var arguments = new List<string>();
        if (mark.Portion != MemoryPortion.All)
            arguments.Add("MemoryPortion." + mark.Portion);
        if (mark.When is { } when)
            arguments.Add(when ? "When = true" : "When = false");
        if (mark.GrowingOnly)
            arguments.Add("GrowingOnly = true");
        var name = MemoryAttributeNames.ShortName(mark.Kind);
        return arguments.Count == 0 ? name : name + "(" + string.Join(", ", arguments) + ")";
    }
}
