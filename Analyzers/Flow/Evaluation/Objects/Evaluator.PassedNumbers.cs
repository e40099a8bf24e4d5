using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>A wrong number shows where it is written, also where private code reports it: <c>Charge(batch.Count)</c> is wrong at <c>batch.Count</c>.</summary>
internal sealed partial class Evaluator
{
    private Place WhereWritten(IOperation number, AcquisitionSite? site)
    {
        var (written, frame) = FirstWritten(number, site);
        return Where(written.GetLocation(), site, frame);
    }

    /// <summary>The number as the code says it that first passed it on, and the frame of that code.</summary>
    private (SyntaxNode Number, Frame Frame) FirstWritten(IOperation number, AcquisitionSite? site)
    {
        var frame = Frame;
        for (; frame.Caller is not null && !ReferenceEquals(frame, site?.Frame) && PassedFor(number, frame) is { } passed; frame = frame.Caller)
            number = passed;
        return ((number is IArgumentOperation argument ? argument.Value : number).Syntax, frame);
    }

    /// <summary>The argument that brought the number, which is a parameter that stays as it was passed; null of any other.</summary>
    private IArgumentOperation? PassedFor(IOperation number, Frame frame)
    {
        if (MeantBy(number) is not IParameterReferenceOperation { Parameter: var parameter } || frame.Method is not { MethodKind: not (MethodKind.LambdaMethod or MethodKind.LocalFunction) } method ||
            !SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol.OriginalDefinition, method.OriginalDefinition) || frame.Body.WritesOf(parameter).Any())
        {
            return null;
        }

        var (called, arguments) = frame.Call switch
        {
            IInvocationOperation call => (call.TargetMethod, call.Arguments),
            IObjectCreationOperation creation => (creation.Constructor, creation.Arguments),
            _ => default,
        };
        return called is not null && (called.MethodKind == MethodKind.DelegateInvoke || (called.Name == method.Name && called.Parameters.Length == method.Parameters.Length))
            ? arguments.FirstOrDefault(a => a.ArgumentKind == ArgumentKind.Explicit && a.Parameter?.Ordinal == parameter.Ordinal)
            : null;
    }
}
