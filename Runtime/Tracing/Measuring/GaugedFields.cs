namespace MemTrace;

/// <summary>Reads the field that a gauge's node is named for, as in <c>Server._tiles</c>. Not thread-safe.</summary>
/// <param name="readStatics">Reads the fields of an owner that is a <see cref="Type"/>.</param>
internal sealed class GaugedFields(Func<Type, StaticRoot> readStatics)
{
    private readonly Dictionary<(Type, string), (TypeFacts Type, int Position)?> _fields = [];
    private readonly FieldValues _values = [];

    /// <summary>Null unless the owner has a field of that name which can hold objects.</summary>
    public GaugedField? Find(object owner, string name) =>
        owner is Type type ? FindStatic(type, name) : FindOfInstance(owner, name);

    private static bool MayHave(Type type, string name) =>
        ObjectRoles.Lineage(type).Any(one => HolderNames.IsOfClass(name, HolderNames.OfClass(one)));

    private static (TypeFacts, int)? Describe(Type type, string name)
    {
        try
        {
            if (!MayHave(type, name))
                return null;

            var facts = TypeFacts.Of(type);
            int position = Array.FindIndex(facts.ReferenceFields, field => HolderNames.OfField(field, type) == name);
            return position < 0 ? null : (facts, position);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The walk of the roots says why this class cannot be read, if they reach it.
            return null;
        }
    }

    private GaugedField? FindStatic(Type type, string name) =>
        MayHave(type, name) && Array.Find(readStatics(type).Fields, one => one.Name == name) is (not null, var value)
            ? new(value)
            : null;

    private GaugedField? FindOfInstance(object owner, string name)
    {
        if (!_fields.TryGetValue((owner.GetType(), name), out (TypeFacts Type, int Position)? known))
            _fields.Add((owner.GetType(), name), known = Describe(owner.GetType(), name));
        if (known is not var (type, position))
            return null;

        _values.Read(owner, type);
        object[] values = [.. _values.Where(one => one.Field == position).Select(one => one.Value)];
        return new(values.Length > 1 ? values : values.FirstOrDefault());
    }
}

/// <summary>The field of a gauge.</summary>
/// <param name="Value">What it has now. For a struct with several references, that is an array of them.</param>
internal sealed record GaugedField(object? Value);
