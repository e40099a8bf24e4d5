using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Which locals, parameters, captures and fields may still be read after the start of each block. A variable that is dead keeps no
/// copy alive and no two states apart.
/// </summary>
internal sealed class Liveness
{
    private const int BitsOfWord = 64;

    /// <summary>What is read or written in the body, numbered.</summary>
    private readonly Dictionary<object, int> _numbers;

    /// <summary>For each block a bit for each of these.</summary>
    private readonly ulong[][] _liveIn;

    private readonly HashSet<object> _always;

    /// <summary>Variables that a <c>ref</c> local may stand for: read and written under its name too.</summary>
    private readonly HashSet<ISymbol> _aliased;

    private Liveness(Dictionary<object, int> numbers, ulong[][] liveIn, HashSet<object> always, HashSet<ISymbol> aliased)
    {
        _numbers = numbers;
        _liveIn = liveIn;
        _always = always;
        _aliased = aliased;
    }

    /// <summary>Whether the local, parameter or capture may be read from the block's start on.</summary>
    public bool IsLive(int block, Variable variable) => variable.Owner switch
    {
        Frame when variable.Member is CaptureId capture => IsLiveIn(block, capture),
        IParameterSymbol { RefKind: RefKind.Ref or RefKind.Out } => true,
        ISymbol symbol => _always.Contains(symbol) || _aliased.Contains(symbol) || IsLiveIn(block, symbol),
        _ => true,
    };

    /// <summary>A field or property that may be read, or a method that may be called, from the block's start on; by a function within the body at any time.</summary>
    public bool IsRead(int block, ISymbol member) => IsLiveIn(block, member) || _always.Contains(member);

    /// <summary>A question that may be asked from the block's start on.</summary>
    public bool IsAsked(int block, Question question) => new[] { question, question.Equals(Question.Element) ? Question.ContainsKey : question, Question.OfPrivateCode }.Any(asked => _always.Contains(asked) || IsLiveIn(block, asked));

    public bool IsCaptured(ISymbol symbol) => _always.Contains(symbol);

    private bool IsLiveIn(int block, object item) => _numbers.TryGetValue(item, out var number) && (_liveIn[block][number / BitsOfWord] >> (number % BitsOfWord) & 1) != 0;

    public static Liveness Of(ControlFlowGraph graph)
    {
        var count = graph.Blocks.Length;
        var reads = new HashSet<object>[count];
        var kills = new HashSet<object>[count];
        var always = new HashSet<object>(SymbolAwareComparer.Instance);
        var references = new List<IOperation>();
        var elements = graph.Blocks.SelectMany(block => block.Operations).OfType<IFlowCaptureOperation>()
            .Where(capture => capture.Value is IArrayElementReferenceOperation or IMemberReferenceOperation { Instance: not null } || IsReference(capture.Value)).ToLookup(capture => capture.Id, capture => capture.Value);
        for (var i = 0; i < count; i++)
        {
            reads[i] = new(SymbolAwareComparer.Instance);
            kills[i] = new(SymbolAwareComparer.Instance);
            var block = graph.Blocks[i];
            foreach (var operation in block.Operations)
                Scan(graph, operation, elements, reads[i], kills[i], always, references);
            if (block.BranchValue is { } value)
                Scan(graph, value, elements, reads[i], kills[i], always, references);
        }

        foreach (var function in graph.LocalFunctions)
            CollectNested(graph.GetLocalFunctionControlFlowGraph(function), always);

        var numbers = new Dictionary<object, int>(SymbolAwareComparer.Instance);
        foreach (var item in reads.SelectMany(items => items).Where(item => !numbers.ContainsKey(item)))
            numbers.Add(item, numbers.Count);
        return new Liveness(numbers, Solve(graph, reads.Select(Bits).ToArray(), kills.Select(Bits).ToArray()), always, AliasedBy(references, graph));

        ulong[] Bits(HashSet<object> items)
        {
            var bits = new ulong[(numbers.Count + BitsOfWord - 1) / BitsOfWord];
            foreach (var item in items)
            {
                if (numbers.TryGetValue(item, out var number))
                    bits[number / BitsOfWord] |= 1UL << (number % BitsOfWord);
            }

            return bits;
        }
    }

