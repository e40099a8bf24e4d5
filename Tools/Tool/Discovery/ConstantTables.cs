using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Discovery;

/// <summary>Recognizes a collection that its class fills during construction, and only reads afterwards. It is no cache, whatever its name.</summary>
internal sealed class ConstantTables(SolutionCode code, INamedTypeSymbol owner)
{
    private List<IMethodSymbol> Methods =>
        field ??= [.. WithNested(owner).SelectMany(type => type.GetMembers()).OfType<IMethodSymbol>()];

    /// <summary>The constructors, and the private helpers that no later code can reach.</summary>
    private List<IMethodSymbol> Construction =>
        field ??= [
            .. Methods
                .Except(Graphs.Closure(Methods.Where(IsEntryPoint), HelpersOf), SymbolEqualityComparer.Default)
                .Cast<IMethodSymbol>(),
        ];

    public bool Contains(ISymbol field)
    {
        if (field is not (IFieldSymbol or IPropertySymbol) || !SymbolFacts.Same(field.ContainingType, owner))
            return false;

        var reads = new OutputOrigins(code, owner, new HashSet<ISymbol>([field], SymbolEqualityComparer.Default));
        var isFilled =
            InitialValuesOf(field).Any(HasElements)
            || Construction.SelectMany(code.BodyOf).Any(step => Fills(step, reads));

        // A constructor of an instance runs long after the static fields have got their values.
        var later = Methods.Where(method => !Construction.Contains(method) || (field.IsStatic && !method.IsStatic));
        return isFilled && !later.SelectMany(code.BodyOf).Any(step => MayWrite(step, reads));
    }

    private static IEnumerable<INamedTypeSymbol> WithNested(INamedTypeSymbol type) =>
        Graphs.Closure([type], outer => outer.GetTypeMembers());

    private static bool IsEntryPoint(IMethodSymbol method) =>
        method.MethodKind is not (MethodKind.Constructor or MethodKind.StaticConstructor)
        && (method.DeclaredAccessibility != Accessibility.Private || method.MethodKind != MethodKind.Ordinary);

    /// <summary>A collection that the class is given, or that starts empty, may be filled by other code.</summary>
    private static bool HasElements(IOperation value) =>
        value switch
        {
            IConversionOperation conversion => HasElements(conversion.Operand),
            IArrayCreationOperation array => array.Initializer is { ElementValues: [_, ..] },
            IObjectCreationOperation creation => creation.Initializer is { Initializers: [_, ..] },
            ICollectionExpressionOperation items => items.Elements is [_, ..],
            _ => value is IInvocationOperation,
        };

    /// <summary>Whether the step stores an element, as opposed to the collection itself.</summary>
    private static bool Fills(IOperation step, OutputOrigins reads) =>
        step switch
        {
            IAssignmentOperation { Target: var target } store when reads.IsStorage(target) => HasElements(store.Value),
            IAssignmentOperation { Target: IArrayElementReferenceOperation element } => reads.IsStorage(
                element.ArrayReference
            ),
            _ => ReadThrough.UseOf(step) is ({ } table, { } method)
                && method.Operation()?.Inserts == true
                && reads.IsStorage(table),
        };

    /// <summary>Whether the step may change the collection, or the content of an element, as when a page is read into a frame.</summary>
    private static bool MayWrite(IOperation step, OutputOrigins reads) =>
        step switch
        {
            IAssignmentOperation
            {
                Target: ILocalReferenceOperation { Local.IsRef: false } or IParameterReferenceOperation
            } => false,
            IAssignmentOperation store => reads.IsStorage(store.Target) || reads.IsFromStorage(WholeOf(store.Target)),
            IIncrementOrDecrementOperation count => reads.IsFromStorage(WholeOf(count.Target)),
            IInvocationOperation call => reads.OperandsThatMayChange(call).Any(reads.IsFromStorage),
            _ => false,
        };

    private static IOperation WholeOf(IOperation target) =>
        target switch
        {
            IArrayElementReferenceOperation element => element.ArrayReference,
            IMemberReferenceOperation { Instance: { } whole } => whole,
            _ => target,
        };

    private IEnumerable<IMethodSymbol> HelpersOf(IMethodSymbol method) =>
        code.BodyOf(method)
            .Select(step => (step as IInvocationOperation)?.TargetMethod ?? (step as IMethodReferenceOperation)?.Method)
            .Select(callee => callee?.OriginalDefinition)
            .OfType<IMethodSymbol>()
            .Where(Methods.Contains);

    private IEnumerable<IOperation> InitialValuesOf(ISymbol field) =>
        from source in field.DeclaringSyntaxReferences
        from initializer in source.GetSyntax().ChildNodes()
        let value = (code.OperationOf(initializer) as ISymbolInitializerOperation)?.Value
        where value is not null
        select value;
}
