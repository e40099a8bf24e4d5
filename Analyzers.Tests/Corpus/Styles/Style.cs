using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Another way to write the same program, as another author, or a clean-up in an IDE, would.</summary>
/// <param name="Name">How the runner and listings call it.</param>
/// <param name="Apply">The program of the model's tree in this style; a node that is equivalent to its root where the style has nothing to change.</param>
internal sealed record Style(string Name, Func<SemanticModel, SyntaxNode> Apply)
{
    /// <summary>All styles. Those of a list are applied one after the other; those of different lists may undo each other.</summary>
    public static readonly IReadOnlyList<Style[]> Lists =
    [
        [
            new("ExplicitTypes", NameStyles.ExplicitTypes),
            new("ThisQualified", NameStyles.ThisQualified),
            new("Braced", StatementStyles.Braced),
            new("BlockBodies", StatementStyles.BlockBodies),
            new("UsingBlocks", StatementStyles.UsingBlocks),
            new("StepsAdded", ExpressionStyles.StepsAdded),
            new("NullOperators", ExpressionStyles.NullOperators),
            new("StatementsAdded", StatementStyles.StatementsAdded),
            new("TypePerFile", FileStyles.TypePerFile),
        ],
        [
            new("Renamed", NameStyles.Renamed),
            new("Unbraced", StatementStyles.Unbraced),
            new("StepsPrefixed", ExpressionStyles.StepsPrefixed),
            new("AssignmentsSpelled", ExpressionStyles.AssignmentsSpelled),
            new("NullPatterns", ExpressionStyles.NullPatterns),
            new("ComparisonsMirrored", ExpressionStyles.ComparisonsMirrored),
            new("MemberPerFile", FileStyles.MemberPerFile),
        ],
        [
            new("ArgumentsNamed", NameStyles.ArgumentsNamed),
            new("ArgumentsInLocals", StatementStyles.ArgumentsInLocals),
            new("ConditionsInLocals", StatementStyles.ConditionsInLocals),
            new("ResultsInLocals", StatementStyles.ResultsInLocals),
            new("IfsInverted", BranchStyles.IfsInverted),
            new("ForEachCounted", LoopStyles.ForEachCounted),
        ],
        [
            new("AwaitsConfigured", ExpressionStyles.AwaitsConfigured),
            new("MethodGroupsAsLambdas", ExpressionStyles.MethodGroupsAsLambdas),
            new("LambdasParenthesized", ExpressionStyles.LambdasParenthesized),
            new("CreationsShortened", ExpressionStyles.CreationsShortened),
            new("NullOperatorsAsIfs", BranchStyles.NullOperatorsAsIfs),
            new("ConditionalsAsIfs", BranchStyles.ConditionalsAsIfs),
            new("AndsNested", BranchStyles.AndsNested),
            new("GuardsWithElse", BranchStyles.GuardsWithElse),
            new("BoundsInLocals", LoopStyles.BoundsInLocals),
        ],
        [
            new("FieldsAsProperties", NameStyles.FieldsAsProperties),
            new("DeclarationsSplit", StatementStyles.DeclarationsSplit),
            new("ForsAsWhiles", LoopStyles.ForsAsWhiles),
            new("StatementsLogged", StatementStyles.StatementsLogged),
        ],
        [
            new("Locked", BodyStyles.Locked),
            new("LoggedAtEnd", BodyStyles.LoggedAtEnd),
            new("InLambdas", BodyStyles.InLambdas),
            new("InLocalFunctions", BodyStyles.InLocalFunctions),
            new("InHelpers", BodyStyles.InHelpers),
        ],
        [
            new("CopiesByHelpers", HelperStyles.CopiesByHelpers),
            new("ReportsByHelpers", HelperStyles.ReportsByHelpers),
        ],
        [
            new("LoopsInHelpers", HelperStyles.LoopsInHelpers),
            new("LoopsInLocalFunctions", HelperStyles.LoopsInLocalFunctions),
        ],
        [
            new("BranchesInHelpers", HelperStyles.BranchesInHelpers),
            new("BranchesInLocalFunctions", HelperStyles.BranchesInLocalFunctions),
            new("ResultsByHelpers", BodyStyles.ResultsByHelpers),
        ],
        [
            new("ConditionsByHelpers", HelperStyles.ConditionsByHelpers),
            new("NumbersByHelpers", HelperStyles.NumbersByHelpers),
        ],
    ];

    public static IEnumerable<Style> All => Lists.SelectMany(list => list);
}
