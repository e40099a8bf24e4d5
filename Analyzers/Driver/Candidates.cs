using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Driver;

/// <summary>Picks the members and types to check.</summary>
internal static class Candidates
{
    /// <summary>The members of a file that may use an annotated member. Names pick them, and only those that they leave open are bound.</summary>
    public static IEnumerable<IMethodSymbol> Seeds(SyntaxTree tree, LoweringContext context)
    {
        var (contracts, root) = (context.Contracts, tree.GetRoot(context.Cancellation));
        if (!contracts.MayMatter(root))
            return [];

        var types = Declarations.TypesIn(root).FindAll(contracts.MayMatter);
        var members = types
            .SelectMany(type => type.Members)
            .Where(member => member is not BaseTypeDeclarationSyntax && contracts.MayMatter(member));
        return root.ChildNodes()
            .OfType<GlobalStatementSyntax>()
            .Take(1)
            .Concat(members)
            .Concat(types.Where(type => HeaderOf(type).Any(contracts.MayMatter)))
            .SelectMany(member =>
                context
                    .Index.MethodsOf(member)
                    .Where(method => contracts.MayAcquire(member) || UsesAnnotatedMember(method, context))
            );
    }

    /// <summary>The members of a group that a copy may reach, in the order of the source.</summary>
    public static IEnumerable<IMethodSymbol> Members(FileGroup group, LoweringContext context) =>
        group.Files.SelectMany(file => context.Index.InferredIn(file.Model.SyntaxTree));

    /// <summary>The types with owned fields. A derived type need not mention what it inherits.</summary>
    public static IEnumerable<INamedTypeSymbol> Owners(FileGroup group, LoweringContext context) =>
        Types(group, context).Where(type => context.Fields.OwnedBy(type).Count > 0);

    public static IEnumerable<INamedTypeSymbol> Types(FileGroup group, LoweringContext context) =>
        group
            .Files.SelectMany(file =>
                file.Types.Select(type => file.Model.GetDeclaredSymbol(type, context.Cancellation))
            )
            .OfType<INamedTypeSymbol>()
            .Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default);

    /// <summary>A name such as <c>Add</c> is in nearly every file, and seldom means the member of a trace.</summary>
    private static bool UsesAnnotatedMember(IMethodSymbol method, LoweringContext context) =>
        context.Contracts.For(method) != MemberContract.None
        || context.Callees.TryLower(method) is { } member
            && member
                .Functions.SelectMany(function => function.Code)
                .Any(instruction =>
                    instruction
                        is { Data: Acquisition or Accounting { IsDisposal: false } }
                            or { Op: OpCode.Measure or OpCode.Reserve }
                );

    /// <summary>The parts of a type's declaration that belong to its primary constructor.</summary>
    private static IEnumerable<SyntaxNode> HeaderOf(TypeDeclarationSyntax type) =>
        new SyntaxNode?[]
        {
            type.ParameterList,
            type.BaseList?.Types.FirstOrDefault() as PrimaryConstructorBaseTypeSyntax,
        }.OfType<SyntaxNode>();
}
