using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The policy that tells a recount, before it reads any count, whose counts it may read. Not thread-safe.</summary>
/// <remarks>It goes breadth-first, so it finds the services of a host long before their data, and can end there.</remarks>
/// <param name="walk">The search.</param>
/// <param name="sought">The objects of which <see cref="Reached"/> tells.</param>
/// <param name="fieldNames">Names that may stand for a field, as in <c>Broker._ready</c>.</param>
internal sealed class RootScout(HeapWalker walk, IEnumerable<object> sought, string[] fieldNames) : IReferenceVisitor
{
    private readonly HashSet<object> _sought = new(sought, ReferenceEqualityComparer.Instance);
    private readonly GaugedFields _fields = new(StaticRoot.Read);
    private readonly Queue<object> _pending = [];
    private MetTypes<ScoutedType> _types = null!;

    public HashSet<object> Reached { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>Each field of such a name that the roots reach. A static field has no owner.</summary>
    public List<(string Name, object? Owner, object? Value)> Fields { get; } = [];

    private bool IsDone => Reached.Count == _sought.Count && fieldNames is [];

    /// <param name="roots">The roots as they were given.</param>
    /// <param name="resolved">The results of <see cref="StaticRoot.Resolve"/>.</param>
    public void Run(object[] roots, object[] resolved)
    {
        if (!IsDone && RuntimeFeature.IsDynamicCodeSupported)
            walk.TryRun(() => Attempt(resolved));
        Reached.UnionWith(roots);
    }

    public void Visit(object? value, int field)
    {
        if (value is null || _types.Of(value) is not { Facts.Role: not ObjectRole.Stop } type)
            return;
        if ((type.Facts.IsLeaf && !type.MayBeSought) || !walk.Mark(value))
            return;

        if (type.MayBeSought && _sought.Contains(value))
            Reached.Add(value);
        foreach (string name in type.FieldNames)
            Fields.Add((name, value, _fields.Find(value, name)!.Value));
        if (type.Facts.Reader is not null)
            _pending.Enqueue(value);
    }

    private void Attempt(object[] roots)
    {
        HashSet<Type> soughtTypes = [.. _sought.Select(one => one.GetType())];
        _types = new(walk, facts =>
            new(
                facts,
                soughtTypes.Contains(facts.Type),
                Array.FindAll(fieldNames, name => _fields.Has(facts.Type, name))
            )
        );
        _pending.Clear();
        Fields.Clear();
        foreach (object root in roots)
            AddRoot(root);

        while (!IsDone && walk.TryStep() && _pending.TryDequeue(out object? next))
            _types.Of(next)!.Facts.ReadAll(next, this);
    }

    private void AddRoot(object root)
    {
        if (root is not StaticRoot statics)
        {
            Visit(root, field: 0);
            return;
        }

        foreach ((string name, object? value) in statics.Fields)
        {
            if (fieldNames.Contains(name))
                Fields.Add((name, null, value));
            Visit(value, field: 0);
        }
    }

    private sealed record ScoutedType(TypeFacts Facts, bool MayBeSought, string[] FieldNames);
}
