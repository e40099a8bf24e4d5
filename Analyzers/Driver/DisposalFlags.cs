using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Driver;

/// <summary>Finds the flags, such as <c>_disposed</c>, that only a disposal sets. They are zero when the first one starts.</summary>
internal static class DisposalFlags
{
    public static IEnumerable<IFieldSymbol> Of(INamedTypeSymbol type, LoweringContext context) =>
        type.SelfAndBases()
            .Where(part => context.Project.HasSource(part))
            .SelectMany(part => part.OriginalDefinition.GetMembers())
            .OfType<IFieldSymbol>()
            .Where(flag =>
                flag
                    is {
                        IsStatic: false,
                        DeclaredAccessibility: Accessibility.Private,
                        Type.SpecialType: SpecialType.System_Boolean or SpecialType.System_Int32,
                        DeclaringSyntaxReferences: [var declaration]
                    }
                && declaration.GetSyntax(context.Cancellation)
                    is VariableDeclaratorSyntax
                    {
                        Initializer: null or { Value: LiteralExpressionSyntax { Token.Value: false or 0 } }
                    }
                && WritersOf(flag, context) is { Count: > 0 } writers
                && writers.TrueForAll(member =>
                    member is MethodDeclarationSyntax { Identifier.ValueText: "Dispose" or "DisposeAsync" }
                )
            );

    private static List<MemberDeclarationSyntax> WritersOf(IFieldSymbol flag, LoweringContext context) =>
        [
            .. context
                .NamesAround(flag)
                .Mentioning(flag.Name)
                .Where(member => Assignments.NamesIn(member).Contains(flag.Name)),
        ];
}
