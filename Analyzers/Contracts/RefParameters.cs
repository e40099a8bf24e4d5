using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>An owning <c>ref</c> parameter takes the caller's copy and leaves one in its place.</summary>
internal static class RefParameters
{
    /// <summary>Adds the half of that contract which the attributes do not state.</summary>
    public static MemberContract Complete(ISymbol member, MemberContract contract) =>
        member is IMethodSymbol method
        && contract != MemberContract.None
        && method.Parameters.Any(parameter => parameter.RefKind == RefKind.Ref)
            ? contract with
            {
                Parameters =
                [
                    .. method.Parameters.Select(parameter =>
                        Complete(parameter, contract.Parameter(parameter.Ordinal))
                    ),
                ],
            }
            : contract;

    private static MemoryMarks Complete(IParameterSymbol parameter, MemoryMarks stated) =>
        stated switch
        {
            _ when parameter.RefKind != RefKind.Ref => stated,
            { Tracks: { } tracks, Owns: null } => stated with { Owns = tracks },
            { Owns: { When: null } owns, Tracks: null } when MayReplace(parameter) => stated with { Tracks = owns },
            _ => stated,
        };

    // A method that only clears the variable, or takes a struct by reference to avoid copying it, leaves nothing to own.
    private static bool MayReplace(IParameterSymbol parameter) =>
        parameter.ContainingSymbol
            is not {
                IsAbstract: false,
                IsVirtual: false,
                IsOverride: false,
                DeclaringSyntaxReferences: [var declaration]
            }
        || declaration
            .GetSyntax()
            .DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Any(name =>
                name.Identifier.ValueText == parameter.Name
                && name.Parent switch
                {
                    AssignmentExpressionSyntax assignment => assignment.Left == name && !IsDefault(assignment.Right),
                    ArgumentSyntax { Parent: TupleExpressionSyntax } => true,
                    ArgumentSyntax { Parent: ArgumentListSyntax call } argument => !argument.RefKindKeyword.IsKind(
                        SyntaxKind.None
                    )
                        && !parameter.Type.IsValueType
                        && !call.Arguments.Any(other => IsDefault(other.Expression)),
                    _ => false,
                }
            );

    private static bool IsDefault(ExpressionSyntax value) =>
        value.GetFirstToken().Kind() is SyntaxKind.NullKeyword or SyntaxKind.DefaultKeyword;
}
