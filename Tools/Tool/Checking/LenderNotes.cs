using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Checking;

/// <summary>Names the lenders whose holders were not all found. No option or suppression hides these notes.</summary>
internal static class LenderNotes
{
    /// <param name="found">The holders of the whole solution.</param>
    /// <param name="limitedAlone">The lenders that reach a limit in the check of a single project.</param>
    public static IEnumerable<string> Of(HolderFindings found, params IEnumerable<string> limitedAlone) =>
        WithoutPayload(found)
            .Concat(
                AtLimits(
                    found.Holders.Where(holder => holder.IsLimit).Select(limit => limit.Lender).Union(limitedAlone)
                )
            );

    private static IEnumerable<string> WithoutPayload(HolderFindings found)
    {
        var graph = found.NewGraph(default);
        return from source in Sources.In(graph)
            where source.Lends && !KnownAssemblies.IsRuntime(source.Member.ContainingAssembly.Name)
            where !source.PayloadIn(graph.Shapes).Any()
            let result = source.Result.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat)
            select $"'{MemberWords.Of(source.Member)}' lends '{result}', which has no buffer or string, so its holders are not followed. Annotate the member that returns the bytes.";
    }

    private static IEnumerable<string> AtLimits(IEnumerable<string> names)
    {
        var lenders = names.Order(StringComparer.Ordinal).Select(name => $"'{name}'").ToList();
        if (lenders.Count > 0)
            yield return $"The analysis reached a limit, so distant holders may be missing for {string.Join(", ", lenders)}. The check of buffer collections (MT1011) has no such limit.";
    }
}
