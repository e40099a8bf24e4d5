namespace MemTrace;

/// <summary>A user's function, without the type of its owner. That type may be collectible, so no registration may name it.</summary>
internal abstract class OwnerFunction<TValue>
{
    public static OwnerFunction<TValue> Of<TOwner>(Func<TOwner, TValue> function) => new Typed<TOwner>(function);

    public abstract TValue Invoke(object owner);

    private sealed class Typed<TOwner>(Func<TOwner, TValue> function) : OwnerFunction<TValue>
    {
        public override TValue Invoke(object owner) => function((TOwner)owner);
    }
}
