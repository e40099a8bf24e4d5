namespace MemTrace;

/// <summary>Reads the field that a gauge's node is named for, as in <c>Server._tiles</c>. Not thread-safe.</summary>
/// <param name="readStatics">Reads the fields of an owner that is a <see cref="Type"/>.</param>
internal sealed class GaugedFields(Func<Type, StaticRoot> readStatics)
{
    private readonly Dictionary<(Type, string), (TypeFacts Type, int Position)?> _fields = [];
    private readonly FieldReferences _values = [];

    /// <summary>Null unless the owner has a field of that name which can hold objects.</summary>
    public GaugedField? Find(object owner, string name) =>
        owner is Type type ? FindStatic(type, name) : FindOfInstance(owner, name);

    /// <summary>Whether a name has the form of a field's, with a class that begins with a capital.</summary>
    public static bool MayNameAField(string name) =>
        name.Split('.') is [[var first, ..], [_, ..]] && char.IsUpper(first);

    /// <summary>Whether the objects of a class have such a field.</summary>
    public bool Has(Type type, string name) => Locate(type, name) is not null;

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

    private (TypeFacts Type, int Position)? Locate(Type type, string name)
    {
        if (!_fields.TryGetValue((type, name), out (TypeFacts Type, int Position)? known))
            _fields.Add((type, name), known = Describe(type, name));
        return known;
    }

    private GaugedField? FindStatic(Type type, string name) =>
        MayHave(type, name) && Array.Find(readStatics(type).Fields, one => one.Name == name) is (not null, var value)
            ? new(value)
            : null;

    private GaugedField? FindOfInstance(object owner, string name)
    {
        if (Locate(owner.GetType(), name) is not var (type, position))
            return null;

        _values.Read(owner, type);
        return GaugedField.Of([.. _values.Where(one => one.Field == position).Select(one => one.Value)]);
    }
}

/// <summary>The field of a gauge.</summary>
/// <param name="Value">What it has now. For a struct with several references, or for the field of several objects, that is an array of them.</param>
internal sealed record GaugedField(object? Value)
{
    public static GaugedField Of(object?[] values) => new(values.Length > 1 ? values : values.FirstOrDefault());
}
