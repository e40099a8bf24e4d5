using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>The members of extension blocks, and the static methods that the compiler makes of them.</summary>
internal static class ExtensionBlocks
{
    /// <summary>The static method that the compiler makes of a method or accessor of an extension block; null for every other member.</summary>
    public static IMethodSymbol? StaticForm(ISymbol member) => (member as IMethodSymbol)?.AssociatedExtensionImplementation?.OriginalDefinition;

    /// <summary>The method or accessor that a static form in source stands for, with its type arguments; null for every other method.</summary>
    public static IMethodSymbol? MemberOf(IMethodSymbol form)
    {
        if (form is not { IsStatic: true, IsImplicitlyDeclared: true, ContainingType.IsStatic: true })
            return null;

        // The type arguments of the block come first.
        var members =
            from open in form.ContainingType.GetTypeMembers()
            where open.Arity <= form.Arity
            let block = open.Arity == 0 ? open : open.Construct([.. form.TypeArguments.Take(open.Arity)])
            from method in block.GetMembers(form.Name).OfType<IMethodSymbol>()
            where block.Arity + method.Arity == form.Arity && SymbolFacts.Same(StaticForm(method.OriginalDefinition), form)
            select method.Arity == 0 ? method : method.Construct([.. form.TypeArguments.Skip(block.Arity)]);
        return members.FirstOrDefault();
    }

    /// <summary>The receiver of the extension block that declares the member; null for every other member.</summary>
    public static IParameterSymbol? Receiver(ISymbol member) => member.ContainingType?.ExtensionParameter;

    /// <summary>What the method is passed: its own parameters, and the receiver of its extension block.</summary>
    public static IEnumerable<IParameterSymbol> PassedTo(IMethodSymbol method) =>
        Receiver(method) is { } receiver ? method.Parameters.Prepend(receiver) : method.Parameters;
}
