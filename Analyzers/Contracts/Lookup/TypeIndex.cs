using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>Finds the types of a compilation by name, or only those <c>within</c> one reference. Not thread-safe.</summary>
internal sealed class TypeIndex(Compilation compilation, CancellationToken cancellationToken, IAssemblySymbol? within)
{
    private readonly Dictionary<string, INamedTypeSymbol[]> _nearNames = [];
    private readonly Dictionary<string, INamedTypeSymbol[]> _exactNames = [];
    private readonly Dictionary<IAssemblySymbol, ILookup<string, INamedTypeSymbol>> _byAssembly = new(
        SymbolEqualityComparer.Default
    );

    // These list every type of every reference. A file whose names all exist never needs them.
    private ILookup<string, INamedTypeSymbol>? _byName;
    private ILookup<string, INamedTypeSymbol>? _byScopeName;
    private INamedTypeSymbol[]? _staticTypes;

    private ILookup<string, INamedTypeSymbol> ByName =>
        _byName ??= ListTypes(Assemblies).ToLookup(type => type.Name, StringComparer.Ordinal);

    private IEnumerable<IAssemblySymbol> Assemblies =>
        within is null ? compilation.SourceModule.ReferencedAssemblySymbols.Prepend(compilation.Assembly) : [within];

    private IEnumerable<INamedTypeSymbol> All => ByName.SelectMany(group => group);

    /// <summary>The types that have this full name.</summary>
    public IEnumerable<INamedTypeSymbol> WithFullName(IReadOnlyList<NamePattern> path)
    {
        if (path is [{ Name: var keyword }] && SyntaxFacts.IsPredefinedType(SyntaxFacts.GetKeywordKind(keyword)))
        {
            return Enumerable
                .Range((int)SpecialType.System_Object, (int)SpecialType.System_String)
                .Select(special => compilation.GetSpecialType((SpecialType)special))
                .Where(type => SignatureMatcher.KeywordOf(type) == keyword);
        }

        List<INamespaceOrTypeSymbol> found = [within?.GlobalNamespace ?? compilation.GlobalNamespace];
        foreach (var part in path)
        {
            found =
            [
                .. found
                    .SelectMany(scope => scope.GetMembers(part.Name))
                    .OfType<INamespaceOrTypeSymbol>()
                    .Where(symbol => Matches(part, symbol)),
            ];
        }

        return Closest(found.OfType<INamedTypeSymbol>(), path);
    }

    /// <summary>The types whose full name ends with the path. These include the types behind an extern alias.</summary>
    public IEnumerable<INamedTypeSymbol> WithShortName(IReadOnlyList<NamePattern> path) =>
        Closest(
            Named(path[path.Count - 1].Name)
                .Where(type =>
                    Scopes(type) is var scopes
                    && (scopes.Count == path.Count || (scopes.Count > path.Count && IsVisible(type)))
                    && path.Reverse().Zip(scopes, Matches).All(matches => matches)
                ),
            path
        );

    /// <summary>The project's own types that have the last name of the path, whatever is around them.</summary>
    public IEnumerable<INamedTypeSymbol> OwnInAnyNamespace(IReadOnlyList<NamePattern> path)
    {
        var last = path[path.Count - 1];
        return TypesOf(compilation.Assembly)[last.Name].Where(type => Matches(last, type));
    }

    /// <summary>The types whose name differs from the path by letter case, one typo, or a namespace that is left out.</summary>
    public IEnumerable<INamedTypeSymbol> Near(IReadOnlyList<NamePattern> path)
    {
        var name = path[path.Count - 1].Name;
        var written = path.Reverse().Select(part => part.Name).ToList();
        if (written is [_, var scope, ..])
        {
            // With one typo, either the name or the scope around it is right.
            _byScopeName ??= All.ToLookup(type => type.ContainingSymbol.Name, StringComparer.OrdinalIgnoreCase);
            return _byScopeName[scope]
                .Where(type => type.Name != name && Typos.IsNear(name, type.Name))
                .Concat(ByName[name])
                .Where(type => IsNear(written, Scopes(type)) && IsVisible(type));
        }

        if (!_nearNames.TryGetValue(name, out var types))
            _nearNames[name] = types = [.. All.Where(type => Typos.IsNear(name, type.Name) && IsVisible(type))];
        return types;
    }

