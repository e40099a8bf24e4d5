using System.Globalization;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Explain;

/// <summary>Writes a symbolic number much as C# would, and says why an unknown part is unknown.</summary>
internal static class AmountWords
{
    public static string Of(Value amount)
    {
        var summands = amount.Terms.Select(term =>
            term.Factor switch
            {
                1 => "",
                -1 => "-",
                var factor => $"{Number(factor)} * ",
            } + Describe(term.Symbol)
        );
        return string.Join(
                " + ",
                amount.Offset != 0 || amount.IsConstant ? summands.Append(Number(amount.Offset)) : summands
            )
            .Replace("+ -", "- ");
    }

    private static string Number(double value) => value.ToString(CultureInfo.InvariantCulture);

    private static string Describe(Symbol value) =>
        value switch
        {
            { Doubt: { } doubt } => $"(unknown{(doubt.Site is { } site ? $" since {site}" : "")}: {doubt.Reason})",
            { Source: SymbolSource.Size, Parent: { } measured } =>
                $"{value.Formula!.Function}Bytes({Describe(measured)})",
            { Formula: { } formula } => $"{formula.Function}({string.Join(", ", formula.Operands.Select(Of))})",
            { Parent: { } list } when value.Field == Field.Count => $"{Describe(list)}.Length",
            { Parent: { } holder, Field: { Member: not null } field } => $"{Describe(holder)}.{field.Words.Trim('\'')}",
            { Role: InputRole.This } => "this",
            { Site: SourceSite { Node: ParameterSyntax parameter } } => parameter.Identifier.ValueText,
            { Source: SymbolSource.Created } => "(new value)",
            _ when value.Field?.Id == Field.Key.Id => "key",
            _ => value.Role == InputRole.Result ? "(result of a call)" : "element",
        };
}
