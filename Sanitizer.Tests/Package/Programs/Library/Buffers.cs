using System;
using System.Buffers;

// Compiled as C# 7.3. The tests find a line by its comment.
public static class Buffers
{
    private static readonly ArrayPool<byte> s_pool = ArrayPool<byte>.Shared;

    // Calls through a delegate are not intercepted, like those in a library.
    private static readonly Func<int, byte[]> s_libraryRent = s_pool.Rent;
    private static readonly Action<byte[], bool> s_libraryReturn = s_pool.Return;

    public static byte[] RentAndReturn()
    {
        byte[] array = s_pool.Rent(100); // rent
        array[0] = 7;
        s_pool.Return(array); // return
        return array;
    }

    public static void Return(byte[] array) => s_pool.Return(array); // other return

    public static void Leak() => MemoryPool<int>.Shared.Rent().Memory.Span[1023] = 1; // leak

    public static void UseCorrectly()
    {
        s_pool.Return(s_libraryRent(16));
        s_libraryReturn(s_pool.Rent(16), false);
        using (IMemoryOwner<string> owner = MemoryPool<string>.Shared.Rent(1))
            owner.Dispose();

        ArrayPool<byte> own = new OwnPool();
        byte[] array = new byte[1];
        own.Return(array);
        if (own.Rent(1) != array)
            throw new InvalidOperationException("The project's own pool missed a call.");
    }

    private sealed class OwnPool : ArrayPool<byte>
    {
        private byte[] _array;

        public override byte[] Rent(int minimumLength) => _array;

        public override void Return(byte[] array, bool clearArray) => _array = array;
    }
}
