using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Numbers that count copies as they are taken, <c>foreach (var id in ids) { var page = cache.Load(id); count++; }</c>: reported, they were meant for the bytes of those copies.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, HashSet<SyntaxNode>> _raisedBeside = new(SymbolEqualityComparer.Default);

    /// <summary>Notes the loop in which a variable is raised, or the block where there is none.</summary>
    private void NoteCountedBeside(ISymbol counter, SyntaxNode place, SyntaxNode raised)
    {
        var around = place.Ancestors().TakeWhile(node => node is not MemberDeclarationSyntax).FirstOrDefault(node => node is CommonForEachStatementSyntax || Loops.ConditionOf(node) is not null) ??
                     raised.FirstAncestorOrSelf<BlockSyntax>();
        if (around is null)
            return;
        if (!_raisedBeside.TryGetValue(counter, out var places))
            _raisedBeside.Add(counter, places = new HashSet<SyntaxNode>());
        places.Add(around);
    }

    /// <summary>The copies that were taken where the variable was raised.</summary>
    private IEnumerable<AcquisitionSite> TakenBeside(ISymbol counter) => !_raisedBeside.TryGetValue(counter, out var places)
        ? Enumerable.Empty<AcquisitionSite>()
        : Verdict.Records.Select(record => record.Site).Concat(S.Copies.Select(copy => copy.Site)).Distinct()
            .Where(site => site.Kind == SiteKind.Expression && places.Any(place => place.SyntaxTree == site.Location.SourceTree && place.Span.Contains(site.Location.SourceSpan)));

    /// <summary>The copies of which the sequence is a part, such as a text: <c>foreach (var letter in page.Text)</c>.</summary>
    private IEnumerable<CopyObject> CopiesReadFor(Value sequence)
    {
        var copies = new List<CopyObject>();
        sequence.Visit(part =>
        {
            if (part is ReferenceValue reference && S.Object(reference.Id) is CopyObject copy)
                copies.Add(copy);
        });
        return copies;
    }
}
