using System.Collections;
using System.Text;

namespace MemTrace;

/// <summary>Finds what the work of a growth test acts on. Not thread-safe.</summary>
/// <remarks>
/// A test's closure is a double, so the client or the service that it has captured would be a double's data. Those become roots,
/// and so does what the test's fixtures have.
/// A list or a writer in which the test records something stays with the closure.
/// </remarks>
/// <param name="walk">The search. This marks nothing.</param>
internal sealed class CapturedValues(HeapWalker walk)
{
    private readonly MetTypes<TypeFacts> _types = new(walk, static facts => facts);
    private readonly HashSet<object> _opened = new(ReferenceEqualityComparer.Instance);
    private readonly List<object> _found = [];

    public object[] Of(Delegate work)
    {
        OpenTarget(work);
        return [.. _found];
    }

    private static bool IsRecording(object value, TypeFacts type) =>
        !Assemblies.IsOwn(type.Type) && value is IEnumerable or Stream or StringBuilder or TextWriter;

    // The target of a lambda is its closure, or else the test itself.
    private void OpenTarget(Delegate callback)
    {
        if (callback.Target is { } target && _types.Of(target) is { Origin: Origin.Tests } type)
            Open(target, type, isTest: true);
    }

    // Of a double, such as a factory for hosts, only the inherited fields are no data of its own.
    private void Open(object owner, TypeFacts type, bool isTest)
    {
        if (!_opened.Add(owner))
            return;

        FieldReferences fields = [];
        fields.Read(owner, type);
        foreach ((object value, int field) in fields)
        {
            bool isInherited = Assemblies.OriginOf(type.ReferenceFields[field].DeclaringType!) != Origin.Tests;
            if (isTest || isInherited)
                Add(value, type, isThis: type.ReferenceFields[field].Name == "<>4__this");
        }
    }

    private void Add(object value, TypeFacts owner, bool isThis)
    {
        if (_types.Of(value) is not { } type || IsRecording(value, type))
            return;

        if (value is Delegate callback && HolderNames.IsGenerated(owner.Type))
            OpenTarget(callback);
        if (type.Origin == Origin.Tests && (isThis || type.DoubleName is not null))
            Open(value, type, isTest: isThis || HolderNames.IsGenerated(type.Type) || TestDoubles.IsFixture(type.Type));
        else
            _found.Add(value);
    }
}
