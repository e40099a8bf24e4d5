using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Recognizes an assignment to a key that a lookup has just missed. It replaces nothing.</summary>
internal static class MissingKeys
{
    public static bool IsKnown(Fault fault, CollectionChange assignment)
    {
        if (
            assignment is not { HasKeys: true, Key: IdentifierNameSyntax name, Node.Parent: StatementSyntax statement }
            || CollectionChanges.IsConcurrent(assignment.Store.HeldType())
        )
            return false;
        var branch = statement.Parent as BlockSyntax ?? statement;
        if (branch.Parent is not IfStatementSyntax test || fault.SymbolOf(name) is not { } key)
            return false;
        var uses = Substitution.UsesOf(fault, assignment.Store).Where(test.Contains).ToList();
        var keepsKey =
            Substitution.IsVariable(fault, key) && !Substitution.UsesOf(fault, key).Any(Assignments.MayBeWritten);
        // Another member of the class could add the key in between.
        return keepsKey && uses is [var lookup, _] && IsMiss(lookup) && !Reentrancy.MayRunIn(fault, branch);

        bool IsMiss(ExpressionSyntax use) =>
            use.Parent
                is MemberAccessExpressionSyntax
                {
                    Parent: InvocationExpressionSyntax { ArgumentList.Arguments: [var sought, ..] } call
                }
            && (fault.SymbolOf(call) as IMethodSymbol)?.TestsKey() == true
            && SymbolFacts.Same(fault.SymbolOf(sought.Expression), key)
            && Surroundings.Widened(call, value: false) == (test.Condition, true);
    }
}
