using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Numbers, texts and conditions in an array that are written over together, <c>Array.Clear(counts)</c>, <c>span.Fill(1)</c>, or by a part of it: <c>counts.AsSpan(1)[0] = n</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary><c>Array.Clear</c>, <c>Array.Fill</c>, <c>Span.Clear</c> and <c>Span.Fill</c>; false where something else is called, or copies are in there.</summary>
    private bool FillsPlainValues(IInvocationOperation call, IMethodSymbol method, Value? receiver, Value[] values)
    {
        if (method.Name is not ("Clear" or "Fill") || method.ContainingType.Name is not ("Array" or "Span" or "Memory"))
            return false;
        var passed = receiver is null ? values : values.Prepend(receiver).ToArray();
        if (passed.Length == 0 || S.Object<ContainerObject>(Underlying(passed[0])) is not { } slots || !slots.AllItems.Any() || !slots.AllItems.All(Assumptions.IsPlain))
            return false;
        if (SlotTypeOf(call, receiver) is not { } element || Context.Shapes.Of(element).HasCopies)
            return false;
        var isFill = method.Name == "Fill";
        var written = isFill ? passed[1] : PlainDefaultOf(element) ?? Unknown(call, "cleared");
        WriteOverAll(slots, written, isPart: passed.Length > (isFill ? 2 : 1) || IsPartial(passed[0]), call);
        return true;
    }

    private static ITypeSymbol? SlotTypeOf(IInvocationOperation call, Value? receiver) =>
        receiver is not null ? call.TargetMethod.ContainingType.TypeArguments.FirstOrDefault()
        : call.Arguments.First(argument => argument.Parameter?.Ordinal == 0).Value is var array && ((array as IConversionOperation)?.Operand.Type ?? array.Type) is IArrayTypeSymbol slots ? slots.ElementType
        : null;

    /// <summary>Every slot has the value now, or, where only a part is written, perhaps.</summary>
    private void WriteOverAll(ContainerObject slots, Value written, bool isPart, IOperation at)
    {
        var i = 0;
        S.Put(Changed(slots) with { Items = slots.Items.Select(Over).ToImmutableArray(), Keyed = slots.Keyed.Select(k => k with { Item = Over(k.Item) }).ToImmutableArray(), Beyond = default, IsTally = false });

        Value Over(Value before) => before.Equals(written) ? before : isPart ? Unknown(at, "perhaps written over " + i++) : written;
    }

    /// <summary>The span, a part of an array, is written by its index, here or by the name that it gets.</summary>
    private static bool IsWrittenByIndex(SyntaxNode span) => span.Parent switch
    {
        ElementAccessExpressionSyntax slot => slot.Expression == span && Writes.IsTarget(slot),
        _ when Locals.Given(span) is { Identifier.ValueText: var name } declarator =>
            declarator.FirstAncestorOrSelf<BlockSyntax>()?.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Any(slot => slot.Expression is IdentifierNameSyntax named && named.Identifier.ValueText == name && Writes.IsTarget(slot)) == true,
        _ => false,
    };

    /// <summary>What is written in a part is written in the array.</summary>
    private void WriteInPart(Value source, IOperation at)
    {
        if (at.Type?.Name is "Span" or "Memory" && S.Object<ContainerObject>(source) is { } whole && whole.AllItems.Any() && whole.AllItems.All(Assumptions.IsPlain) && IsWrittenByIndex(at.Syntax))
            WriteOverAll(whole, Unknown(at, "written in part"), isPart: true, at);
    }
}
