using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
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
                .Where(member =>
                    member
                        .DescendantNodes()
                        .OfType<IdentifierNameSyntax>()
                        .Any(name => name.Identifier.ValueText == flag.Name && MayBeWritten(name))
                ),
        ];

    private static bool MayBeWritten(ExpressionSyntax use) =>
        use.Parent switch
        {
            MemberAccessExpressionSyntax or MemberBindingExpressionSyntax or ParenthesizedExpressionSyntax =>
                MayBeWritten((ExpressionSyntax)use.Parent),
            AssignmentExpressionSyntax assignment => assignment.Left == use,
            ArgumentSyntax argument => argument.Parent is TupleExpressionSyntax
                || !argument.RefKindKeyword.IsKind(SyntaxKind.None),
            PrefixUnaryExpressionSyntax unary => !unary.IsKind(SyntaxKind.LogicalNotExpression),
            var other => other is PostfixUnaryExpressionSyntax or RefExpressionSyntax,
        };
}
