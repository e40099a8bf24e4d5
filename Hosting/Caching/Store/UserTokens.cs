using System.Collections;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>The tokens of an entry without the first, which is its <see cref="EntryToken"/>.</summary>
internal sealed class UserTokens(IList<IChangeToken> all) : IList<IChangeToken>
{
    public int Count => all.Count - 1;

    public bool IsReadOnly => false;

    public IChangeToken this[int index]
    {
        get => all[Shift(index)];
        set => all[Shift(index)] = value;
    }

    public void Add(IChangeToken item) => all.Add(item);

    public void Insert(int index, IChangeToken item) => all.Insert(Shift(index), item);

    public bool Remove(IChangeToken item) => all.Remove(item);

    public void RemoveAt(int index) => all.RemoveAt(Shift(index));

    public void Clear()
    {
        while (Count > 0)
            RemoveAt(Count - 1);
    }

    public bool Contains(IChangeToken item) => all.Contains(item);

    public int IndexOf(IChangeToken item) => Math.Max(-1, all.IndexOf(item) - 1);

    public void CopyTo(IChangeToken[] array, int arrayIndex) => all.Skip(1).ToList().CopyTo(array, arrayIndex);

    public IEnumerator<IChangeToken> GetEnumerator() => all.Skip(1).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static int Shift(int index) => index < 0 ? index : index + 1;
}
