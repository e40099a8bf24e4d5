using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>The calls that count and release a copy from <c>EntryCache</c>, as a message quotes them.</summary>
/// <remarks>A call has a receiver and an argument only if the code has variables for them. Otherwise it is the name of the method.</remarks>
/// <param name="Report">Such as <c>trace.Report(batch)</c> or <c>MemoryTrace.Report</c>. Null if the copy arrives with any of its bytes counted, because the call counts all.</param>
/// <param name="Dispose">Such as <c>batch.Dispose()</c> or <c>CachedEntries.Dispose</c>.</param>
internal sealed record RuntimeCalls(string? Report, string Dispose)
{
    private const string CopyType = "CachedEntries";
    private const string EntryType = "LogEntry";

    /// <summary>Null unless the finding is about such a copy, or about an entry that is borrowed from that cache.</summary>
    public static RuntimeCalls? For(PathFinding finding, Verdict verdict, LoweringContext context)
    {
        var type = TypeOf(verdict.Example?.Copy.Layout ?? verdict.Origin?.Source.Layout);
        var isEntry =
            finding is { SubjectKind: SubjectKind.Borrow, Origin: "EntryCache.TryGetEntry" }
            && TraceMembers.IsRuntimeType(type, EntryType);
        if (verdict.Doubt is not null || !(isEntry || TraceMembers.IsRuntimeType(type, CopyType)))
            return null;

        var (model, position) = (context.ModelOf(finding.Location.SourceTree!), finding.Location.SourceSpan.Start);
        var (variables, user) = (model.LookupSymbols(position), model.GetEnclosingSymbol(position));
        var traces = variables
            .Where(variable => TraceMembers.IsTrace(AccessSlot.TypeOf(variable)) && IsUsable(variable, user, position))
            .ToList();
        var copy = variables.FirstOrDefault(variable =>
            variable.Name == finding.Subject && TraceMembers.IsRuntimeType(AccessSlot.TypeOf(variable), CopyType)
        );
        var report =
            traces is not [var trace] ? $"{TraceMembers.Type}.Report"
            : copy is null ? $"{trace.Name}.Report"
            : $"{trace.Name}.Report({copy.Name})";
        return new(
            isEntry || verdict.Origin?.Source.Portion == Portion.All ? report : null,
            copy is null ? $"{CopyType}.Dispose" : $"{copy.Name}.Dispose()"
        );
    }

    /// <summary>A lookup also finds locals that are declared further down, and instance members where there is no instance.</summary>
    private static bool IsUsable(ISymbol variable, ISymbol? user, int position)
    {
        if (variable is ILocalSymbol)
            return variable.Locations[0].SourceSpan.Start < position;
        for (; user is not (null or ITypeSymbol); user = user.ContainingSymbol)
        {
            if (SymbolFacts.Same(variable.ContainingSymbol, user))
                return true;
            if (user.IsStatic)
                return variable.IsStatic;
        }

        return variable.IsStatic
            || (
                user is ITypeSymbol type
                && type.SelfAndBases().Any(own => SymbolFacts.Same(own, variable.ContainingType))
            );
    }

    private static ITypeSymbol? TypeOf(Layout? layout) =>
        layout is ListLayout list ? TypeOf(list.Element) : (layout?.Type as SourceType)?.Symbol;
}
