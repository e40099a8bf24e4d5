using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>The program's memory. A dump leaves out the pages that the program has never written, so those read as zeros.</summary>
internal sealed class DumpMemory(IDataReader reader)
{
    public const int PageSize = 4096;

    public int PointerSize { get; } = reader.PointerSize;

    /// <summary>Returns false if a part is not in the dump.</summary>
    public bool Read(ulong address, Span<byte> buffer)
    {
        var isComplete = true;
        for (var done = reader.Read(address, buffer); done < buffer.Length; )
        {
            var (next, rest) = (address + (ulong)done, buffer.Length - done);
            var length = reader.Read(next, buffer[done..]);
            if (length == 0)
            {
                length = Math.Min(rest, PageSize - (int)(next % PageSize));
                buffer.Slice(done, length).Clear();
                isComplete = false;
            }

            done += length;
        }

        return isComplete;
    }

    public ulong PointerAt(ulong address) => reader.ReadPointer(address, out var value) ? value : 0;

    public T NumberAt<T>(ulong address)
        where T : unmanaged => reader.Read(address, out T value) ? value : default;
}
