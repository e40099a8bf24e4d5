using System.Collections.Generic;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Symbols;

/// <summary>Where a type runs its private methods and setters, told by its syntax: what is written in these happens there.</summary>
internal sealed class PrivateCalls(INamedTypeSymbol type)
{
    private const int MaximumDepth = 3;

    private readonly Dictionary<SyntaxNode, SyntaxNode[]> _known = [];

    /// <summary>The code itself, and the calls that lead to it.</summary>
    public IEnumerable<SyntaxNode> Leading(SyntaxNode code, int depth = 0) =>
        (depth < MaximumDepth ? Of(code) : []).SelectMany(call => Leading(call, depth + 1)).Prepend(code);

    /// <summary>It holds of the code, or on each way to it of a call.</summary>
    public bool Always(SyntaxNode code, System.Func<SyntaxNode, bool> holds, int depth = 0) =>
        holds(code) || (depth < MaximumDepth && Of(code) is { Length: > 0 } calls && calls.All(call => Always(call, holds, depth + 1)));

    /// <summary>The writes of a member; for one that stores what it is passed, <c>void MoveTo(State next) => _state = next;</c>, the calls, each with its value.</summary>
    public IEnumerable<Write> WritesOf(string member) => Writes.Of(type, member, CancellationToken.None).SelectMany(AsCalled);

    private IEnumerable<Write> AsCalled(Write write)
    {
        if (write is not { Kind: WriteKind.Assigned, Value: IdentifierNameSyntax { Identifier.ValueText: var stored } } || Of(write.Node) is not { Length: > 0 } calls)
            return [write];
        var passed = calls.Select(call => call switch
        {
            AssignmentExpressionSyntax assignment when stored == "value" => assignment.Right,
            InvocationExpressionSyntax { ArgumentList.Arguments: var arguments } when arguments.All(argument => argument.NameColon is null) =>
                arguments.ElementAtOrDefault(write.Node.FirstAncestorOrSelf<MethodDeclarationSyntax>()!.ParameterList.Parameters.IndexOf(parameter => parameter.Identifier.ValueText == stored))?.Expression,
            _ => null,
        }).ToArray();
        return passed.Contains(null) ? [write] : calls.Zip(passed, (call, value) => new Write(call, WriteKind.Assigned, value));
    }

    /// <summary>The calls of the member that the code stands in; none where it is also run from elsewhere, or for another object.</summary>
    private SyntaxNode[] Of(SyntaxNode code)
    {
        if (code.AncestorsAndSelf().FirstOrDefault(node => node is MemberDeclarationSyntax or AccessorDeclarationSyntax or AnonymousFunctionExpressionSyntax) is not { } member)
            return [];
        if (!_known.TryGetValue(member, out var calls))
            _known.Add(member, calls = Find(member));
        return calls;
    }

    private SyntaxNode[] Find(SyntaxNode member)
    {
        switch (member)
        {
            case MethodDeclarationSyntax { Identifier.ValueText: var name } when type.GetMembers(name) is [IMethodSymbol { DeclaredAccessibility: Accessibility.Private, IsStatic: false }]:
                var calls = Declarations.Of(type).SelectMany(part => Locals.NamesIn(part, name)).Select(use => use.Qualified)
                    .Select(use => MemberNames.WrittenIn(use) is not null && use.Parent is InvocationExpressionSyntax call ? call : null).ToArray();
                return calls.Contains(null) ? [] : [.. calls.OfType<SyntaxNode>()];
            case AccessorDeclarationSyntax { Keyword.ValueText: "set", Parent.Parent: PropertyDeclarationSyntax { Identifier.ValueText: var name } }
                when type.GetMembers(name) is [IPropertySymbol { SetMethod.DeclaredAccessibility: Accessibility.Private }]:
                return [.. Writes.Of(type, name, CancellationToken.None).Select(write => write.Node)];
            default:
                return [];
        }
    }
}
