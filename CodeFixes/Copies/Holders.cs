using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Copies;

/// <summary>Local collections that the copy is put into: <c>buffer.Add(cache.Take());</c></summary>
internal static class Holders
{
    /// <summary>Each of them as a place of its own, from its declaration on.</summary>
    public static IEnumerable<CopyPlace> Of(Fault fault) =>
        from store in Bodies.Around(fault.Acquisition).Ancestors().TakeWhile(static outer => outer is not MemberDeclarationSyntax).Concat(Bodies.Around(fault.Acquisition).DescendantNodes())
        let local = TargetOf(fault, store) as ILocalSymbol
        where local is not null && fault.Source.Shapes.Of(local.Type) is { Kind: ShapeKind.Collection, HasCopies: true }
        group (Local: local, Store: store) by local.Locations[0] into stores
        select PlaceOf(fault, stores.First().Local, stores.First().Store.Span.End);

    /// <summary>The variables that a call on one of them fills: <c>buffer.TryDequeue(out var copy)</c>.</summary>
    public static IEnumerable<CopyPlace> TakenOut(Fault fault) =>
        from holder in Of(fault)
        from call in Bodies.Around(fault.Acquisition).DescendantNodes().OfType<InvocationExpressionSyntax>()
        where call.Expression is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax name } && name.Identifier.Text == holder.Name
        from variable in call.ArgumentList.DescendantNodes().OfType<SingleVariableDesignationSyntax>()
        let local = fault.Source.Model.GetDeclaredSymbol(variable, fault.CancellationToken) as ILocalSymbol
        where local is not null && fault.Source.Shapes.Of(local.Type).HasCopies
        select PlaceOf(fault, local, call.Span.End);

    /// <summary>Whether one of them is declared outside the block that makes the copy. It still has the copy when that block ends.</summary>
    public static bool OutliveLocal(Fault fault) =>
        fault.Acquisition.FirstAncestorOrSelf<StatementSyntax>()?.Parent is { } block && Of(fault).Any(holder => !block.Span.Contains(holder.Symbol!.Locations[0].SourceSpan));

    private static CopyPlace PlaceOf(Fault fault, ILocalSymbol local, int position) =>
        new(NewNames.Escaped(local.Name), local, local.Type, position, MayBeNull: false, _ => new SourceEdit(fault.Source));

    /// <summary>The variable that gets the copy at this node, as an element or as part of its initializer.</summary>
    private static ISymbol? TargetOf(Fault fault, SyntaxNode node) => node switch
    {
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax name } } call when call.ArgumentList.Arguments.Any(argument => IsCopy(fault, argument.Expression)) =>
            fault.Source.Model.GetSymbolInfo(name, fault.CancellationToken).Symbol,
        AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax { Expression: IdentifierNameSyntax name } } assignment when IsCopy(fault, assignment.Right) =>
            fault.Source.Model.GetSymbolInfo(name, fault.CancellationToken).Symbol,
        VariableDeclaratorSyntax { Initializer.Value: var value } when value != fault.Acquisition && value.Contains(fault.Acquisition) =>
            fault.Source.Model.GetDeclaredSymbol(node, fault.CancellationToken),
        _ => null,
    };

    private static bool IsCopy(Fault fault, ExpressionSyntax value) => value.Span.Contains(fault.Acquisition.Span) || (value is IdentifierNameSyntax && fault.Calls.Mentions(value));
}
