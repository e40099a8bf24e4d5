using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings.Holding;

/// <summary>Finds the code by which a project uses a part of another one, as a host registers a service.</summary>
internal sealed class ProjectUses(Compilation user, CancellationToken cancellation)
{
    private readonly Lazy<ILookup<string, SimpleNameSyntax>> _names = new(() =>
        user
            .SyntaxTrees.Where(file => !GeneratedCode.Is(file))
            .SelectMany(file => file.GetRoot(cancellation).DescendantNodes().OfType<SimpleNameSyntax>())
            .ToLookup(name => name.Identifier.ValueText)
    );

    /// <summary>The first use of a type around the place, or else of anything in the project that has it. Null if there is none.</summary>
    public Location? NearestTo(Location place, Compilation owner)
    {
        var ofType = place
            .SourceTree!.GetRoot(cancellation)
            .FindNode(place.SourceSpan)
            .AncestorsAndSelf()
            .OfType<TypeDeclarationSyntax>()
            .SelectMany(type => _names.Value[type.Identifier.ValueText]);
        var ofProject = _names
            .Value.Where(uses => owner.ContainsSymbolsWithName(uses.Key, SymbolFilter.TypeAndMember, cancellation))
            .SelectMany(uses => uses);
        return ofType.Concat(ofProject).FirstOrDefault(IsDeclaredByOwner)?.GetLocation();

        bool IsDeclaredByOwner(SimpleNameSyntax name) =>
            user.GetSemanticModel(name.SyntaxTree).GetSymbolInfo(name, cancellation).Symbol
                is { } symbol
                    and not INamespaceSymbol
            && symbol.ContainingAssembly?.Name == owner.AssemblyName;
    }
}
