using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Discovery;

/// <summary>Recognizes a cache without such a name: a dictionary of pages or the like, which its lookup fills.</summary>
/// <remarks>A registry of sessions has the same code, so the name of the values decides.</remarks>
internal sealed class ReadThrough(SolutionCode code)
{
    public bool Fills(ISymbol field) =>
        AccessSlot.TypeOf(field) is { } table
        && ValueOf(code, table) is { } value
        && Vocabulary.StorageUnit.IsIn(value.Kind == ShapeKind.Bytes ? field.Name : value.Type.Name)
        && field.ContainingType.GetMembers().OfType<IMethodSymbol>().Any(method => LoadsOnMiss(method, value));

    /// <summary>Null if the type is no dictionary.</summary>
    public static ValueShape? ValueOf(SolutionCode code, ITypeSymbol? table) =>
        table is not null && code.Shapes.Of(table).Parts is [{ Type.Name: "KeyValuePair", Parts: [_, var value] }]
            ? value
            : null;

    /// <summary>The dictionary is known by the type of its values, because a property may stand for the field.</summary>
    private bool LoadsOnMiss(IMethodSymbol method, ValueShape value)
    {
        var returnsValue = Output
            .AllOf(method)
            .Any(output => output.HasKey && code.Shapes.Of(output.Type).Layers.Contains(value));
        if (!returnsValue)
            return false;

        var uses = code.BodyOf(method)
            .Select(UseOf)
            .Where(use => ValueOf(code, use.Table?.Type) == value)
            .Select(use => use.Method!)
            .ToList();
        return uses.Exists(use => use.Operation()?.Effect == CollectionEffect.GetOrInsert)
            || (
                uses.Exists(use => use.TestsKey())
                && uses.Exists(ReadsValue)
                && uses.Exists(use => use.Operation()?.Inserts == true)
            );
    }

    private static bool ReadsValue(IMethodSymbol method) =>
        method.Operation() is { Effect: CollectionEffect.Read, Target: ElementTarget.AtKey }
        && (!method.TestsKey() || method.Parameters.Any(parameter => parameter.RefKind == RefKind.Out));

    /// <summary>The receiver and the method of a call, or of a use of a property or an indexer.</summary>
    public static (IOperation? Table, IMethodSymbol? Method) UseOf(IOperation step) =>
        step switch
        {
            IInvocationOperation call => (call.Instance, call.TargetMethod),
            IPropertyReferenceOperation { Property.SetMethod: { } setter, Parent: IAssignmentOperation store } element
                when store.Target == element => (element.Instance, setter),
            IPropertyReferenceOperation { Property.GetMethod: { } getter } element => (element.Instance, getter),
            _ => default,
        };
}
