using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Which variables the lambdas and local functions of a member share with the code around them.</summary>
internal sealed class Captures
{
    private readonly Dictionary<ISymbol, List<ISymbol>> _free = new(SymbolEqualityComparer.Default);
    private readonly HashSet<ISymbol> _captured = new(SymbolEqualityComparer.Default);

    /// <param name="functions">The lambdas and local functions.</param>
    /// <param name="isVariable">False for a parameter that is stored in a field.</param>
    public Captures(
        IEnumerable<(IMethodSymbol Symbol, IOperation Body)> functions,
        Func<IParameterSymbol, bool> isVariable
    )
    {
        var calls = new List<(IMethodSymbol Caller, ISymbol Callee)>();
        foreach (var (function, body) in functions)
        {
            _free[function] = [];
            foreach (var operation in body.Descendants())
            {
                switch (operation)
                {
                    case ILocalReferenceOperation { Local: { IsConst: false } local }:
                        Add(function, local);
                        break;
                    case IParameterReferenceOperation { Parameter: var parameter } when isVariable(parameter):
                        Add(function, parameter);
                        break;
                    case IInvocationOperation { TargetMethod: { MethodKind: MethodKind.LocalFunction } called }:
                        calls.Add((function, called.OriginalDefinition));
                        break;
                    case IMethodReferenceOperation { Method: { MethodKind: MethodKind.LocalFunction } named }:
                        calls.Add((function, named.OriginalDefinition));
                        break;
                }
            }
        }

        for (var hasGrown = true; hasGrown; )
            hasGrown = calls.Sum(call => Of(call.Callee).ToList().Count(variable => Add(call.Caller, variable))) > 0;
    }

    public bool Contains(ISymbol variable) => _captured.Contains(variable);

    /// <summary>The outer variables that a function needs, also for the local functions that it calls.</summary>
    public IReadOnlyList<ISymbol> Of(ISymbol function) =>
        _free.TryGetValue(function.OriginalDefinition, out var free) ? free : [];

    public IEnumerable<ISymbol> DeclaredIn(IMethodSymbol function) =>
        _captured.Where(variable =>
            function.IsNested()
                ? SymbolFacts.Same(variable.ContainingSymbol, function)
                : variable.ContainingSymbol is not IMethodSymbol outer || !outer.IsNested()
        );

    private bool Add(IMethodSymbol function, ISymbol variable)
    {
        for (var scope = variable.ContainingSymbol; scope is IMethodSymbol; scope = scope.ContainingSymbol)
        {
            if (SymbolFacts.Same(scope, function))
                return false;
        }

        if (_free[function].Contains(variable, SymbolEqualityComparer.Default))
            return false;
        _free[function].Add(variable);
        _captured.Add(variable);
        return true;
    }
}
