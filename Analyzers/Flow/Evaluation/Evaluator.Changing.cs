using System;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Values of the framework that time or other threads change: whoever asks twice may get two answers.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What the property says now; null where nobody but the code here changes it.</summary>
    private Value? ReadChanging(Value? instance, IPropertySymbol property, IPropertyReferenceOperation at)
    {
        // A stream moves on by the readers around it, too.
        if (property is { Name: "Position", ContainingType.Name: "Stream" or "FileStream" or "MemoryStream" } && at.Parent is { } compared && IsLoopCondition(compared))
            return Unknown(at);
        if (instance is null || property.IsIndexer || !Assumptions.IsPlain(instance) || property.ContainingType is not { } type || !IsSystem(type))
            return null;
        switch (type.Name, property.Name)
        {
            case ("Stopwatch", "Elapsed" or "ElapsedMilliseconds" or "ElapsedTicks"):
                // One that the code stops stands still.
                return Frame.Body.Callees.Any(called => called is { Name: "Stop", ContainingType.Name: "Stopwatch" }) ? null : ReadAgain(instance, property, at, settlesAt: null);
            case ("Process", "HasExited"):
                return ReadAgain(instance, property, at, settlesAt: true);
            case ("WeakReference" or "Thread", "IsAlive"):
                return ReadAgain(instance, property, at, settlesAt: false);
            case ("ManualResetEventSlim" or "CountdownEvent", "IsSet") or ("SemaphoreSlim" or "CountdownEvent", "CurrentCount"):
            case (var collection, "Count" or "IsEmpty") when collection.StartsWith("Concurrent", StringComparison.Ordinal) || collection is "BlockingCollection" or "ChannelReader":
                return Unknown(at);
            default:
                return null;
        }
    }

    /// <summary>
    /// A value that goes one way: a clock that has passed a limit stays beyond it, a process that has ended does not begin again. All else that was found out is old.
    /// </summary>
    private Value? ReadAgain(Value instance, IPropertySymbol property, IOperation at, bool? settlesAt)
    {
        var current = AsFound(instance, property);
        if (current.IsTooDeep)
            return Unknown(at);
        if (settlesAt is { } end && S.FactOf(current).Truth == end)
            return Value.Boolean(end);
        if (!S.Facts.Keys.Any(key => key.Contains(current.Equals)) && !S.Holds(current.Equals))
            return current;
        var kept = S.Facts.Where(fact => fact.Key is TermValue { Kind: TermKind.Less } less && (less[0].Equals(current) ? fact.Value.Truth == false : less[1].Equals(current) && fact.Value.Truth == true)).ToArray();
        var least = Assumptions.Bounds(S, current).Minimum;
        var before = Ids.Of(null, current, "before");
        Renew(before);
        S.Rewrite(value => value.Equals(current) ? new UnknownValue(before) : null);
        foreach (var fact in kept)
            S.Learn(fact.Key, fact.Value);
        if (least != long.MinValue)
            S.Learn(current, Fact.Nothing with { Minimum = least });
        return current;
    }

    /// <summary><c>Volatile.Read(ref _open)</c>: who reads like this expects others to write the field.</summary>
    private bool IsSetByOthers(Value found, IFieldSymbol field) =>
        found is TermValue { Kind: TermKind.Member, Data: ISymbol member } term && SymbolEqualityComparer.Default.Equals(member, field.OriginalDefinition) &&
        (IsFlag(field.Type) || IsNumeric(field.Type)) && !IsAsBefore(term.Arguments.FirstOrDefault(), field);
}
