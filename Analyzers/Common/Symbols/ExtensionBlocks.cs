using System.Collections.Generic;
using System.Linq;
using System.Reflection;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>
/// Extension blocks of C# 14. The compiler that the analyzers are built against does not know them yet, the one that runs them may:
/// what it adds is therefore asked for by name, once.
/// </summary>
internal static class ExtensionBlocks
{
    private const string ExtensionTypeKind = "Extension";

    // Roslyn 4.14 has it in preview, and in another interface than 5.0.
    private static readonly PropertyInfo? ExtensionParameterProperty =
        typeof(INamedTypeSymbol).GetProperty("ExtensionParameter") ?? typeof(ITypeSymbol).GetProperty("ExtensionParameter");

    /// <summary>The static method that the compiler makes of a method or accessor of an extension block; null for every other member.</summary>
    public static IMethodSymbol? StaticForm(ISymbol member)
    {
        if (member is not IMethodSymbol method || Receiver(method) is null)
            return null;

        // Type parameters are other symbols there, of the same names.
        var passed = TypesOf(method.IsStatic ? method.Parameters : PassedTo(method));
        return method.ContainingType.ContainingType?.GetMembers(method.Name).OfType<IMethodSymbol>().FirstOrDefault(form => TypesOf(form.Parameters).SequenceEqual(passed));

        static IEnumerable<string> TypesOf(IEnumerable<IParameterSymbol> parameters) => parameters.Select(parameter => parameter.Type.ToDisplayString());
    }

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
    public static IParameterSymbol? Receiver(ISymbol member) =>
        ExtensionParameterProperty is not null && member.ContainingType is { } type && type.TypeKind.ToString() == ExtensionTypeKind
            ? ExtensionParameterProperty.GetValue(type) as IParameterSymbol
            : null;

    /// <summary>What the method is passed: its own parameters, and the receiver of its extension block.</summary>
    public static IEnumerable<IParameterSymbol> PassedTo(IMethodSymbol method) =>
        Receiver(method) is { } receiver ? method.Parameters.Prepend(receiver) : method.Parameters;
}
