using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Discovery;

/// <summary>An attribute that a member probably should have.</summary>
/// <param name="Kind">The attribute. <see cref="MemoryAttributeKind.Tracks"/> stands for a pin, whose portion is <c>None</c>.</param>
/// <param name="Target">The member or the parameter.</param>
/// <param name="Reason">The evidence, as a sentence.</param>
/// <param name="Doubt">What the user must decide first, as a sentence. Null if the evidence is enough.</param>
internal sealed record Proposal(MemoryAttributeKind Kind, ISymbol Target, string Reason, string? Doubt)
{
    public ISymbol Member => Target is IParameterSymbol parameter ? parameter.ContainingSymbol : Target;

    /// <summary>-1 for the member itself.</summary>
    public int ParameterIndex => (Target as IParameterSymbol)?.Ordinal ?? -1;

    public bool IsSure => Doubt is null;
}
