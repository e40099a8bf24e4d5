using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Tells whether other members of the class can run in the middle of some code, and change its fields.</summary>
internal static class Reentrancy
{
    /// <summary>Any call into the program may lead back. A cache's lender and a .NET member without a delegate are presumed not to.</summary>
    public static bool MayRunIn(Fault fault, SyntaxNode code) =>
        code.DescendantNodesAndSelf()
            .Any(node =>
                node is AwaitExpressionSyntax or YieldStatementSyntax
                || node is ThisExpressionSyntax { Parent: not MemberAccessExpressionSyntax }
                || (node is ExpressionSyntax use && MayCallBack(fault, fault.SymbolOf(use)))
            );

    private static bool MayCallBack(Fault fault, ISymbol? member) =>
        member switch
        {
            IMethodSymbol { ContainingType.TypeKind: TypeKind.Delegate } => true,
            IMethodSymbol
            {
                MethodKind: MethodKind.Constructor or MethodKind.AnonymousFunction or MethodKind.BuiltinOperator
            } => false,
            IPropertySymbol property when property.IsAutomatic() => false,
            IMethodSymbol or IPropertySymbol => !member.IsLibrary()
                && fault.Source.Contracts.For(member)
                    is { Lends: false, Tracks: null, Reports: false, Releases: false },
            _ => false,
        };
}
