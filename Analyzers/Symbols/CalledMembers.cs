using System.Collections.Generic;
using System.Linq;
using System.Threading;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Symbols;

/// <summary>Which members of its own an object's code leads to, told by the names that it calls.</summary>
internal static class CalledMembers
{
    /// <summary>The type and its bases, as far as their source is there.</summary>
    public static IEnumerable<INamedTypeSymbol> SourceTypes(INamedTypeSymbol type)
    {
        for (INamedTypeSymbol? current = type; current is { DeclaringSyntaxReferences.Length: > 0 }; current = current.BaseType)
            yield return current;
    }

    /// <summary>All names that some members call, and that those call in turn.</summary>
    public static HashSet<string> From(IEnumerable<IMethodSymbol> members, INamedTypeSymbol type, CancellationToken cancellationToken) =>
        new(Reached(members, type, cancellationToken).SelectMany(CallsIn).Select(NameOf).OfType<string>());

    /// <summary>The source of the members, and of those that they call in turn.</summary>
    public static IEnumerable<SyntaxNode> Reached(IEnumerable<IMethodSymbol> members, INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        var called = new HashSet<string>();
        var pending = new Stack<IMethodSymbol>(members);
        while (pending.Count > 0)
        {
            var caller = pending.Pop();
            foreach (var source in (caller.PartialImplementationPart ?? caller).DeclaringSyntaxReferences.SelectMany(reference => CodeOf(reference.GetSyntax(cancellationToken))))
            {
                yield return source;
                foreach (var name in CallsIn(source).Where(IsOnThis).Select(NameOf).OfType<string>().Where(called.Add))
                    SourceTypes(type).SelectMany(t => t.GetMembers(name)).OfType<IMethodSymbol>().ToList().ForEach(pending.Push);
            }
        }
    }

    /// <summary>The source itself, and that of the members that it leads to.</summary>
    public static IEnumerable<SyntaxNode> Reached(SyntaxNode source, INamedTypeSymbol type) =>
        Reached(CallsIn(source).Where(IsOnThis).Select(NameOf).OfType<string>().SelectMany(name => type.GetMembers(name)).OfType<IMethodSymbol>(), type, CancellationToken.None).Prepend(source);

    /// <summary>A primary constructor is declared by its whole type, of which it runs the initializers.</summary>
    private static IEnumerable<SyntaxNode> CodeOf(SyntaxNode declaration) => declaration is TypeDeclarationSyntax type
        ? type.Members.Where(member => member is FieldDeclarationSyntax { Declaration.Variables: [{ Initializer: not null }, ..] } or PropertyDeclarationSyntax { Initializer: not null })
        : [declaration];

    /// <summary>The names in the members, and in those that they call in turn.</summary>
    public static HashSet<string> NamesIn(IEnumerable<IMethodSymbol> members, INamedTypeSymbol type, CancellationToken cancellationToken) =>
        [.. Reached(members, type, cancellationToken).SelectMany(source => source.DescendantNodes()).OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText)];

    /// <summary>The names of what the member, or what it calls, disposes: <c>_lease.Dispose()</c>, <c>_lease?.Dispose()</c>.</summary>
    public static HashSet<string> DisposedBy(IMethodSymbol member) =>
    [
        .. Reached([member], member.ContainingType, CancellationToken.None).SelectMany(CallsIn).Select(called => MemberNames.WrittenIn(called switch
        {
            MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Dispose" or "DisposeAsync" } access => access.Expression,
            MemberBindingExpressionSyntax { Name.Identifier.ValueText: "Dispose" or "DisposeAsync", Parent.Parent: ConditionalAccessExpressionSyntax access } => access.Expression,
            _ => null,
        })).OfType<string>(),
    ];

    private static IEnumerable<ExpressionSyntax> CallsIn(SyntaxNode source) => source.DescendantNodes().OfType<InvocationExpressionSyntax>().Select(call => call.Expression);

    private static bool IsOnThis(ExpressionSyntax called) => called is SimpleNameSyntax or MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax or BaseExpressionSyntax };

    /// <summary>The name that a call calls; null where it calls a value.</summary>
    public static string? NameOf(ExpressionSyntax called) => (called as SimpleNameSyntax ?? (called as MemberAccessExpressionSyntax)?.Name)?.Identifier.ValueText;
}
