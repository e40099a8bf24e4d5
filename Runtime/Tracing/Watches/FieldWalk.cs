namespace MemTrace;

/// <summary>The policy of watches: it sums the objects behind each field of a tree, and charges an object to one field. Not thread-safe.</summary>
/// <param name="walk">The search. Each field has its own <see cref="WalkOptions.MaxObjects"/>.</param>
/// <param name="owners">An empty table. It is empty again afterwards.</param>
internal sealed class FieldWalk(HeapWalker walk, OwnerTable owners) : IReferenceVisitor
{
    private static readonly (WatchKind Kind, bool IsOfGauge)[] s_order =
    [
        (WatchKind.CountedCache, false),
        (WatchKind.CountedCache, true),
        (WatchKind.Cache, false),
        (WatchKind.Holder, false),
        (WatchKind.Holder, true),
    ];

    private MetTypes<FieldType> _types = null!;
    private WatchedField _field;
    private long _bytes;
    private string? _failure;

    // The object whose references are being visited, if it may have watched fields.
    private object? _enteredOwner;

    /// <summary>If it is set, it gets each buffer that a field is charged for.</summary>
    public HashSet<object>? Buffers { get; init; }

    /// <summary>The bytes of all fields, also those that something else counts.</summary>
    public long ReadBytes { get; private set; }

    /// <summary>Returns one sample for each field. They are void if the walk has given up.</summary>
    /// <param name="fields">Within a kind, the earlier field is charged.</param>
    /// <param name="counted">Objects that lead to what the tree counts in other ways.</param>
    public Sample[] Run(WatchedField[] fields, IEnumerable<object> counted)
    {
        var samples = new Sample[fields.Length];
        try
        {
            owners.AddRange(fields);
            walk.Options.Budget?.ExcuseAllSoFar();
            walk.TryRun(() => Attempt(fields, counted, samples));
            return samples;
        }
        finally
        {
            owners.Clear();
        }
    }

    void IReferenceVisitor.Visit(object? value, int field)
    {
        if (value is null || value == _field.Owner)
            return;
        if (_enteredOwner is not null && owners.IsLaterField(_enteredOwner, value))
            return;
        if (_types.Of(value) is not { } type)
        {
            _failure ??= Sample.HasSkippedObjects;
            return;
        }

        _failure ??= type.Facts.Failure;
        bool isBoundary = value == type.SoleOwner || (type.HasLaterCollections && owners.IsLaterField(value, value));
        if (!isBoundary && !type.Facts.EndsWatch(value) && walk.Mark(value))
            Enter(value, type.Facts);
    }

    private void Attempt(WatchedField[] fields, IEnumerable<object> counted, Sample[] samples)
    {
        _types = new MetTypes<FieldType>(walk, Meet);
        Buffers?.Clear();
        ReadBytes = 0;
        foreach (object value in counted.Where(walk.Mark))
            Measure(new WatchedField(Owner: null, value, WatchKind.CountedCache));

        // All values of a kind are claimed before the first is walked, so that no walk runs into another field. Those of the
        // later kinds are not: a holder's value can be an element of a cache.
        bool[] isClaimed = new bool[fields.Length];
        foreach ((WatchKind kind, bool isOfGauge) in s_order)
        {
            for (int at = 0; at < fields.Length; at++)
                isClaimed[at] = IsDue(at) && fields[at].Value is { } value && walk.Mark(value);
            for (int at = 0; at < fields.Length; at++)
            {
                if (IsDue(at))
                    samples[at] = isClaimed[at] ? Measure(fields[at]) : default;
            }

            bool IsDue(int at) => fields[at].Kind == kind && fields[at].IsOfGauge == isOfGauge;
        }
    }

    private Sample Measure(WatchedField field)
    {
        if (_types.Of(field.Value!)?.Facts is not { } type)
            return new Sample(0, Sample.HasSkippedObjects);
        if (type.EndsWatch(field.Value!))
            return new Sample(
                0,
                type.Failure
                    ?? $"A watch does not look into the field's value, which is a {HolderNames.OfType(field.Value!.GetType())}."
            );

        (_field, _bytes, _failure) = (field, 0, null);
        walk.BeginPart();
        Enter(field.Value!, type);
        while (walk.Pop() is { } next)
        {
            FieldType parent = _types.Of(next)!;
            _enteredOwner = parent.HasOwners ? next : null;
            walk.Read(next, parent.Facts, this);
        }

        ReadBytes += _bytes;
        return new Sample(
            field.Kind == WatchKind.CountedCache ? 0 : _bytes,
            walk.HasTooManyObjects
                ? FormattableString.Invariant($"The field has more than {walk.Options.MaxObjects:N0} objects.")
                : _failure
        );
    }

    private void Enter(object value, TypeFacts type)
    {
        _bytes += walk.Enter(value, type);
        if (Buffers is not null && _field.Kind != WatchKind.CountedCache && type.BufferBytesOf(value) > 0)
            Buffers.Add(value);
    }

    private FieldType Meet(TypeFacts facts) =>
        new(
            facts,
            owners.HasOwners(facts.Type, out object? soleOwner),
            soleOwner,
            owners.HasLaterCollections(facts.Type)
        );

    /// <param name="Facts">The type.</param>
    /// <param name="HasOwners">Whether one of its objects owns a watched field.</param>
    /// <param name="SoleOwner">That object, if there is only one.</param>
    /// <param name="HasLaterCollections">Whether one of its objects is watched by itself, and may not be claimed yet.</param>
    private sealed record FieldType(TypeFacts Facts, bool HasOwners, object? SoleOwner, bool HasLaterCollections);
}