    /// <summary>The extension methods that have this name and accept this receiver.</summary>
    public IEnumerable<IMethodSymbol> ExtensionMethods(string name, INamedTypeSymbol receiver) =>
        (_staticTypes ??= [.. All.Where(type => type.IsStatic && IsVisible(type))])
            .SelectMany(type => type.GetMembers(name))
            .OfType<IMethodSymbol>()
            .Where(method => method.IsExtensionMethod && method.ReduceExtensionMethod(receiver) is not null);

    /// <summary>The type, and then the types and namespaces around it.</summary>
    public static List<ISymbol> Scopes(INamedTypeSymbol type)
    {
        var scopes = new List<ISymbol>();
        for (
            ISymbol scope = type;
            scope is not INamespaceSymbol { IsGlobalNamespace: true };
            scope = scope.ContainingSymbol
        )
            scopes.Add(scope);
        return scopes;
    }

    private static bool IsNear(List<string> written, List<ISymbol> scopes)
    {
        var different = written
            .Zip(scopes, (name, scope) => (Written: name, Actual: scope.Name))
            .Where(pair => !pair.Written.Equals(pair.Actual, StringComparison.OrdinalIgnoreCase))
            .ToList();
        if (
            written.Count <= scopes.Count
            && (different is [] || (different is [var one] && Typos.IsNear(one.Written, one.Actual)))
        )
            return true;

        var matched = scopes.Aggregate(0, (count, scope) =>
            count < written.Count && scope.Name == written[count] ? count + 1 : count
        );
        return matched == written.Count && written[0] == scopes[0].Name;
    }

    /// <summary>Type parameters may be left out.</summary>
    private static bool Matches(NamePattern part, ISymbol symbol) =>
        part.Name == symbol.Name && (part.Arity == 0 || part.Arity == (symbol as INamedTypeSymbol)?.Arity);

    /// <summary>Prefers a full name to a short one, and then <c>Task</c> to <c>Task&lt;T&gt;</c> if <c>Task</c> is written.</summary>
    private static IEnumerable<INamedTypeSymbol> Closest(
        IEnumerable<INamedTypeSymbol> types,
        IReadOnlyList<NamePattern> path
    ) =>
        types
            .Prefer(type => Scopes(type).Count == path.Count)
            .Prefer(type =>
                path.Reverse()
                    .Zip(Scopes(type), (part, scope) => part.Arity == ((scope as INamedTypeSymbol)?.Arity ?? 0))
                    .All(same => same)
            );

    private bool IsVisible(INamedTypeSymbol type) =>
        SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, within ?? compilation.Assembly)
        || compilation.IsSymbolAccessibleWithin(type, compilation.Assembly);

    /// <summary>Lists only the assemblies that have the name. The compiler keeps their type names across edits.</summary>
    private INamedTypeSymbol[] Named(string name)
    {
        if (!_exactNames.TryGetValue(name, out var types))
        {
            var declaring = Assemblies.Where(assembly => assembly.TypeNames.Contains(name));
            _exactNames[name] = types = [
                .. declaring.SelectMany(assembly => TypesOf(assembly)[name]).OrderBy(type => Scopes(type).Count),
            ];
        }

        return types;
    }

    private ILookup<string, INamedTypeSymbol> TypesOf(IAssemblySymbol assembly) =>
        _byAssembly.TryGetValue(assembly, out var types)
            ? types
            : _byAssembly[assembly] = ListTypes([assembly]).ToLookup(type => type.Name);

    private IEnumerable<INamedTypeSymbol> ListTypes(IEnumerable<IAssemblySymbol> assemblies)
    {
        var scopes = new Queue<INamespaceOrTypeSymbol>(assemblies.Select(assembly => assembly.GlobalNamespace));
        while (scopes.Count > 0)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var scope = scopes.Dequeue();
            foreach (var inner in (scope as INamespaceSymbol)?.GetNamespaceMembers() ?? [])
                scopes.Enqueue(inner);
            foreach (var type in scope.GetTypeMembers())
            {
                scopes.Enqueue(type);
                yield return type;
            }
        }
    }
}
