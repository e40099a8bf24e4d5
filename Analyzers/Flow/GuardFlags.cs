using System.Collections.Generic;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the source says of a flag by which an owner's disposal is left early: whether it can tell that there is nothing to do.</summary>
internal sealed class GuardFlags(INamedTypeSymbol type, ISymbol owned, CancellationToken cancellationToken)
{
    private readonly IMethodSymbol[] _methods = type.GetMembers().OfType<IMethodSymbol>().Where(method => !method.IsImplicitlyDeclared).ToArray();

    /// <summary>The constructor reports what it stores, and remembers that: <c>trace.Report(_batch); _reported = true;</c>, <c>_reported = trace.TryReport(_batch);</c>.</summary>
    public bool IsSetWhereReported(ISymbol flag)
    {
        var writes = Writes.Of(type, flag.Name, cancellationToken).Where(write => write.Kind == WriteKind.Assigned).ToArray();
        return writes.Length > 0 && writes.All(write => write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>() is ConstructorDeclarationSyntax &&
                                                        (write.Value is InvocationExpressionSyntax call ? IsPassed(call) : write.Value.IsKind(SyntaxKind.TrueLiteralExpression) && HasReportBeside(write.Node)));
    }

    /// <summary>
    /// The flag that says that something is there to do, <c>if (!_dirty) return;</c>, stays as it is where a member stores something, or is taken back where nothing was done.
    /// </summary>
    public bool IsForgotten(IFieldSymbol flag) =>
        !_methods.Any(method => method.MethodKind == MethodKind.Constructor && Mentions(method, flag.Name)) &&
        (flag.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(cancellationToken) as VariableDeclaratorSyntax)?.Initializer is null &&
        _methods.Any(method => method is { MethodKind: MethodKind.Ordinary, DeclaredAccessibility: not Accessibility.Private } &&
                               (CalledMembers.Reached([method], type, cancellationToken).SelectMany(source => source.DescendantNodes()).Any(IsFilled) && !Mentions(method, flag.Name) || TakesBack(method, flag.Name) && !Mentions(method, CapturedParameters.NameOf(owned))));

    /// <summary>An object that can be completed once remembers that it was: <c>if (!_closed.TrySetResult()) return;</c>, where nothing else completes it.</summary>
    public bool IsSecondTime(State left)
    {
        for (var node = left.Path; node is not null; node = node.Previous)
        {
            if (node is { Kind: PathNodeKind.Branch, Outcome: false, Syntax: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "TrySetResult" or "TrySetCanceled" or "TryComplete" } completed } asked } && !Loops.IsInLoop(asked) &&
                !_methods.SelectMany(NodesOf).OfType<InvocationExpressionSyntax>().Any(call => call != asked && call.Expression is MemberAccessExpressionSyntax other && other.Expression.IsEquivalentTo(completed.Expression) &&
                    other.Name.Identifier.ValueText is "TrySetResult" or "TrySetCanceled" or "TryComplete" or "SetResult" or "SetCanceled" or "SetException" or "TrySetException" or "Complete"))
            {
                return true;
            }
        }

        return false;
    }

    private bool TakesBack(IMethodSymbol method, string flag) =>
        SourceOf(method).SelectMany(source => Writes.In(source, flag)).Any(write => write.Kind == WriteKind.Assigned && FlagWrites.IsDefault(write.Value!, null));

    private bool IsFilled(SyntaxNode node) => node switch
    {
        AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax slot } => MemberNames.WrittenIn(slot.Expression) == CapturedParameters.NameOf(owned),
        AssignmentExpressionSyntax write => MemberNames.WrittenIn(write.Left) == CapturedParameters.NameOf(owned) && !FlagWrites.IsDefault(write.Right, null),
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add" or "AddRange" or "AddLast" or "AddFirst" or "Enqueue" or "Push" or "TryAdd" or "Insert" } added } =>
            MemberNames.WrittenIn(added.Expression) == CapturedParameters.NameOf(owned),
        _ => false,
    };

    /// <summary>The member itself, or what it calls of this object's.</summary>
    private bool Mentions(IMethodSymbol method, string name) => CalledMembers.NamesIn([method], type, cancellationToken).Contains(name);

    private bool HasReportBeside(SyntaxNode write) =>
        write.FirstAncestorOrSelf<StatementSyntax>()?.Parent is BlockSyntax block && block.Statements.OfType<ExpressionStatementSyntax>().Any(statement => statement.Expression is InvocationExpressionSyntax call && IsPassed(call));

    private bool IsPassed(InvocationExpressionSyntax call) => call.ArgumentList.Arguments.Any(argument => MemberNames.WrittenIn(argument.Expression) == CapturedParameters.NameOf(owned));

    private IEnumerable<SyntaxNode> NodesOf(IMethodSymbol method) => SourceOf(method).SelectMany(source => source.DescendantNodes());

    private IEnumerable<SyntaxNode> SourceOf(IMethodSymbol method) => method.DeclaringSyntaxReferences.Select(reference => reference.GetSyntax(cancellationToken));
}
