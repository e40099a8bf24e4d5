using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// The place that an assignment writes is found once, and before the value: <c>sizes[n++] += size</c> raises <c>n</c> by one, <c>pages[i] = cache.Take(i++)</c> fills the slot under the old index.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The parts of targets that have been evaluated, and where their values are held.</summary>
    private readonly Dictionary<(Frame, IOperation), Variable> _settledParts = [];

    /// <summary>Evaluates an assignment with those parts of its target settled that would come out otherwise a second time, or after the value.</summary>
    /// <param name="target">What is written.</param>
    /// <param name="value">What is written there; null for a step by one.</param>
    /// <param name="assign">The assignment.</param>
    private Value WithTarget(IOperation target, IOperation? value, Func<Value> assign)
    {
        var isRead = target.Parent is not ISimpleAssignmentOperation;
        var (instance, indexes) = target switch
        {
            IArrayElementReferenceOperation slot => (slot.ArrayReference, slot.Indices),
            IPropertyReferenceOperation { Arguments.IsEmpty: false } indexer => (indexer.Instance, [.. indexer.Arguments.Select(argument => argument.Value)]),
            IMemberReferenceOperation member => (member.Instance, []),
            _ => (null, []),
        };
        if (instance is null || (indexes.IsEmpty && instance is IInstanceReferenceOperation or ILocalReferenceOperation or IParameterReferenceOperation))
            return assign();
        var (mark, frame) = (_held, Frame);
        var parts = indexes.Where(index => (isRead && HasEffects(index)) || IsMoved(index)).ToList();
        if (instance.Type is { IsReferenceType: true } && (isRead || indexes.IsEmpty) && HasEffects(instance))
            parts.Insert(0, instance);
        foreach (var part in parts)
            _settledParts[(frame, part)] = Hold(Evaluate(part));
        var result = assign();
        parts.ForEach(part => _settledParts.Remove((frame, part)));
        Drop(mark);
        return result;

        bool IsMoved(IOperation index) => index is ILocalReferenceOperation { Local.Name: var name } && value is not null && Writes.In(value.Syntax, name).Any();

        static bool HasEffects(IOperation part) => part.DescendantsAndSelf().Any(step => step is IInvocationOperation or IIncrementOrDecrementOperation or IAssignmentOperation or IAwaitOperation);
    }

    private Value? AsSettled(IOperation part) => _settledParts.Count > 0 && _settledParts.TryGetValue((Frame, part), out var held) ? S.Get(held) : null;
}
