using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Checking;

/// <summary>Finds the cache of a finding that has no holder.</summary>
internal static class FindingSource
{
    /// <summary>The annotated member at which its path starts. Null for any other start, also for a pool of the .NET libraries.</summary>
    public static string? Of(Diagnostic finding, Compilation compilation, MemoryContracts? contracts)
    {
        if (
            contracts is null
            || finding.AdditionalLocations is not [{ SourceTree: { } file } start, ..]
            || !compilation.ContainsSyntaxTree(file)
        )
            return null;

        // The path of a copy starts at all of 'cache.Get(id).Data.ToArray()'.
        var model = compilation.GetSemanticModel(file);
        var sources =
            from node in file.GetRoot().FindNode(start.SourceSpan).DescendantNodesAndSelf()
            let member = model.GetSymbolInfo(node).Symbol
            where member is IMethodSymbol or IPropertySymbol && ReturnsBytes(contracts.For(member))
            where !FrameworkTypes.IsSystem(member.ContainingType)
            select MemberWords.Of(member);
        return sources.FirstOrDefault();
    }

    private static bool ReturnsBytes(MemberContract contract) =>
        contract.Lends
        || contract.Tracks is not null
        || contract.Parameters.Any(output => output.Lends || output.Tracks is not null);
}
