using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Linq;
using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Numbers that an owner keeps beside its copies, <c>_slots.Add(key, new Slot(block, block.TotalBytes))</c>: where it makes every element so, and changes neither later, the number is the
/// bytes of that copy to all its members.
/// </summary>
internal sealed class SizesBeside(AnalysisContext context, INamedTypeSymbol owner, ITypeSymbol element)
{
    private static readonly ConditionalWeakTable<Graphs, ConcurrentDictionary<(ISymbol, ISymbol, string), MemoryPortion?>> s_known = new();

    /// <summary>Which portion of the copy in one part the number in another is; null where it is not known to be any.</summary>
    public MemoryPortion? PortionIn(string number, string copy) => s_known.GetValue(context.Graphs, static _ => new()).GetOrAdd((owner, element, number), _ =>
    {
        var source = Declarations.Of(owner).SelectMany(part => part.DescendantNodes()).ToArray();
        return !source.Any(node => Changes(node, number) || Changes(node, copy)) && source.Select(PartsIn).OfType<Dictionary<string, ExpressionSyntax>>().Select(parts => PortionIn(parts, number, copy)).Distinct().ToArray() is [var only] ? only : null;
    });

    private MemoryPortion? PortionIn(Dictionary<string, ExpressionSyntax> parts, string number, string copy) =>
        parts.TryGetValue(number, out var size) && parts.TryGetValue(copy, out var held) && size.Meant is MemberAccessExpressionSyntax read && read.Expression.IsSameAs(held) &&
        context.Contracts.For(context.Graphs.ModelOf(read.SyntaxTree).GetSymbolInfo(read, context.CancellationToken).Symbol).Bytes is { } portion and not MemoryPortion.None
            ? portion
            : null;

    /// <summary><c>slot.Charge = 0</c>, <c>slot with { Charge = 0 }</c>.</summary>
    private static bool Changes(SyntaxNode node, string part) => node is IdentifierNameSyntax name && name.Identifier.ValueText == part &&
        (name.Parent is MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax } access ? access.Name == name && Writes.IsTarget(access) : name.Parent?.Parent?.Parent is WithExpressionSyntax);

    /// <summary>What each part is made of, where the code makes an element; else null.</summary>
    private Dictionary<string, ExpressionSyntax>? PartsIn(SyntaxNode node)
    {
        if (node is not (BaseObjectCreationExpressionSyntax or TupleExpressionSyntax) || node is TupleExpressionSyntax != element.IsTupleType || Writes.IsTarget((ExpressionSyntax)node))
            return null;
        var model = context.Graphs.ModelOf(node.SyntaxTree);
        if (model.GetTypeInfo(node, context.CancellationToken).ConvertedType is not { } made || !context.Compilation.ClassifyCommonConversion(made, element).IsIdentity)
            return null;
        var parts = new Dictionary<string, ExpressionSyntax>();
        var creation = node as BaseObjectCreationExpressionSyntax;
        var places = creation is null ? ((INamedTypeSymbol)element).TupleElements.Select((_, i) => "Item" + (i + 1)) : (model.GetSymbolInfo(node, context.CancellationToken).Symbol as IMethodSymbol)?.Parameters.Select(parameter => parameter.Name) ?? [];
        foreach (var (argument, place) in ((node as TupleExpressionSyntax)?.Arguments ?? creation!.ArgumentList?.Arguments ?? default).Zip(places, (argument, place) => (argument, place)))
            parts[creation is null ? place : PartOf(argument.NameColon?.Name.Identifier.ValueText ?? place)] = argument.Expression;
        foreach (var set in creation?.Initializer?.Expressions.OfType<AssignmentExpressionSyntax>() ?? [])
            parts[set.Left.Text] = set.Right;
        return parts;
    }

    /// <summary>The member in which a parameter of the constructor is stored; that of a record has its name.</summary>
    private string PartOf(string parameter) =>
        element.GetMembers().FirstOrDefault(member => Writes.Of(member.ContainingType, member.Name, context.CancellationToken).ToArray() is [{ Value: IdentifierNameSyntax stored }] && stored.Identifier.ValueText == parameter)?.Name ?? parameter;
}
