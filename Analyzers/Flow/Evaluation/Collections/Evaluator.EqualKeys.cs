using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Keys that are made anew each time a dictionary is asked, <c>_pages.ContainsKey(new Place(file, number))</c>, <c>_pages[$"{file}:{number}"]</c>: made of the same they are equal.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Records and structs as what they are made of.</summary>
    private Value ByParts(Value key, IOperation at)
    {
        if (key is TermValue { Kind: TermKind.Tuple, Data: string[] rowNames } copied && OriginalOf(rowNames, copied.Arguments) is { } copiedFrom)
            return copiedFrom;
        if (key is TermValue { Kind: TermKind.Tuple } row && row.Arguments.Any(part => part is ReferenceValue))
            return new TermValue(row.Kind, row.Data, row.Arguments.Select(part => ByParts(part, at)).ToImmutableArray());
        if (S.Object<InstanceObject>(key) is not { IsMany: false, Type: INamedTypeSymbol type } || !IsComparedByParts(type))
            return key;
        var fields = FieldsOf(type).ToArray();
        var parts = fields.Select(field => ByParts(ReadMember(key, Storing(field), field.Type, at), at)).ToImmutableArray();
        var names = fields.Select(field => Storing(field).Name).ToArray();
        return OriginalOf(names, parts) ?? (new TermValue(TermKind.Tuple, names, parts) is { IsTooDeep: false } made ? made : key);
    }

    /// <summary><c>new Place(other.File, other.Number)</c> equals the other one.</summary>
    private static Value? OriginalOf(string[] names, ImmutableArray<Value> parts) =>
        parts.FirstOrDefault() is TermValue { Kind: TermKind.Member, Data: ISymbol { ContainingType: { } type }, Subject: { } original } && FieldsOf(type).Count() == names.Length &&
        names.Zip(parts, (name, part) => part is TermValue { Data: ISymbol read, Subject: { } subject } && read.Name == name && subject.Equals(original)).All(isRead => isRead) ? original : null;

    private bool IsComparedByParts(INamedTypeSymbol type) => (type.IsRecord || type.IsValueType) && !type.DeclaringSyntaxReferences.IsEmpty && !Context.Shapes.Of(type).HasCopies;

    /// <summary>What a dictionary is asked by.</summary>
    private static bool IsKey(IOperation value) => value.Parent switch
    {
        IConversionOperation conversion => IsKey(conversion),
        IArgumentOperation { Parent: { } asked } => HasKeys(asked),
        _ => false,
    };

    /// <summary>A text that shows values is the same where it shows the same in the same way.</summary>
    private Value EvaluateInterpolated(IInterpolatedStringOperation text)
    {
        var shown = text.Parts.OfType<IInterpolationOperation>().Select(part => part.Expression).ToArray();
        var values = EvaluateEach(shown);
        for (var i = 0; i < shown.Length; i++)
            Use(values[i], shown[i]);
        if (S.IsDead || shown.Length == 0 || text.Syntax is not InterpolatedStringExpressionSyntax written)
            return Unknown(text);
        var format = string.Concat(written.Contents.Select(part => part is InterpolationSyntax hole ? $"{{{hole.AlignmentClause}{hole.FormatClause}}}" : part.ToString()));
        var made = Shown(format, values, text);
        if (written.Contents.Any(part => part is InterpolatedStringTextSyntax))
            S.Learn(made, S.FactOf(made).Excluding(Assumptions.EmptyText));
        return made;
    }

    /// <summary>How values are shown, where nothing else than the values decides it; of copies only a key is made so.</summary>
    private Value Shown(object format, Value[] values, IOperation at) =>
        values.All(value => value is not AmountValue && (Assumptions.IsPlain(value) || (IsKey(at) && OwnerOf(value) is not null))) && new TermValue(TermKind.Operator, format, values.ToImmutableArray()) is { IsTooDeep: false } text ? text : Unknown(at);
}