    /// <summary>What is live in a block is what it reads, and what its successors have live that it does not write: the least solution, from the end backwards.</summary>
    private static ulong[][] Solve(ControlFlowGraph graph, ulong[][] liveIn, ulong[][] kills)
    {
        var handlers = HandlersOf(graph);
        var successors = Enumerable.Range(0, liveIn.Length).Select(ordinal => SuccessorsOf(graph, ordinal).ToArray()).ToArray();
        var predecessors = PredecessorsOf(successors, handlers);
        var pending = new Queue<int>(Enumerable.Range(0, liveIn.Length).Reverse());
        var queued = new HashSet<int>(pending);
        while (pending.Count > 0)
        {
            var ordinal = pending.Dequeue();
            queued.Remove(ordinal);
            var hasGrown = false;
            foreach (var successor in successors[ordinal])
                hasGrown |= Add(liveIn[ordinal], liveIn[successor], kills[ordinal]);

            // What a handler reads must be live throughout the block: it may be entered before the block writes it.
            foreach (var handler in handlers[ordinal])
                hasGrown |= Add(liveIn[ordinal], liveIn[handler], null);
            if (!hasGrown)
                continue;
            foreach (var predecessor in predecessors[ordinal])
            {
                if (queued.Add(predecessor))
                    pending.Enqueue(predecessor);
            }
        }

        return liveIn;
    }

    private static bool Add(ulong[] live, ulong[] others, ulong[]? without)
    {
        var hasGrown = false;
        for (var i = 0; i < live.Length; i++)
        {
            var all = live[i] | (without is null ? others[i] : others[i] & ~without[i]);
            hasGrown |= all != live[i];
            live[i] = all;
        }

        return hasGrown;
    }

    private static void Scan(ControlFlowGraph graph, IOperation operation, ILookup<CaptureId, IOperation> elements, HashSet<object> reads, HashSet<object> kills, HashSet<object> always, List<IOperation> references)
    {
        var stack = new Stack<IOperation>();
        var written = new HashSet<object>(SymbolAwareComparer.Instance);
        stack.Push(operation);
        while (stack.Count > 0)
        {
            var current = stack.Pop();
            switch (current)
            {
                case ILocalReferenceOperation local:
                    if (IsPureWrite(local))
                        written.Add(local.Local);
                    else
                        Read(local.Local);
                    break;
                case IParameterReferenceOperation parameter:
                    if (IsPureWrite(parameter))
                        written.Add(parameter.Parameter);
                    else
                        Read(parameter.Parameter);
                    break;
                case IFlowCaptureReferenceOperation capture:
                    Read(capture.Id);

                    // Which element is written, `slots[i] ??= …`, is told by its index once more, whose member, `row.Name = isLate ? "late" : null`, by the object, and where a `ref` leads, `slot ??= …`, by the `ref`.
                    if (capture.Parent is IAssignmentOperation assignment && assignment.Target == capture)
                    {
                        foreach (var child in elements[capture.Id].SelectMany(element => IsReference(element) ? [element] : element.ChildOperations.AsEnumerable()))
                            stack.Push(child);
                    }

                    break;
                case IFlowCaptureOperation capture:
                    written.Add(capture.Id);
                    break;
                case IPatternOperation when ((current as IDeclarationPatternOperation)?.DeclaredSymbol ?? (current as IRecursivePatternOperation)?.DeclaredSymbol) is { } declared:
                    written.Add(declared);
                    break;
                case IMemberReferenceOperation { Member: not IMethodSymbol and var member }:
                    reads.Add(member.OriginalDefinition);
                    break;
                case IInvocationOperation { TargetMethod.DeclaredAccessibility: Accessibility.Private } call:
                    reads.Add(call.TargetMethod.OriginalDefinition);
                    break;
                case IMethodReferenceOperation { Instance: null } group when VariableUses.ReceiverOf(group, graph) is { } receiver:
                    stack.Push(receiver);
                    break;
                case ISimpleAssignmentOperation { IsRef: true } reference:
                    references.Add(reference.Value);
                    break;
                case IArgumentOperation { Parameter.RefKind: RefKind.Ref, Parent: IObjectCreationOperation { Type.IsRefLikeType: true } } kept:
                    references.Add(kept.Value);
                    break;
                case IFlowAnonymousFunctionOperation function:
                    CollectNested(graph.GetAnonymousFunctionControlFlowGraph(function), always);
                    break;
            }

            if (Question.AskedBy(current) is { } question)
                reads.Add(question);
            foreach (var child in current.ChildOperations)
                stack.Push(child);
        }

        foreach (var item in written)
            kills.Add(item);

        void Read(object item)
        {
            if (!kills.Contains(item))
                reads.Add(item);
        }
    }

    private static void CollectNested(ControlFlowGraph graph, HashSet<object> always)
    {
        foreach (var operation in VariableUses.OperationsIn(graph))
        {
            if (operation is ILocalReferenceOperation local)
                always.Add(local.Local);
            else if (operation is IParameterReferenceOperation parameter)
                always.Add(parameter.Parameter);
            else if (Question.AskedBy(operation) is { } question)
                always.Add(question);
            if (((operation as IMemberReferenceOperation)?.Member ?? (operation as IInvocationOperation)?.TargetMethod) is { DeclaringSyntaxReferences.IsEmpty: false } member)
                always.Add(member.OriginalDefinition);
        }
    }

