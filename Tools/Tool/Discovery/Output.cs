using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Discovery;

/// <summary>The result of a method or getter, or one of its <c>out</c> parameters.</summary>
internal sealed record Output(IMethodSymbol Method, IParameterSymbol? Parameter = null)
{
    public ITypeSymbol Type => Parameter?.Type ?? Method.ReturnType;

    /// <summary>Where its attribute goes.</summary>
    public ISymbol Target => Parameter ?? Method.AssociatedSymbol ?? Method;

    /// <summary>Whether the caller says which value it wants.</summary>
    public bool HasKey => Keys.Any();

    public IEnumerable<IParameterSymbol> Keys =>
        Method.Parameters.Where(key => key is { RefKind: not RefKind.Out, Type.Name: not nameof(CancellationToken) });

    public static IEnumerable<Output> AllOf(IMethodSymbol method) =>
        method
            .Parameters.Where(parameter => parameter.RefKind == RefKind.Out)
            .Select(parameter => new Output(method, parameter))
            .Concat(ResultTypes.Of(method) is null ? [] : [new(method)]);

    /// <summary>The same output of a method with the same signature.</summary>
    public Output In(IMethodSymbol other) => new(other, Parameter is null ? null : other.Parameters[Parameter.Ordinal]);
}
