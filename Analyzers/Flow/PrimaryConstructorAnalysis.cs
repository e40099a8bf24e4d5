using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Primary constructors that take a copy over and only look at it: no owned field begins with the parameter, and no member does more than read from it.
/// A primary constructor has no body to follow; a member that passes the parameter where it might be kept is given the benefit of the doubt.
/// </summary>
internal sealed class PrimaryConstructorAnalysis(AnalysisContext context)
{
    public IEnumerable<Finding> Analyze(FileGroup.File file)
    {
        var model = file.Model;
        foreach (var declaration in file.Types)
        {
            if (declaration is RecordDeclarationSyntax || declaration.ParameterList is not { Parameters.Count: > 0 } list || !context.Contracts.MayMatter(declaration))
                continue;
            foreach (var syntax in list.Parameters)
            {
                if (model.GetDeclaredSymbol(syntax, context.CancellationToken) is IParameterSymbol parameter && Dropped(declaration, parameter) is { } finding && !context.Graphs.HasErrors(declaration, context.CancellationToken))
                    yield return finding;
            }
        }
    }

    private Finding? Dropped(TypeDeclarationSyntax declaration, IParameterSymbol parameter)
    {
        if (context.Contracts.For(parameter.ContainingSymbol).Parameter(parameter.Ordinal).Owns is not { When: null } owned || (owned.Portion == MemoryPortion.None && !context.Contracts.HasReleaseHalf(parameter.Type)) ||
            !IsOnlyLookedAt(declaration, parameter))
        {
            return null;
        }

        var (kind, portion) = owned.Portion == MemoryPortion.None ? (FindingKind.NotReleasedOnEveryPath, MemoryPortion.All) : (FindingKind.NeverReported, owned.Portion);
        return new Finding(
            kind, parameter.Locations[0], parameter.Name, string.Empty, portion, string.Empty,
            ImmutableArray.Create(new PathStep(PathStepKind.Acquisition, parameter.Locations[0], "taken over here")),
            ImmutableDictionary<string, string?>.Empty
                .Add(FindingProperties.Portion, portion.ToString())
                .Add(FindingProperties.HasReleaseHalf, context.Contracts.HasReleaseHalf(parameter.Type) ? "true" : "false")
                .Add(FindingProperties.NothingReported, kind == FindingKind.NeverReported ? "true" : "false")
                .Add(FindingProperties.Local, parameter.Name));
    }

    private bool IsOnlyLookedAt(SyntaxNode declaration, IParameterSymbol parameter) =>
        (declaration is TypeDeclarationSyntax ? Declarations.Of(parameter.ContainingType) : new[] { declaration }.AsEnumerable()).All(part => context.Graphs.ModelOf(part.SyntaxTree) is var model &&
            Locals.NamesIn(part, parameter.Name).Where(name => SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(name, context.CancellationToken).Symbol, parameter))
                .All(name => model.GetOperation(name, context.CancellationToken) is { } reference && IsLook(reference)));

    /// <summary>Of the parameter of any constructor, such as that of the base, <c>: Job(batch)</c>.</summary>
    public bool IsOnlyLookedAt(IParameterSymbol passed) =>
        passed.OriginalDefinition is var parameter && parameter.ContainingSymbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(context.CancellationToken) is { } declaration &&
        declaration is not RecordDeclarationSyntax && IsOnlyLookedAt(declaration, parameter);

    private static bool IsItself(IOperation reference, IOperation value) => value == reference || (value is IConversionOperation conversion && IsItself(reference, conversion.Operand));

    /// <summary>The member owns some of what the parameter does: an unmarked one nothing, one for reported copies none of their bytes.</summary>
    private bool TakesOver(ISymbol member, IOperation reference) => context.Contracts.For(member).Owns is { } owns &&
        (owns.Portion != MemoryPortion.None || reference is not IParameterReferenceOperation { Parameter: var parameter } ||
         context.Contracts.For(parameter.ContainingSymbol).Parameter(parameter.Ordinal) is not { Owns.Portion: not MemoryPortion.None, Reports: null });

    /// <summary>Nothing comes back of what it is passed, and it is no collection that might be owned.</summary>
    public static bool OnlyBorrows(IMethodSymbol callee) => callee is { ReturnsVoid: true, MethodKind: MethodKind.Ordinary } && (!IsSystem(callee.ContainingType) || callee.ContainingType.Name is "Console" or "Debug" or "GC");

    /// <summary>The parameter is compared, or something of it is read that does not go to a report: <c>_count = batch.Count</c>.</summary>
    private bool IsLook(IOperation reference)
    {
        // What comes out of a collection is its copies.
        if (context.Shapes.Of(reference.Type).Kind is not (ShapeKind.Copy or ShapeKind.None) && reference.Parent is IMemberReferenceOperation { Member.Name: not ("Count" or "Length") } or IInvocationOperation)
            return false;
        var isRead = false;
        for (IOperation part = reference; part.Parent is { } parent; part = parent)
        {
            switch (parent)
            {
                case IMemberReferenceOperation member when member.Instance == part:
                    isRead = context.Contracts.For(member.Member) is { ReportsReceiver: null, ReleasesReceiver: false, SharesReceiver: false };
                    break;
                case IInvocationOperation call when call.Instance == part:
                    isRead = context.Contracts.For(call.TargetMethod) is { ReportsReceiver: null, ReleasesReceiver: false, SharesReceiver: false } && !Evaluator.IsPrivate(call.TargetMethod);
                    break;
                case IArgumentOperation { Parameter: { } passed, Parent: IInvocationOperation or IObjectCreationOperation }:
                    var contract = context.Contracts.For(passed.ContainingSymbol).Parameter(passed.Ordinal);
                    if (contract.Reports is not null || contract.Owns is not null || contract.Releases || Evaluator.IsPrivate(passed.ContainingSymbol))
                        return false;
                    isRead |= parent.Parent is IInvocationOperation { TargetMethod: var callee } && (callee.MethodKind == MethodKind.Constructor ? IsOnlyLookedAt(passed) : OnlyBorrows(callee));
                    break;
                case IFieldInitializerOperation { InitializedFields: [var field] }:
                    return isRead || (IsItself(reference, part) && !TakesOver(field, reference));
                case IPropertyInitializerOperation { InitializedProperties: [var property] }:
                    return isRead || (IsItself(reference, part) && !TakesOver(property, reference));
                case IConversionOperation or IParenthesizedOperation or IConditionalAccessOperation:
                    break;
                case IBinaryOperation or IIsPatternOperation { Pattern: IConstantPatternOperation or INegatedPatternOperation { Pattern: IConstantPatternOperation } }:
                    isRead = true;
                    break;
            }
        }

        return isRead;
    }
}
