namespace MemTrace;

/// <summary>Passes the references in an object, or in the array element at an index, to a visitor.</summary>
/// <remarks>The caller guarantees the owner's type, and that an array has the index.</remarks>
internal delegate void ReferenceReader(object owner, nint index, IReferenceVisitor visitor);

internal interface IReferenceVisitor
{
    /// <param name="value">The reference.</param>
    /// <param name="field">Its field's position in <see cref="TypeReferences.Fields"/>. Zero in an array.</param>
    void Visit(object? value, int field);
}
