using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Collections that the code was passed or found: of what is in them it knows no more than what it has done to them, <c>ids.Add(id)</c>, <c>ids.Clear()</c>.</summary>
internal sealed partial class Evaluator
{
    private static readonly string[] s_adding = { "Add", "AddFirst", "AddLast", "Enqueue", "Insert", "Push", "TryAdd" };
    private static readonly string[] s_contentQuestions = { "Any", "Contains", "ContainsKey", "Count", "IsEmpty", "TryGetValue" };

    /// <summary>What was added to is not empty, and what was cleared is.</summary>
    private void NoteSize(IMethodSymbol method, Value collection, Passed[] arguments, IOperation at)
    {
        if (!s_adding.Contains(method.Name) && method.Name != "Clear")
            return;
        if (!Assumptions.IsPlain(collection) || !IsSystem(method.ContainingType) || Question.IsOfOthers(method.ContainingType) || !IsSizeAskedAfter(at) || LengthMember(method.ContainingType) is not { } length)
            return;
        if (method.Name == "Clear")
        {
            // Who empties a field here, and asks for it later, expects others to have filled it again.
            if (Frame.Caller is null && at is IInvocationOperation { Instance.Stored: not null })
                return;
            S.Learn(AsFound(collection, length), Fact.Nothing with { Minimum = 0, Maximum = 0 });
            return;
        }

        S.Learn(AsFound(collection, length), Fact.Nothing with { Minimum = 1 });
        var asked = arguments.OrderBy(a => a.Ordinal).Select(a => a.Value).FirstOrDefault();
        if (method.Name is "Add" or "TryAdd" or "Enqueue" or "Push" && asked is not null && Assumptions.IsPlain(asked) &&
            Answer(new Question(method.Parameters.Length == 2 ? "ContainsKey" : "Contains"), ImmutableArray.Create(collection, asked)) is { } isThere)
        {
            S.Learn(isThere, true);
        }
    }

    /// <summary>The code behind the call, here or in the callers, asks some collection how many it has, or whether something is in it.</summary>
    private bool IsSizeAskedAfter(IOperation at) => Frame.PlacesLeadingTo(at.Syntax).Any(place => NamesAfter(place).Overlaps(s_contentQuestions));
}
