namespace MemTrace;

/// <summary>What the objects of a class mean to a <see cref="ProcessSearch"/>. Not thread-safe.</summary>
internal sealed class ProcessType
{
    /// <param name="facts">The class.</param>
    /// <param name="request">What to note about its objects.</param>
    public ProcessType(TypeFacts facts, CensusRequest request)
    {
        Stage = StageOf(facts);
        Tallied = request.Describe(
            facts.Role == ObjectRole.Stop && Stage is not null ? facts.Opened : facts,
            isSkipped: false
        );
        ElementBytes = facts.Type.GetElementType() is { } element ? HeapLayout.OfField(element) : 0;
        Rows = RowsOf(facts);
        Regions = new Region?[Rows.Length];
    }

    public TypeFacts Facts => Tallied.Facts;

    public RowType Tallied { get; }

    /// <summary>Zero unless it is an array.</summary>
    public int ElementBytes { get; }

    /// <summary>When its objects are read. Null if they stay in the rest of the heap.</summary>
    public Stage? Stage { get; }

    /// <inheritdoc cref="RowsOf"/>
    public string?[] Rows { get; }

    /// <summary>The regions of those rows, once they are needed.</summary>
    public Region?[] Regions { get; }

    /// <summary>The row that each field names, or null. It is empty if the class names none.</summary>
    /// <remarks>Unlike in a recount, that does not depend on the number of objects, which other tests change.</remarks>
    public static string?[] RowsOf(TypeFacts facts) =>
        facts switch
        {
            { Holder: { } holder } => Array.ConvertAll(holder.Fields, field =>
                holder.Shape.IsInner && !field.IsEvent ? null : field.Name
            ),
            { CaptureName: { } name } => Array.ConvertAll(facts.ReferenceFields, _ => name),
            { Role: ObjectRole.Container } => Array.ConvertAll(facts.ReferenceFields, _ => HolderNames.Libraries),
            { IsService: true, Type.IsNested: false } => Array.ConvertAll(facts.ReferenceFields, _ =>
                facts.ServiceName
            ),
            _ => [],
        };

    private static Stage? StageOf(TypeFacts facts) =>
        facts switch
        {
            { Role: ObjectRole.Stop } => StageOfStop(facts.Type),
            { DoubleName: not null } => MemTrace.Stage.LeftOut,
            _ when ObjectRoles.IsBookkeeping(facts.Type) => MemTrace.Stage.LeftOut,
            { Role: ObjectRole.Await or ObjectRole.Waiters or ObjectRole.Pool } => MemTrace.Stage.Waiters,
            _ => MemTrace.Stage.Near,
        };

    // What a holder keeps in a context or in the trace must not show in the rest of the heap, or its name would not accept that.
    private static Stage? StageOfStop(Type type) =>
        type == typeof(ExecutionContext) ? MemTrace.Stage.Contexts
        : Assemblies.IsMemTrace(type.Assembly) ? MemTrace.Stage.LeftOut
        : null;
}

/// <summary>The order in which a <see cref="ProcessSearch"/> follows references. An object stays with the first that reaches it.</summary>
internal enum Stage
{
    Near,

    /// <summary>Suspended methods, cancellation sources and pools lead to objects that have nearer holders.</summary>
    Waiters,

    /// <summary>The timers of the process, and other <see cref="Neighbors"/>.</summary>
    Links,
    Contexts,

    /// <summary>Test doubles, and the records of MemTrace. They are read only so that the rest of the heap lacks them.</summary>
    LeftOut,
}
