namespace MemTrace;

/// <summary>A user's function, without the type of its owner. That type may be collectible, so no registration may name it.</summary>
internal abstract class OwnerFunction<TValue>
{
    public static OwnerFunction<TValue> Of<TOwner>(Func<TOwner, TValue> function) => new Typed<TOwner>(function);

    /// <returns>Why it has failed, as a sentence, or null.</returns>
    public string? TryInvoke(object owner, out TValue? value)
    {
        try
        {
            value = Invoke(owner);
            return null;
        }
        catch (Exception exception)
        {
            value = default;
            return $"The function has thrown {exception.GetType().Name}.";
        }
    }

    public abstract TValue Invoke(object owner);

    private sealed class Typed<TOwner>(Func<TOwner, TValue> function) : OwnerFunction<TValue>
    {
        public override TValue Invoke(object owner) => function((TOwner)owner);
    }
}
