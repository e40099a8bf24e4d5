using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Objects of types that everybody knows, in whose members a body counts: <c>var result = new Summary(); … result.Failed++; result.Bytes += batch.TotalBytes; … return result;</c>
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The numbers and flags of such an object begin with zero, with what the declaration says, or with what the record's parameters were passed.</summary>
    private void BeginCounting(IMethodSymbol constructor, Value instance, Passed[] arguments, SyntaxNode creation)
    {
        var isPositional = SyntaxOf(constructor, Context.CancellationToken) is RecordDeclarationSyntax { ParameterList: not null };
        if (constructor.ContainingType is not { TypeKind: TypeKind.Class, BaseType.SpecialType: SpecialType.System_Object, DeclaringSyntaxReferences.IsEmpty: false } type ||
            !(constructor.IsImplicitlyDeclared || isPositional) || S.Object<InstanceObject>(instance) is null || !IsForItself(creation))
        {
            return;
        }

        foreach (var field in FieldsOf(type).Where(field => (IsNumeric(field.Type) || IsFlag(field.Type)) && Contracts.For(Storing(field)) == MemberContract.None))
        {
            var passed = isPositional ? arguments.Where(argument => SymbolEqualityComparer.Default.Equals(PropertyOf(constructor.Parameters[argument.Ordinal]), Storing(field))).Select(argument => argument.Value).FirstOrDefault() : null;
            if ((passed ?? BeginningOf(field)) is { } value)
                S.Set(Variable.Of(instance, Storing(field)), value);
        }
    }

    /// <summary>A local has the object, and the body does nothing with it but use its members, replace it and return it: nobody else sets them.</summary>
    private static bool IsForItself(SyntaxNode creation) =>
        Locals.Given(creation) is { } local && local.FirstAncestorOrSelf<MemberDeclarationSyntax>() is { } member &&
        member.DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == local.Identifier.ValueText).All(use => use.Used.Parent switch
        {
            MemberAccessExpressionSyntax access => access.Expression != use || !use.Ancestors().TakeWhile(around => around != member).Any(around => around is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax),
            AssignmentExpressionSyntax write => write.Left == use,
            ReturnStatementSyntax or WithExpressionSyntax => true,
            _ => false,
        });
}
