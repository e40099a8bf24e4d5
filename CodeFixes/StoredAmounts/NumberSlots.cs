using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.CodeFixes.StoredAmounts;

/// <summary>Tells which slot the code of one file reads a number from, or stores it in.</summary>
/// <remarks>
/// A slot is a variable, a field, a property, an element of a tuple type, the result of a method, or a collection of numbers.
/// All objects of a type share its slots.
/// </remarks>
internal sealed class NumberSlots(SemanticModel model, CancellationToken cancellationToken)
{
    /// <summary>Whether the code has a number as its value, or declares a variable that gets one from elsewhere.</summary>
    public bool IsNumber(SyntaxNode code) =>
        code switch
        {
            SingleVariableDesignationSyntax or ForEachStatementSyntax => DeclaredBy(code) is ILocalSymbol local
                && NumericTypes.IsNumeric(local.Type),
            ExpressionSyntax and not DeclarationExpressionSyntax => OperationOf(code) is { Type: { } type }
                && NumericTypes.IsNumeric(ResultTypes.Awaited(type))
                || code is ParenthesizedExpressionSyntax or CheckedExpressionSyntax && code.ChildNodes().Any(IsNumber),
            _ => false,
        };

    /// <summary>Null if the code computes its number, or is only assigned to.</summary>
    public ISymbol? ReadBy(SyntaxNode code) =>
        code switch
        {
            ForEachStatementSyntax loop => CollectionOf(OperationOf(loop.Expression)),
            SingleVariableDesignationSyntax { Parent: DeclarationExpressionSyntax declaration } => SourceOf(
                declaration
            ),
            SingleVariableDesignationSyntax { Parent: ParenthesizedVariableDesignationSyntax all } name => PartOf(
                all.Parent!,
                all.Variables.IndexOf(name)
            ),
            SingleVariableDesignationSyntax
            {
                Parent.Parent: SubpatternSyntax { Parent: PositionalPatternClauseSyntax all } part
            } => PartOf((OperationOf(all.Parent!) as IPatternOperation)?.NarrowedType, all.Subpatterns.IndexOf(part)),
            ExpressionSyntax { Parent: ArgumentSyntax } target when Assignments.MayBeWritten(target) => SourceOf(
                target
            ),
            ExpressionSyntax value when !Assignments.MayBeWritten(value) => SlotOf(OperationOf(value)),
            _ => null,
        };

    /// <summary>Null if the number is not stored, or goes to code without a known body.</summary>
    public ISymbol? WrittenBy(SyntaxNode code)
    {
        if (code is not ExpressionSyntax value)
            return DeclaredBy(code);
        if (Assignments.MayBeWritten(value))
            return value.Parent is ArgumentSyntax ? SlotOf(OperationOf(value)) : null;
        if (NumberUpdate.With(value) is { } update)
            return SlotOf(OperationOf(update.Target));

        return value.Parent switch
        {
            EqualsValueClauseSyntax { Parent: { } variable } => Normalized(DeclaredBy(variable)),
            AssignmentExpressionSyntax assignment => SlotOf(OperationOf(assignment.Left)),
            AnonymousObjectMemberDeclaratorSyntax member => DeclaredBy(member),
            ArgumentSyntax { Parent: TupleExpressionSyntax tuple } element => ElementWrittenBy(
                tuple,
                tuple.Arguments.IndexOf(element)
            ),
            ArgumentSyntax argument => WrittenBy(OperationOf(argument) as IArgumentOperation),
            ReturnStatementSyntax or ArrowExpressionClauseSyntax => ResultOf(
                model.GetEnclosingSymbol(value.SpanStart, cancellationToken) as IMethodSymbol
            ),
            _ => null,
        };
    }

    /// <summary>The field or local that a collection of numbers is read from, also through a channel's reader or a dictionary's values.</summary>
    private static ISymbol? CollectionOf(IOperation? collection) =>
        collection switch
        {
            IConversionOperation conversion => CollectionOf(conversion.Operand),
            IPropertyReferenceOperation { Instance: { } whole } part when part.Property.IsLibrary() => CollectionOf(
                whole
            ),
            IInvocationOperation call when call.TargetMethod.IsLibrary() => CollectionOf(ReceiverOf(call)),
            { Type: { } type } when type.IsKnownCollection() => VariableOf(collection),
            _ => null,
        };

    private static IOperation? ReceiverOf(IInvocationOperation call) =>
        call.Instance ?? (call.TargetMethod.IsExtensionMethod ? call.Arguments[0].Value : null);

