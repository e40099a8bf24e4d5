using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>Gives holders the syntax and symbols of a later snapshot, so that no rule or fix can tell them from new ones.</summary>
internal sealed class HolderRelocation(FileEdits edits, SymbolMap symbols)
{
    private readonly Dictionary<SyntaxNode, SyntaxNode> _nodes = [];
    private bool _hasLostPart;

    /// <summary>Null if any part of a holder cannot be found there.</summary>
    public ImmutableArray<Holder>? Apply(ImmutableArray<Holder> holders)
    {
        var moved = HolderList.InSourceOrder(holders.Select(Move));
        return _hasLostPart ? null : moved;
    }

    private Holder Move(Holder holder) =>
        holder with
        {
            Symbol = Move(holder.Symbol),
            Location = Move(holder.Location),
            Names = [.. holder.Names.Select(fields => ImmutableArray.CreateRange(fields, Move))],
            Stores = [.. holder.Stores.Select(Move)],
        };

    private HolderStore Move(HolderStore store) =>
        store with
        {
            Verdict = store.Verdict with
            {
                Evidence = store.Verdict.Evidence is { } evidence ? Move(evidence) : null,
                Counter = store.Verdict.Counter is { } counter ? Move(ContractReader.DefinitionOf(counter)) : null,
                OuterHolder = store.Verdict.OuterHolder is { } outer ? Move(outer) : null,
            },
            Source = Move(store.Source),
            Steps = [.. store.Steps.Select(step => step with { Syntax = Move(step.Syntax) })],
            Statements = Move(store.Statements),
            StatementsOfCopy = Move(store.StatementsOfCopy),
            DirectStatements = Move(store.DirectStatements),
            Start = Move(store.Start),
            Files = [.. store.Files.Select(edits.Latest).Distinct()],
        };

    private ImmutableHashSet<SyntaxNode> Move(ImmutableHashSet<SyntaxNode> nodes) =>
        nodes.Any(node => edits.Of(node.SyntaxTree) is not null) ? [.. nodes.Select(Move)] : nodes;

    private ISymbol Move(ISymbol symbol) => symbols.Find(symbol) ?? Lose(symbol);

    private SyntaxNode Move(SyntaxNode node) =>
        edits.Of(node.SyntaxTree) is { } edit
            ? _nodes.GetOrCompute(node, _ => edit.Find(node)?.AsNode() ?? Lose(node))
            : node;

    private Location Move(Location location)
    {
        if (edits.Of(location.SourceTree) is not { } edit)
            return location;
        var (root, span) = (edit.Before.GetRoot(), location.SourceSpan);
        var first = root.FindToken(span.Start);
        SyntaxNodeOrToken code = first.Span == span ? first : root.FindNode(span, getInnermostNodeForTie: true);
        return code.Span == span && edit.Find(code)?.GetLocation() is { } moved ? moved : Lose(location);
    }

    private T Lose<T>(T part)
    {
        _hasLostPart = true;
        return part;
    }
}
