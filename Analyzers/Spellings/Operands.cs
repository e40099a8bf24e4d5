using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Spellings;

/// <summary>Reads operations as <see cref="Expressions"/> reads their syntax.</summary>
internal static class Operands
{
    extension(IOperation operand)
    {
        /// <summary>What is passed or converted; and of a local that is set where it is declared and never again, what it is set to.</summary>
        /// <param name="model">The model of the operand's file.</param>
        public IOperation MeantIn(SemanticModel model) => operand switch
        {
            IArgumentOperation argument => argument.Value.MeantIn(model),
            IConversionOperation { IsImplicit: true, OperatorMethod: null } conversion => conversion.Operand.MeantIn(model),
            ILocalReferenceOperation { Syntax: ExpressionSyntax name } when name.Meant != name && model.GetOperation(name.Meant) is { } value => value.MeantIn(model),
            _ => operand,
        };
    }
}