    private static ISymbol? SlotOf(IOperation? value) =>
        value switch
        {
            IFieldReferenceOperation { Field: { ContainingType.IsTupleType: true } element } => ElementOf(
                element.ContainingType,
                element
                    .ContainingType.TupleElements.Select(one => one.CorrespondingTupleField)
                    .ToList()
                    .FindIndex(one => one?.Name == element.CorrespondingTupleField?.Name)
            ),
            IPropertyReferenceOperation { Property: var property } access when property.IsLibrary() =>
                property.IsIndexer ? CollectionOf(access.Instance) : null,
            IInvocationOperation call when call.TargetMethod.IsLibrary() => call.TargetMethod.Name
                == nameof(Interlocked.Read)
            && call.Arguments is [var number]
                ? SlotOf(number.Value)
            : ReturnsElements(call.TargetMethod) ? CollectionOf(ReceiverOf(call))
            : null,
            IInvocationOperation call => ResultOf(call.TargetMethod),
            _ => VariableOf(value),
        };

    /// <summary>A count is no element, and a sum with a selector is made of what that selects.</summary>
    private static bool ReturnsElements(IMethodSymbol method) =>
        method is { Name: nameof(Enumerable.Sum), Parameters: [_] }
        || ResultTypes.Awaited(method.OriginalDefinition.ReturnType) is ITypeParameterSymbol;

    private static ISymbol? VariableOf(IOperation? value) => Normalized(value.Referenced());

    private static ISymbol? WrittenBy(IArgumentOperation? argument)
    {
        if (argument?.Parameter is not { ContainingSymbol: IMethodSymbol callee } parameter)
            return null;
        if (CollectionMembers.RoleOf(parameter) == ArgumentRole.Element)
            return CollectionOf(ReceiverOf((IInvocationOperation)argument.Parent!));
        return HasKnownBody(callee) ? Normalized(parameter) : null;
    }

    private static ISymbol? ResultOf(IMethodSymbol? method) =>
        method is not null && HasKnownBody(method)
            ? (method.AssociatedSymbol ?? method.Definition()).OriginalDefinition
            : null;

    private static bool HasKnownBody(IMethodSymbol method) =>
        method.IsInSource()
        && method.MethodKind is not (MethodKind.AnonymousFunction or MethodKind.DelegateInvoke)
        && !method.IsPolymorphic();

    /// <summary>A parameter of a positional record is its property.</summary>
    private static ISymbol? Normalized(ISymbol? variable) =>
        (
            variable is IParameterSymbol { ContainingType.IsRecord: true, Locations: [var place] }
                ? variable
                    .ContainingType.GetMembers(variable.Name)
                    .FirstOrDefault(member => member.Locations.Contains(place))
                    ?? variable
                : variable
        )?.OriginalDefinition;

    /// <summary>Tuples that differ only in their names are one type.</summary>
    private static IFieldSymbol? ElementOf(ITypeSymbol? type, int index) =>
        type is INamedTypeSymbol { IsTupleType: true } tuple
            ? (tuple.TupleUnderlyingType ?? tuple).TupleElements.ElementAtOrDefault(index)
            : null;

    /// <summary>In <c>(Entries, Bytes) = (entries, bytes)</c>, each value goes straight to its variable.</summary>
    private ISymbol? ElementWrittenBy(TupleExpressionSyntax tuple, int index) =>
        tuple.Parent is AssignmentExpressionSyntax { Left: TupleExpressionSyntax targets }
        && SlotOf(OperationOf(targets.Arguments[index].Expression)) is { } variable
            ? variable
            : ElementOf(model.GetTypeInfo(tuple, cancellationToken).ConvertedType, index);

    /// <summary>Where an <c>out</c> argument, or a part of a deconstruction, gets its number.</summary>
    private ISymbol? SourceOf(ExpressionSyntax target) =>
        target.Parent switch
        {
            ArgumentSyntax { Parent: TupleExpressionSyntax tuple } part => PartOf(tuple, tuple.Arguments.IndexOf(part)),
            ArgumentSyntax output
                when OperationOf(output) is IArgumentOperation { Parent: IInvocationOperation call } argument =>
                call.TargetMethod.IsLibrary() ? CollectionOf(ReceiverOf(call)) : WrittenBy(argument),
            _ => null,
        };

    private ISymbol? PartOf(SyntaxNode targets, int index)
    {
        var whole = targets.Parent switch
        {
            AssignmentExpressionSyntax assignment => model.GetTypeInfo(assignment.Right, cancellationToken).Type,
            ForEachVariableStatementSyntax loop => model.GetForEachStatementInfo(loop).ElementType,
            _ => null,
        };
        return PartOf(whole, index);
    }

    private ISymbol? PartOf(ITypeSymbol? whole, int index)
    {
        return whole is INamedTypeSymbol { IsRecord: true } record
            ? Normalized(record.InstanceConstructors.FirstOrDefault(IsPrimary)?.Parameters.ElementAtOrDefault(index))
            : ElementOf(whole, index);

        bool IsPrimary(IMethodSymbol constructor) =>
            constructor.DeclaringSyntaxReferences.Any(code =>
                code.GetSyntax(cancellationToken) is TypeDeclarationSyntax
            );
    }

    private IOperation? OperationOf(SyntaxNode code) => model.GetOperation(code, cancellationToken);

    private ISymbol? DeclaredBy(SyntaxNode code) => model.GetDeclaredSymbol(code, cancellationToken);
}
