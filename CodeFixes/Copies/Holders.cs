using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Copies;

/// <summary>Local collections that the copy is put into: <c>buffer.Add(cache.Take());</c></summary>
internal static class Holders
{
    /// <summary>Each of them as a place of its own, from its declaration on.</summary>
    public static IEnumerable<CopyPlace> Of(Fault fault)
    {
        var seen = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        foreach (var call in Bodies.Around(fault.Acquisition).DescendantNodes().OfType<InvocationExpressionSyntax>().Where(call => Passes(fault, call)))
        {
            if (call.Expression is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax name } && fault.Source.Model.GetSymbolInfo(name, fault.CancellationToken).Symbol is ILocalSymbol local
                && fault.Source.Shapes.Of(local.Type) is { Kind: ShapeKind.Collection, HasCopies: true } && seen.Add(local))
            {
                yield return new CopyPlace(name.ToString(), local, local.Type, call.Span.End, MayBeNull: false, _ => new SourceEdit(fault.Source));
            }
        }
    }

    private static bool Passes(Fault fault, InvocationExpressionSyntax call) =>
        call.ArgumentList.Arguments.Any(argument => argument.Span.Contains(fault.Acquisition.Span) || (argument.Expression is IdentifierNameSyntax && fault.Calls.Mentions(argument.Expression)));
}
