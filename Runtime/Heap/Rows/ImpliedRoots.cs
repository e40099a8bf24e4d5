namespace MemTrace;

/// <summary>What a reading walks beside the roots that it was given. It keeps all of that alive. Not thread-safe.</summary>
/// <param name="statics">Reads static fields.</param>
/// <param name="hasServices">Whether a root is a service provider. That stands for the whole program, with its static fields.</param>
internal sealed class ImpliedRoots(ProgramStatics statics, bool hasServices)
{
    private readonly HashSet<Type> _classes = [];

    /// <summary>The owners of gauges and watches.</summary>
    public ChunkedList<object> Owners { get; } = [];

    public ChunkedList<object> WatchedValues { get; } = [];

    public List<StaticRoot> Statics { get; } = [];

    /// <summary>Whether it should have the program's static fields, and cannot read them.</summary>
    public bool LacksStatics => hasServices && !statics.CanRead;

    /// <summary>A <see cref="Type"/> stands for its static fields.</summary>
    public void AddOwner(object? owner)
    {
        if (owner is Type type)
            AddClass(type);
        else if (owner is not null)
            Owners.Add(owner);
    }

    public void AddProgramClasses()
    {
        foreach (
            Type type in hasServices
                ? statics.FindClasses(static one => Assemblies.OriginOf(one) == Origin.Program)
                : []
        )
            AddClass(type);
    }

    /// <summary>Adds the generic classes of some objects. Metadata does not list those that only generic code creates.</summary>
    public void AddGenericClasses(IEnumerable<TypeFacts> met)
    {
        IEnumerable<Type> classes = met.Where(type => hasServices && type.IsOfProgram)
            .SelectMany(type => ObjectRoles.Lineage(type.Type));
        foreach (Type type in classes.Where(one => one.IsGenericType && Assemblies.OriginOf(one) == Origin.Program))
            AddClass(type);
    }

    /// <summary>Even as garbage, lists that have grown old would keep young owners alive.</summary>
    public void Clear()
    {
        Owners.Clear();
        WatchedValues.Clear();
        Statics.Clear();
    }

    private void AddClass(Type type)
    {
        if (statics.IsInitialized(type) && _classes.Add(type))
            Statics.Add(statics.Read(type));
    }
}
