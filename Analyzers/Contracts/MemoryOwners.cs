using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts.Gate;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>The convention for <c>IMemoryOwner&lt;T&gt;</c>: whoever gets one from an allocator must dispose it.</summary>
internal static class MemoryOwners
{
    public const string TypeName = "IMemoryOwner";
    private const string MetadataName = TypeName + "`1";

    private static readonly ConditionalWeakTable<MetadataId, List<string>> s_inMetadata = new();

    public static bool IsOne(ITypeSymbol? type) => type is { MetadataName: MetadataName } && IsSystem(type);

    /// <summary>
    /// Whether a call returns a new owner, although its body cannot be seen. A property, and a lookup that returns its type argument,
    /// give out an owner that somebody else keeps.
    /// </summary>
    public static bool IsAllocator(IMethodSymbol method, bool hasSource) =>
        method.MethodKind == MethodKind.DelegateInvoke
            ? IsOne(ResultTypes.Of(method))
            : method.AssociatedSymbol is null
                && (method.IsAbstract || !hasSource)
                && IsOne(ResultTypes.Of(method.OriginalDefinition));

    /// <summary>Adds the names by which a body can call an allocator. Nothing in the project is bound to find them.</summary>
    public static AnnotatedNames AddNames(AnnotatedNames names, Compilation compilation)
    {
        names.Add(TypeName, MentionRole.Copy | MentionRole.Type);
        foreach (var member in compilation.SyntaxTrees.SelectMany(DeclarationsIn))
        {
            // Inference finds the callers of a method that has a body.
            if (
                member
                is not (
                    MethodDeclarationSyntax { Body: not null }
                    or MethodDeclarationSyntax { ExpressionBody: not null }
                )
            )
                Add(names, member);
        }

        foreach (var reference in compilation.References)
        {
            foreach (
                var member in (reference as CompilationReference)?.Compilation.SyntaxTrees.SelectMany(DeclarationsIn)
                    ?? []
            )
                Add(names, member);
            if (
                reference is PortableExecutableReference file
                && compilation.GetAssemblyOrModuleSymbol(file) is IAssemblySymbol assembly
            )
                s_inMetadata
                    .GetValue(file.GetMetadataId(), _ => NamesIn(assembly, file))
                    .ForEach(name => names.Add(name, MentionRole.Copy));
        }

        return names;
    }

    private static void Add(AnnotatedNames names, MemberDeclarationSyntax member)
    {
        if (member is DelegateDeclarationSyntax type)
            names.Add(type.Identifier.ValueText, MentionRole.Copy | MentionRole.Delegate);
        else
            Mentions.NamesOf(member).ToList().ForEach(name => names.Add(name, MentionRole.Copy));
    }

    /// <summary>The methods and delegate types that return an owner, and the fields and properties that hold such a <c>Func</c>.</summary>
    private static IEnumerable<MemberDeclarationSyntax> DeclarationsIn(SyntaxTree tree) =>
        from token in Mentions.TokensOf(tree, TypeName)
        let member = Mentions.MemberAround(token)
        where ResultOf(member)?.Span.Contains(token.Span) == true
        select member;

    private static TypeSyntax? ResultOf(MemberDeclarationSyntax? member) =>
        member switch
        {
            MethodDeclarationSyntax method => method.ReturnType,
            DelegateDeclarationSyntax type => type.ReturnType,
            FieldDeclarationSyntax field => ResultOfFunc(field.Declaration.Type),
            PropertyDeclarationSyntax property => ResultOfFunc(property.Type),
            _ => null,
        };

    private static TypeSyntax? ResultOfFunc(TypeSyntax type) =>
        type.DescendantNodesAndSelf().OfType<GenericNameSyntax>().FirstOrDefault()
            is { Identifier.ValueText: "Func" } function
            ? function.TypeArgumentList.Arguments.Last()
            : null;

    /// <summary>Few assemblies refer to the type, and only their members are read.</summary>
    private static List<string> NamesIn(IAssemblySymbol assembly, PortableExecutableReference file)
    {
        var modules = (file.GetMetadata() as AssemblyMetadata)?.GetModules() ?? [];
        var refersToType = modules
            .Select(module => module.GetMetadataReader())
            .Any(reader =>
                reader.TypeReferences.Any(type =>
                    reader.StringComparer.Equals(reader.GetTypeReference(type).Name, MetadataName)
                )
            );
        return refersToType ? [.. AllocatorsIn(assembly.GlobalNamespace).Select(method => method.Name).Distinct()] : [];
    }

    private static IEnumerable<IMethodSymbol> AllocatorsIn(INamespaceOrTypeSymbol container) =>
        container
            .GetMembers()
            .SelectMany(member =>
                member switch
                {
                    INamespaceOrTypeSymbol inner => AllocatorsIn(inner),
                    IMethodSymbol method when IsAllocator(method, hasSource: false) => [method],
                    _ => [],
                }
            );
}
