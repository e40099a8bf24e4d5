using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What an object disposes with itself, <c>Dispose(); return lease.Count;</c>, is not to be read after that.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What was read out of an owner, <c>var entries = ready.Entries;</c>, is released with it.</summary>
    private void ReleaseInside(Value owner, IMethodSymbol release)
    {
        foreach (var member in OwnedFieldsOf(release.ContainingType).Select(Storing))
        {
            if (S.Object<CopyObject>(S.Get(Variable.Of(owner, member))) is { IsMany: false, Release: ReleaseStates.Owned } copy && IsReleasedBy(release, member))
                S.Put(copy.LeftToOwner() with { Release = ReleaseStates.Released });
        }
    }

    /// <summary>The disposal, or what it calls, has <c>_lease.Dispose()</c> or <c>_lease?.Dispose()</c> in it.</summary>
    private bool IsReleasedBy(IMethodSymbol disposal, ISymbol owned) =>
        CalledMembers.Reached(new[] { disposal }, disposal.ContainingType, Context.CancellationToken).SelectMany(source => source.DescendantNodes()).OfType<InvocationExpressionSyntax>()
            .Any(call => MemberNames.WrittenIn(ReleasedAt(call)) == owned.Name);

    private static ExpressionSyntax? ReleasedAt(InvocationExpressionSyntax call) => call.Expression switch
    {
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Dispose" or "DisposeAsync" } access => access.Expression,
        MemberBindingExpressionSyntax { Name.Identifier.ValueText: "Dispose" or "DisposeAsync" } when call.Parent is ConditionalAccessExpressionSyntax access => access.Expression,
        _ => null,
    };
}
