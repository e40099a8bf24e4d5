using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Contracts;

/// <summary>A <c>[MemoryBytes]</c> member that reads some buffers of its type, and not all.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT3006SizeLeavesOutBuffer() : MemTraceAnalyzer(Descriptors.MT3006SizeLeavesOutBuffer)
{
    private protected override void Register(RuleContext context)
    {
        if (context.Contracts is not { } contracts)
            return;
        var sizes = contracts
            .Members.Where(member => contracts.OwnContract(member).Bytes == MemoryPortion.All && member.IsInSource())
            .ToLookup(member => member.Locations[0].SourceTree);
        if (sizes.Count == 0)
            return;

        context.RegisterFindings(In);

        IEnumerable<Diagnostic> In(SemanticModelAnalysisContext file)
        {
            foreach (var size in sizes[file.SemanticModel.SyntaxTree])
            {
                if (LeftOutBuffers.Of(size, file.SemanticModel, file.CancellationToken) is not [_, ..] buffers)
                    continue;
                var names = string.Join(", ", buffers.Select(buffer => $"'{buffer.Name}'"));
                var name = $"{size.ContainingType.Name}.{((size as IMethodSymbol)?.AssociatedSymbol ?? size).Name}";
                yield return Diagnostic.Create(Descriptor, size.Locations[0], name, names);
            }
        }
    }
}
