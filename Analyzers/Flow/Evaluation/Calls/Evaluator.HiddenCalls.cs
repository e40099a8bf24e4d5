using System;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Calls that nobody wrote out and that fail as others do: <c>foreach (var line in File.ReadLines(path))</c> reads from step to step, the end of <c>using (writer)</c> writes what is left.
/// </summary>
internal sealed partial class Evaluator
{
    private bool MayFailUnseen(IInvocationOperation call, Value? receiver) => AnyCallMayFail && call.TargetMethod.Name switch
    {
        "MoveNext" or "MoveNextAsync" => call.Syntax.Ancestors().FirstOrDefault(outer => outer is not ParenthesizedExpressionSyntax) is CommonForEachStatementSyntax loop && receiver is TermValue { Kind: TermKind.Enumerator } steps && IsMadeByOthers(steps[0], loop.Expression),
        "Dispose" or "DisposeAsync" => S.Unwinding is null && IsWritten(call.Instance),
        _ => false,
    };

    private Value Spread(ISpreadOperation spread)
    {
        var source = Evaluate(spread.Operand);
        Use(source, spread.Operand);
        if (spread.Operand.Syntax is ExpressionSyntax named && AnyCallMayFail && IsMadeByOthers(source, named))
            MayThrow(spread.Operand);
        return MadeBySpread(spread) ?? Enumerate(source, spread);
    }

    /// <summary>The copies that a marked conversion, <c>GetEnumerator</c> or <c>Current</c> makes for a spread; null where none of them is marked.</summary>
    private Value? MadeBySpread(ISpreadOperation spread)
    {
        var (start, current) = TypeShapes.EnumerationOf(spread.Operand.Type);
        var converter = spread.ElementConversion.MethodSymbol;
        return new ISymbol?[] { converter, start, current }.FirstOrDefault(step => Contracts.For(step).Tracks is not null) is { } marked && (converter?.ReturnType ?? spread.ElementType) is { } element
            ? Acquire(Context.Compilation.CreateArrayTypeSymbol(element), Contracts.For(marked).Tracks!.Value, spread, marked, place: spread.Operand.Syntax)
            : null;
    }

    /// <summary>Each element is made as it is asked for, by code that is not here. What a property returns is there already, as <c>map.Keys</c> is.</summary>
    private bool IsMadeByOthers(Value source, ExpressionSyntax sequence)
    {
        var model = Context.Graphs.ModelOf(sequence.SyntaxTree);
        if (!(Underlying(source) is UnknownValue || IsAcquiring(Underlying(source))))
            return Underlying(source) is TermValue { Kind: TermKind.Member } && model.GetTypeInfo(sequence, Context.CancellationToken).Type?.Name == "IAsyncEnumerable";
        while (sequence is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: { } queried } } && model.GetSymbolInfo(sequence, Context.CancellationToken).Symbol is { ContainingType.Name: "Enumerable" })
            sequence = queried;
        return model.GetTypeInfo(sequence, Context.CancellationToken).Type?.Name is "IEnumerable" or "IAsyncEnumerable" or "IQueryable" or "ConfiguredCancelableAsyncEnumerable";
    }

    /// <summary>A stream or writer that may have something left to write, as far as the code tells.</summary>
    private bool IsWritten(IOperation? disposed)
    {
        while ((disposed is IFlowCaptureReferenceOperation held ? Context.Graphs.CapturedBy(Frame.Graph, held.Id) : (disposed as IConversionOperation)?.Operand) is { } same)
            disposed = same;
        for (var type = disposed?.Type; type is not null; type = type.BaseType)
        {
            if (type.Name is "MemoryStream" or "StringWriter")
                return false;
            if (type is { Name: "Stream" or "TextWriter" or "BinaryWriter", ContainingNamespace.Name: "IO" })
                return disposed is not ILocalReferenceOperation { Local: var local } || SyntaxOf(local, Context.CancellationToken)?.DescendantTokens().Any(IsOfReading) != true;
        }

        return false;

        static bool IsOfReading(SyntaxToken token) => token.ValueText is "Open" or "Decompress" || token.ValueText.IndexOf("Read", StringComparison.Ordinal) >= 0;
    }
}
