#if NET8_0
namespace MemTrace;

internal static class DictionaryExtensions
{
    extension<TKey, TValue>(Dictionary<TKey, TValue> dictionary)
        where TKey : notnull
    {
        public int Capacity => dictionary.EnsureCapacity(0);
    }
}
#endif
