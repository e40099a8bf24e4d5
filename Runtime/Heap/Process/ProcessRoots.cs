namespace MemTrace;

/// <summary>Where the walk of a growth test starts, beside the roots that it was given. It keeps all of that alive. Immutable.</summary>
internal sealed class ProcessRoots
{
    public ProcessRoots(HeapWalker walk, ProcessScope scope)
    {
        Captured = new CapturedValues(walk).Of(scope.Work);
        var statics = new ProgramStatics(walk);

        // The first root that has an object names it.
        IEnumerable<ProcessRoot> fields =
            from type in statics.FindClasses(static assembly => !assembly.IsDynamic && !Assemblies.IsMemTrace(assembly))
            let origin = Assemblies.OriginOf(type)
            orderby Assemblies.IsOwn(type) descending
            from field in statics.Read(type).Fields
            where field.Value is not null
            select ProcessRoot.OfStatic(field.Name, field.Value!) with
            {
                IsOfDouble = origin == Origin.TestLibrary,
            };

        // The ambient context leads to the output that a test framework collects.
        object?[] ofWork = [scope.Work, .. Captured, ExecutionContext.Capture(), scope.Measurement];
        All =
        [
            .. fields,
            .. ofWork.OfType<object>().Select(value => new ProcessRoot(value, HolderNames.Libraries, "the work")),
        ];
    }

    /// <inheritdoc cref="CapturedValues"/>
    public object[] Captured { get; }

    public ProcessRoot[] All { get; }
}

/// <summary>The growth test for which a walk reads the whole process.</summary>
/// <param name="Work">The user's delegate.</param>
/// <param name="Measurement">It has the trace and the earlier censuses. The walk reads them so that the rest of the heap lacks them.</param>
internal sealed record ProcessScope(Delegate Work, object Measurement);

/// <param name="Value">The object.</param>
/// <param name="Row">The row of what it keeps, up to the next class that names one.</param>
/// <param name="Label">The first step of a path from it.</param>
internal readonly record struct ProcessRoot(object Value, string Row, string Label)
{
    /// <summary>Whether it is a static field of a library for tests or mocks.</summary>
    public bool IsOfDouble { get; init; }

    public static ProcessRoot OfStatic(string name, object value) => new(value, name, $"static {name}");
}
