namespace MemTrace;

/// <summary>The references of one object, each with the position of its field. Not thread-safe.</summary>
internal sealed class FieldReferences : List<(object Value, int Field)>, IReferenceVisitor
{
    /// <summary>Replaces the content.</summary>
    public void Read(object owner, TypeFacts type)
    {
        Clear();
        type.Reader?.Invoke(owner, 0, this);
    }

    void IReferenceVisitor.Visit(object? value, int field)
    {
        if (value is not null)
            Add((value, field));
    }
}
