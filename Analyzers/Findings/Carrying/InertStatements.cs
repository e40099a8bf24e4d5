using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Findings.Carrying;

/// <summary>Finds the statements that no verdict depends on. They touch no buffer, field or code of the project, and change no variable.</summary>
/// <param name="model">The file.</param>
/// <param name="contracts">An annotation can give a meaning to any member of a library.</param>
/// <param name="cancellation">Ends the search.</param>
internal sealed class InertStatements(SemanticModel model, MemoryContracts? contracts, CancellationToken cancellation)
{
    private static readonly string[] s_harmlessTypes = ["Console", "Math", "DateTime", "DateTimeOffset", "Stopwatch"];

    /// <summary>Those in a lambda or a local function are left out, because they change what it captures.</summary>
    public IEnumerable<StatementSyntax> In(SyntaxNode body)
    {
        // A handler makes each call a way out, and an empty one has a meaning.
        if (body.DescendantNodes().OfType<TryStatementSyntax>().Any())
            return [];
        HashSet<string> used =
        [
            .. body.DescendantNodes().OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText),
        ];
        return body.DescendantNodes(node => node is not (ExpressionSyntax or LocalFunctionStatementSyntax))
            .OfType<StatementSyntax>()
            .Where(statement => statement.Parent is BlockSyntax && !MayHideIdiom(statement) && IsInert(statement));

        bool IsInert(StatementSyntax statement) =>
            statement switch
            {
                EmptyStatementSyntax => true,
                LocalDeclarationStatementSyntax local => !local.Declaration.Variables.Any(one =>
                    used.Contains(one.Identifier.ValueText)
                ) && HasOnlyInertParts(statement),
                ExpressionStatementSyntax { Expression: InvocationExpressionSyntax } => HasOnlyInertParts(statement),
                _ => false,
            };
    }

    /// <summary>The paths know a method that only returns a lambda, and one whose last statement throws.</summary>
    private static bool MayHideIdiom(StatementSyntax statement) =>
        statement.Parent is BlockSyntax { Parent: MethodDeclarationSyntax, Statements: var all } body
        && (
            all.Any(other => other is ReturnStatementSyntax { Expression: AnonymousFunctionExpressionSyntax })
            || (statement == all.Last() && body.DescendantNodes().OfType<ThrowStatementSyntax>().Any())
        );

    private static bool IsNumber(ITypeSymbol? type) =>
        type is { SpecialType: not SpecialType.System_Byte } && PlainTypes.IsScalar(type);

    private static bool IsPlain(ITypeSymbol? type) => IsNumber(type) || type?.SpecialType == SpecialType.System_String;

    private bool HasOnlyInertParts(StatementSyntax statement) =>
        model.GetOperation(statement, cancellation)?.DescendantsAndSelf().All(IsInertPart) == true;

    private bool IsInertPart(IOperation part) =>
        part switch
        {
            { ConstantValue.HasValue: true }
            or IExpressionStatementOperation
            or IVariableDeclarationGroupOperation
            or IVariableDeclarationOperation
            or IVariableInitializerOperation
            or IArgumentOperation { Parameter.RefKind: RefKind.None }
            or IInterpolatedStringOperation
            or IInterpolatedStringTextOperation
            or IInterpolationOperation => true,
            IVariableDeclaratorOperation { Symbol: { RefKind: RefKind.None } local } => IsPlain(local.Type),
            ILocalReferenceOperation => IsNumber(part.Type),
            IParameterReferenceOperation { Parameter: var parameter } => IsNumber(part.Type)
                && IsOwn(parameter, part.Syntax),
            IBinaryOperation { OperatorMethod: null }
            or IUnaryOperation { OperatorMethod: null }
            or IConversionOperation { OperatorMethod: null } => IsPlain(part.Type),
            IPropertyReferenceOperation { Instance: null, Property: var property } => IsPlain(part.Type)
                && (IsHarmless(property) || IsOfEnvironment(property)),
            IInvocationOperation { Instance: null, TargetMethod: var method } => IsHarmless(method)
                && (method.ReturnsVoid || IsPlain(part.Type)),
            _ => false,
        };

    /// <summary>The use of a primary constructor's parameter gives its type a field.</summary>
    private static bool IsOwn(IParameterSymbol parameter, SyntaxNode use) =>
        parameter.DeclaringSyntaxReferences is not [var declaration]
        || use.FirstAncestorOrSelf<MemberDeclarationSyntax>()!.Span.Contains(declaration.Span);

    private bool IsOfEnvironment(IPropertySymbol property) =>
        property.ContainingType.Name == nameof(Environment) && IsUnannotatedLibrary(property);

    private bool IsHarmless(ISymbol member) =>
        s_harmlessTypes.Contains(member.ContainingType.Name) && IsUnannotatedLibrary(member);

    private bool IsUnannotatedLibrary(ISymbol member) =>
        IsSystem(member.ContainingType)
        && !member.IsInSource()
        && (contracts is null || contracts.For(member) == MemberContract.None);
}
