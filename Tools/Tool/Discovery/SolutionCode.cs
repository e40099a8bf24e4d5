using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Discovery;

/// <summary>The code that is searched for caches: no tests, and no generated files. A body is bound when it is first needed.</summary>
internal sealed class SolutionCode
{
    private readonly Dictionary<ISymbol, LoadedProject> _projects = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, IOperation[]> _bodies = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<SyntaxTree, SemanticModel> _files = [];

    /// <param name="targets">Of a project's frameworks, the first stands for it.</param>
    public SolutionCode(IEnumerable<LoadedProject> targets)
    {
        var selected = targets
            .DistinctBy(project => project.Path)
            .Select(project => (Input: UnlinkedProject.Analyzed(project.Compilation, project.Options), project))
            .Where(pair => !pair.Input.IsTest)
            .ToDictionary();
        var below = UnlinkedProject.LoadedBelow([.. selected.Keys], ReferenceManifest.Empty);
        var linked = Linker.Link([.. selected.Keys, .. below], default);
        Shapes = new(linked.Select(project => new SourceProject(project.Compilation, null, IsTest: false)));
        foreach (var (input, compilation, _) in linked.Where(project => project.Input.IsAnalyzed))
        {
            _projects[compilation.Assembly] = selected[input];
            foreach (var file in compilation.SyntaxTrees.Where(file => !GeneratedCode.Is(file)))
                _files[file] = compilation.GetSemanticModel(file);
        }

        Types =
        [
            .. Files
                .SelectMany(file =>
                    Declarations.TypesIn(file.SyntaxTree.GetRoot()).Select(type => file.GetDeclaredSymbol(type))
                )
                .Distinct(SymbolEqualityComparer.Default)
                .OfType<INamedTypeSymbol>(),
        ];
    }

    public ShapeTable Shapes { get; }

    public IReadOnlyList<INamedTypeSymbol> Types { get; }

    public IEnumerable<SemanticModel> Files => _files.Values;

    /// <summary>The type's own fields, automatic properties and captured parameters.</summary>
    public static IEnumerable<(ISymbol Symbol, ITypeSymbol Type)> FieldsOf(INamedTypeSymbol type)
    {
        var declared =
            from field in type.GetMembers().OfType<IFieldSymbol>()
            where !field.IsConst && (field.AssociatedSymbol is IPropertySymbol || !field.IsImplicitlyDeclared)
            select (field.AssociatedSymbol ?? field, field.Type);
        var captured =
            from constructor in type.IsRecord ? [] : type.InstanceConstructors
            where constructor.DeclaringSyntaxReferences.Any(source => source.GetSyntax() is TypeDeclarationSyntax)
            from parameter in constructor.Parameters
            select ((ISymbol)parameter, parameter.Type);
        return declared.Concat(captured);
    }

    /// <summary>Null for a symbol of a library, or of a project that is not searched.</summary>
    public LoadedProject? ProjectOf(ISymbol symbol) => _projects.GetValueOrDefault(symbol.ContainingAssembly ?? symbol);

    /// <summary>The node must be in one of the <see cref="Files"/>.</summary>
    public SemanticModel ModelOf(SyntaxNode node) => _files[node.SyntaxTree];

    /// <summary>Null for a node that is no operation, or not in the searched code.</summary>
    public IOperation? OperationOf(SyntaxNode node) => _files.GetValueOrDefault(node.SyntaxTree)?.GetOperation(node);

    /// <summary>The method itself, and those that override or implement it.</summary>
    public IEnumerable<IMethodSymbol> ImplementationsOf(IMethodSymbol method) =>
        Shapes
            .SubtypesOf(method.ContainingType)
            .SelectMany(type => type.GetMembers(method.Name).OfType<IMethodSymbol>())
            .Where(other => BaseMembers.Of(other).Contains(method.OriginalDefinition, SymbolEqualityComparer.Default))
            .Prepend(method.OriginalDefinition);

    /// <summary>A method, or a member that it implements, with the type arguments of each call.</summary>
    public IEnumerable<IMethodSymbol> CallsOf(IMethodSymbol method) =>
        from file in Files
        from name in Mentions
            .TokensOf(file.SyntaxTree, method.Name)
            .Select(word => word.Parent)
            .OfType<SimpleNameSyntax>()
        let called = file.GetSymbolInfo(name).Symbol as IMethodSymbol
        where called is not null && method.SelfAndOverridden().Any(own => SymbolFacts.Same(own, called))
        select called.GetConstructedReducedFrom() ?? called;

    /// <summary>All operations of a method, with those of its lambdas. Empty if it has no body in the searched code.</summary>
    public IOperation[] BodyOf(IMethodSymbol method) =>
        _bodies.GetOrCompute(method.OriginalDefinition, definition =>
            [
                .. from source in definition.DeclaringSyntaxReferences
                from operation in OperationOf(source.GetSyntax()).DescendantsAndSelf()
                select operation,
            ]
        );
}
