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
            .Select(use => use.Name)
            .ToHashSet();
        var testsKey = uses.Overlaps(["TryGetValue", "ContainsKey", "GetOrAdd"]);
        var readsValue = uses.Overlaps(["TryGetValue", "Item", "GetOrAdd"]);
        return testsKey && readsValue && uses.Overlaps(["Add", "TryAdd", "GetOrAdd"]);
    }

    private static (IOperation? Table, string Name) UseOf(IOperation step) =>
        step switch
        {
            IInvocationOperation call => (call.Instance, call.TargetMethod.Name),
            IPropertyReferenceOperation { Parent: IAssignmentOperation store } element when store.Target == element => (
                element.Instance,
                "Add"
            ),
            IPropertyReferenceOperation { Property.IsIndexer: true } element => (element.Instance, "Item"),
            _ => (null, ""),
        };
}
