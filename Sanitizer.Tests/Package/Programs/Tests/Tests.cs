using System;
using System.Diagnostics;
using System.Threading.Tasks;
#if XUNIT
using Xunit;
using Test = Xunit.FactAttribute;
#elif NUNIT
using NUnit.Framework;

[assembly: Parallelizable(ParallelScope.All)]


#else
using Microsoft.VisualStudio.TestTools.UnitTesting;
using Category = Microsoft.VisualStudio.TestTools.UnitTesting.TestCategoryAttribute;
using Test = Microsoft.VisualStudio.TestTools.UnitTesting.TestMethodAttribute;

[assembly: Parallelize(Scope = ExecutionScope.MethodLevel)]


#endif

#if !MSTEST
internal sealed class TestClassAttribute : Attribute;
#endif

[TestClass]
public class Correct
{
    [Test]
    public void UsesPools() => Parallel.For(0, 100, _ => Buffers.UseCorrectly());

    [Test]
    public async Task Leaks()
    {
        await Task.Yield();
        Buffers.Leak();
    }

    [Test]
    public void CatchesAnException()
    {
        Buffers.RentAndReturn();
        try
        {
            Buffers.Return(null);
        }
        catch (ArgumentNullException) { }
    }

    [Test]
#if XUNIT
    [Trait("Category", "MemTrace.RealPool")]
#else
    [Category("MemTrace.RealPool")]
#endif
    public void Reuses()
    {
        if (Buffers.RentAndReturn() != Buffers.RentAndReturn())
            throw new InvalidOperationException("The array was not reused.");
    }
}

[TestClass]
public class Faulty
{
    [Test]
    public void ReturnsTwice() => Buffers.Return(Buffers.RentAndReturn());

    [Test]
    public void ReturnsForeignArray() => Buffers.Return(new byte[64]);

    [Test]
    public void WritesLate() => Buffers.RentAndReturn()[1] = 1;

    [Test]
    public async Task ReadsLate()
    {
        await Task.Yield();
        if (Buffers.RentAndReturn()[0] != 7)
            throw new InvalidOperationException("The data is wrong.");
    }
}

#if XUNIT
public class Allocation
{
    [Test]
    [Trait("Category", "MemTrace.NoAllocation")]
    public void AllocatesNothing()
    {
        Buffers.RentAndReturn();
        long before = GC.GetAllocatedBytesForCurrentThread();
        Buffers.RentAndReturn();
        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
    }
}

public class Cleanup : IDisposable
{
    private byte[] _array;

    [Test]
    public void Passes() => _array = Buffers.RentAndReturn();

    public void Dispose() => _array[0] = 1;
}

public class Killed
{
    // This handler is added before the checker's, and so runs first.
    [System.Runtime.CompilerServices.ModuleInitializer]
    internal static void KillAtExitOnRequest() =>
        AppDomain.CurrentDomain.ProcessExit += (_, _) =>
        {
            if (IsRequested)
                Process.GetCurrentProcess().Kill();
        };

    private static bool IsRequested { get; set; }

    [Test]
    public void Passes() => IsRequested = true;
}
#endif
