namespace SameGuardTwice.Correct
{
    public static class Require
    {
        public static void ThrowIfOdd(int n)
        {
            if (n % 2 != 0)
                throw new ArgumentException();
        }

        public static void ThrowIfLarge(int n)
        {
            if (n > 9)
                throw new ArgumentException();
        }
    }

    public class Job(Cache cache)
    {
        public void Run(int n)
        {
            Require.ThrowIfOdd(n);
            var lease = cache.RentReported();
            Require.ThrowIfOdd(n);
            lease.Dispose();
        }
    }
}

namespace GuardAfterATestOfItsArgument.Correct
{
    public static class Require
    {
        public static void ThrowIfOdd(int n)
        {
            if (n % 2 != 0)
                throw new ArgumentException();
        }

        public static void ThrowIfLarge(int n)
        {
            if (n > 9)
                throw new ArgumentException();
        }
    }

    public class Job(Cache cache)
    {
        public void Run(int n)
        {
            if (n > 9)
                return;
            var lease = cache.RentReported();
            Require.ThrowIfLarge(n); // MT5001
            lease.Dispose();
        }
    }
}

namespace GuardOfAnotherValue.Faulty
{
    public static class Require
    {
        public static void ThrowIfOdd(int n)
        {
            if (n % 2 != 0)
                throw new ArgumentException();
        }

        public static void ThrowIfLarge(int n)
        {
            if (n > 9)
                throw new ArgumentException();
        }
    }

    public class Job(Cache cache)
    {
        public void Run(int n, int m)
        {
            Require.ThrowIfOdd(n);
            var lease = cache.RentReported(); // MT2001
            Require.ThrowIfOdd(m);
            lease.Dispose();
        }
    }
}

namespace SameGuardOfAnObjectTwice.Correct
{
    public interface IDoor
    {
        void ThrowIfShut();
    }

    public class Job(Cache cache)
    {
        public void Run(IDoor door)
        {
            door.ThrowIfShut();
            var lease = cache.RentReported();
            door.ThrowIfShut(); // MT5001
            lease.Dispose();
        }
    }
}