    private static bool IsReference(IOperation place) => place is ILocalReferenceOperation { Local.IsRef: true } or IParameterReferenceOperation { Parameter.RefKind: RefKind.Ref };

    private static bool IsAlias(IOperation reference) => reference is ILocalReferenceOperation { Local.IsRef: true };

    private static HashSet<ISymbol> AliasedBy(List<IOperation> references, ControlFlowGraph graph)
    {
        var aliased = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        foreach (var referenced in references)
        {
            Add(referenced);
            if (referenced is not IFlowCaptureReferenceOperation chosen)
                continue;
            foreach (var capture in graph.Blocks.SelectMany(b => b.Operations).OfType<IFlowCaptureOperation>().Where(c => c.Id.Equals(chosen.Id)))
                Add(capture.Value);
        }

        return aliased;

        void Add(IOperation place)
        {
            if (place is ILocalReferenceOperation local)
                aliased.Add(local.Local);
            else if (place is IParameterReferenceOperation parameter)
                aliased.Add(parameter.Parameter);
            else if (place is IInvocationOperation call)
                call.Arguments.Where(argument => argument.Parameter?.RefKind == RefKind.Ref).ToList().ForEach(argument => Add(argument.Value));
        }
    }

    private static bool IsPureWrite(IOperation reference) =>
        (reference.Parent is ISimpleAssignmentOperation assignment && assignment.Target == reference && (assignment.IsRef || !IsAlias(reference)) && !SetsBack(assignment)) ||
        (reference.Parent is IArgumentOperation { Parameter.RefKind: RefKind.Out }) ||
        reference is ILocalReferenceOperation { IsDeclaration: true };

    /// <summary>An array may be filled up to the counter: what it was says which.</summary>
    private static bool SetsBack(ISimpleAssignmentOperation assignment) =>
        assignment is { Target: ILocalReferenceOperation { IsDeclaration: false }, Value.ConstantValue: { HasValue: true, Value: 0 } };

    /// <summary>For each block, the first blocks of the catch, filter and finally regions that an exception in it may enter.</summary>
    private static List<int>[] HandlersOf(ControlFlowGraph graph)
    {
        var handlers = new List<int>[graph.Blocks.Length];
        for (var i = 0; i < handlers.Length; i++)
        {
            handlers[i] = new();
            for (var region = graph.Blocks[i].EnclosingRegion; region.Kind != ControlFlowRegionKind.Root; region = region.EnclosingRegion!)
            {
                if (region.Kind != ControlFlowRegionKind.Try)
                    continue;
                foreach (var sibling in region.EnclosingRegion!.NestedRegions)
                {
                    if (sibling != region)
                        handlers[i].Add(sibling.FirstBlockOrdinal);
                }
            }
        }

        return handlers;
    }

    private static IEnumerable<int> SuccessorsOf(ControlFlowGraph graph, int ordinal)
    {
        var block = graph.Blocks[ordinal];
        foreach (var branch in new[] { block.FallThroughSuccessor, block.ConditionalSuccessor })
        {
            if (branch is null)
                continue;
            if (branch.Destination is { } destination)
                yield return destination.Ordinal;
            foreach (var region in branch.FinallyRegions)
                yield return region.FirstBlockOrdinal;
            if (branch.Semantics == ControlFlowBranchSemantics.StructuredExceptionHandling)
            {
                foreach (var next in AfterHandler(graph, block))
                    yield return next;
            }
        }
    }

    /// <summary>Where control may go at the end of a finally or a filter: whatever any branch through it leads to, or outer handlers.</summary>
    private static IEnumerable<int> AfterHandler(ControlFlowGraph graph, BasicBlock end)
    {
        if (BodyGraph.HandlerAround(end) is not { } region)
            yield break;
        if (region.Kind == ControlFlowRegionKind.Filter)
        {
            var group = region.EnclosingRegion!.EnclosingRegion!;
            foreach (var sibling in group.NestedRegions)
                yield return sibling.FirstBlockOrdinal;
            yield break;
        }

        foreach (var block in graph.Blocks)
        {
            foreach (var branch in new[] { block.FallThroughSuccessor, block.ConditionalSuccessor })
            {
                if (branch is { Destination: { } destination } && branch.FinallyRegions.Contains(region))
                    yield return destination.Ordinal;
            }
        }
    }

    private static List<int>[] PredecessorsOf(int[][] successors, List<int>[] handlers)
    {
        var predecessors = successors.Select(_ => new List<int>()).ToArray();
        for (var i = 0; i < predecessors.Length; i++)
        {
            foreach (var next in successors[i].Concat(handlers[i]))
                predecessors[next].Add(i);
        }

        return predecessors;
    }
}
