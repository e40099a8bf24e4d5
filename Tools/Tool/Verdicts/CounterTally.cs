using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Counters.Members;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Verdicts;

/// <summary>Gives each field and property with <c>[CountsMemory]</c> a verdict. A derived type may add to it.</summary>
internal sealed class CounterTally(SkippedCode skipped, FindingList list)
{
    private readonly Dictionary<ISymbol, Counter> _counters = new(SymbolEqualityComparer.Default);

    public void Add(FileGroup files, LoweringContext context)
    {
        var forCounters = new LoweringContext(context.Project, InferredContracts.None, context.Cancellation)
        {
            IsForCounter = true,
        };
        foreach (var type in Candidates.Types(files, context))
        {
            var declared = type.GetMembers()
                .Where(member => member is IPropertySymbol or IFieldSymbol { AssociatedSymbol: null });
            var counters = declared.Union(CountingTypes.CountersOf(type, context), SymbolEqualityComparer.Default);
            foreach (var member in counters)
            {
                var number = CounterHelper.In(member, context)?.Counter.Member as ISymbol ?? member;
                if (context.Contracts.For(number).Counts)
                    Check(type, member, number, forCounters);
            }
        }
    }

    /// <param name="shown">The findings of a build. One at the declaration of a counter says that it checks nothing.</param>
    public List<JudgedPlace> Places(List<Diagnostic> shown) =>
        [.. _counters.Select(pair => PlaceOf(pair.Key, pair.Value, shown))];

    /// <summary>The member is the number itself, or has the helper object around it.</summary>
    private void Check(INamedTypeSymbol type, ISymbol member, ISymbol number, LoweringContext context)
    {
        if (!_counters.TryGetValue(number.OriginalDefinition, out var counter))
            _counters[number.OriginalDefinition] = counter = new(SourceSite.Of(number) ?? SourceSite.Of(type)!);

        var verdicts = new List<Verdict>();
        var failure = Failures.Catch(SourceSite.Of(type)!, () =>
        {
            var checks = new CounterChecks(type, member, context);
            counter.MeasuresCollection |= checks.Measured.Count > 0;
            verdicts.AddRange(checks.Verdicts(new TypeCounters(context).IsMeasured));
        });
        counter.Findings.AddRange(
            verdicts
                .Append(failure)
                .OfType<Verdict>()
                .Select(list.Of)
                .Where(finding => !finding.IsAnsweredByHolder)
                .Select(finding => FindingDiagnostic.Create(finding))
        );
        counter.HasSkippedCode |= type.DeclaringSyntaxReferences.Any(part => skipped.HasErrorsIn(part.GetSyntax()));
    }

    private JudgedPlace PlaceOf(ISymbol member, Counter counter, List<Diagnostic> shown)
    {
        var gap = skipped.ReasonAt(counter.Site.Location)
            ?? (counter.HasSkippedCode ? "a member of its type does not compile" : null)
            ?? (counter.MeasuresCollection ? null : "no collection was found that it measures");
        var idle = shown.Where(finding => !AnalyzerRules.IsFault(finding) && finding.Location == counter.Site.Location);
        var findings = counter.Findings.Concat(idle).Where(finding => skipped.ReasonAt(finding.Location) is null);
        return new(counter.Site, $"The counter '{member.Name}'", [.. findings], gap);
    }

    private sealed record Counter(SourceSite Site)
    {
        public List<Diagnostic> Findings { get; } = [];

        public bool MeasuresCollection { get; set; }

        public bool HasSkippedCode { get; set; }
    }
}
