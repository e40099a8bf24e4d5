using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;

namespace MemTrace.CodeFixes.Releasing;

/// <summary>Writes the statements that release a copy at its place.</summary>
internal static class ReleaseWriter
{
    /// <summary>The best first: as it is released elsewhere, by itself, by who it was reported to.</summary>
    public static IEnumerable<NewStatement[]> Ways(Fault fault, CopyPlace place)
    {
        // A release from elsewhere may rely on a null test that is missing here.
        var repeatable = NullGuard.HasNullWarning(fault, place) ? [] : fault.Calls.Releases;
        foreach (var known in repeatable.Where(release => release is { IsAmount: false, Statement: not null } && release.IsOf(place)))
            yield return [NewStatement.Line(known.Statement!.ToString())];
        foreach (var way in EachCopy.Ways(fault, place.Name, place.Type, place.Symbol, (name, type, _) => ByItself(fault, place, name, type)))
            yield return way;
        foreach (var way in EachCopy.Ways(fault, place.Name, place.Type, place.Symbol, (name, type, _) => ByOthers(fault, place, name, type)))
        {
            foreach (var guarded in NullGuard.Ways(fault, place, way))
                yield return guarded;
        }

        foreach (var way in NumberRelease.Ways(fault, place))
            yield return way;
    }

    /// <summary>Statements with which a copy releases itself.</summary>
    public static IEnumerable<NewStatement[]> ByItself(Fault fault, CopyPlace place, string name, ITypeSymbol type) =>
        MethodsOf(fault, place, type)
            .Where(method => Releases(fault, method) && method.Parameters.All(static parameter => parameter.IsOptional))
            .OrderBy(static method => method.Name == nameof(IDisposable.Dispose) ? 0 : 1)
            .Select(method => new[] { NewStatement.Line(name + (name == place.Name && MayBeNull(fault, place) ? "?." : ".") + method.Name + "();") });

    private static bool MayBeNull(Fault fault, CopyPlace place) => place.MayBeNull || NullGuard.HasNullWarning(fault, place);

    private static IEnumerable<NewStatement[]> ByOthers(Fault fault, CopyPlace place, string name, ITypeSymbol type) =>
        from receiver in fault.Calls.Reports.Select(static report => report.Receiver).Append(PoolOf(fault)).OfType<ExpressionSyntax>()
        let holder = fault.Source.Model.GetTypeInfo(receiver, fault.CancellationToken).Type
        where holder is not null
        from method in MethodsOf(fault, place, holder)
        where method.Parameters is [var first, ..] && method.Parameters.Skip(1).All(static other => other.IsOptional)
            && !NumericTypes.IsNumeric(first.Type) && fault.Source.Contracts.For(method).Parameter(0).Releases
            && fault.Source.Model.Compilation.HasImplicitConversion(type, first.Type)
        select new[] { NewStatement.Line(receiver + "." + method.Name + "(" + name + ");") };

    private static ExpressionSyntax? PoolOf(Fault fault) =>
        fault.Acquisition is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: var pool } } && Effects.IsPure(pool) ? pool : null;

    private static bool Releases(Fault fault, IMethodSymbol method) =>
        method.ReducedFrom is null ? fault.IsReleasedBy(method) : fault.Source.Contracts.For(method.ReducedFrom).Parameter(0).Releases;

    private static IEnumerable<IMethodSymbol> MethodsOf(Fault fault, CopyPlace place, ITypeSymbol type) =>
        fault.Source.Contracts.MembersInReach(fault.Source.Model, place.Position, type).OfType<IMethodSymbol>();
}
